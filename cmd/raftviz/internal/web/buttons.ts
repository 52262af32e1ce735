// The buttons below the terminal, and the keys that they change.
import { all, element, isTouch } from "./surroundings";
import { terminal } from "./terminal";
import type { Button, Input } from "./protocol";

const isPressed = (id: string) => element(id).ariaPressed === "true";

/** withModifiers applies the buttons ctrl and alt to a key, and releases them. */
function withModifiers(key: string): string {
  if (key.startsWith("\x1b")) return key;
  if (isPressed("ctrl") && /^[a-z]$/i.test(key)) key = String.fromCharCode(key.charCodeAt(0) & 31);
  if (isPressed("alt")) key = "\x1b" + key;
  element("ctrl").ariaPressed = element("alt").ariaPressed = "false";
  return key;
}

/** showButtons fills the row that a touch screen has for what can be done now. */
export function showButtons(buttons: Button[]) {
  element("offered").replaceChildren(...buttons.map(({ name, label }) => Object.assign(document.createElement("button"), { name, textContent: label })));
}

/** connectButtons sends the keys and the buttons to the program. */
export function connectButtons(send: (input: Input) => void) {
  terminal.onData((text) => send({ kind: "keys", text: withModifiers(text) }));
  if (isTouch) terminal.textarea!.inputMode = "none"; // a tap must not open the keyboard

  const more = element("more");
  for (const button of all("nav button")) {
    button.addEventListener("click", ({ detail: clicks }) => {
      more.ariaExpanded = String(button === more && more.ariaExpanded === "false");
      if (button.ariaPressed) button.ariaPressed = String(button.ariaPressed === "false");
      if (button.id === "keyboard") terminal.textarea!.inputMode = isPressed("keyboard") ? "text" : "none";
      if (button.dataset.action) send({ kind: "button", text: button.dataset.action });
      if (button.id === "esc") send({ kind: "keys", text: "\x1b" });
      if (clicks === 0 && !button.ariaPressed) return; // whoever presses a button with the keyboard stays on it
      terminal.clearSelection();
      terminal.blur();
      terminal.focus();
    });
  }
  element("offered").addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLButtonElement)) return;
    if (target.name === "keyboard") return element("keyboard").click();
    more.ariaExpanded = "false";
    send({ kind: "button", text: target.name });
    terminal.focus();
  });
  element("screen").addEventListener("pointerdown", () => (more.ariaExpanded = "false"));
}
