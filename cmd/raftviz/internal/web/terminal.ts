// The terminal in the page: its size, its colours, and the keys that it leaves to the browser.
import { FitAddon } from "@xterm/addon-fit";
import { UnicodeGraphemesAddon } from "@xterm/addon-unicode-graphemes";
import { WebglAddon } from "@xterm/addon-webgl";
import { Terminal } from "@xterm/xterm";

/** themes has the paper and the ink of ui/paint. */
export const themes = {
  dark: { background: "#16181d", foreground: "#d8dbe2", selectionBackground: "#ffffff40" },
  light: { background: "#fdfdfb", foreground: "#24272e", selectionBackground: "#00000030" },
};

const parent = document.getElementById("screen")!;
export const terminal = new Terminal({
  fontFamily: 'Menlo, "DejaVu Sans Mono", "Cascadia Mono", Consolas, monospace',
  scrollback: 0, macOptionClickForcesSelection: true, allowProposedApi: true,
});
const fit = new FitAddon();
terminal.loadAddon(fit);
terminal.loadAddon(new UnicodeGraphemesAddon());
terminal.open(parent);
// WebGL draws lines and blocks without seams, but is slow without a graphics card.
if (document.createElement("canvas").getContext("webgl2", { failIfMajorPerformanceCaveat: true })) {
  const webgl = new WebglAddon();
  webgl.onContextLoss(() => webgl.dispose());
  terminal.loadAddon(webgl);
}
new ResizeObserver(() => {
  // The font shrinks until 80×24 cells fit. A cell is at most 0.62 em wide and 1.25 em high.
  terminal.options.fontSize = Math.max(9, Math.floor(Math.min(15, parent.clientWidth / 80 / 0.62, parent.clientHeight / 24 / 1.25)));
  fit.fit();
  for (const row of parent.querySelectorAll(".xterm-rows > div")) row.replaceChildren = replaceChanged;
}).observe(parent);
terminal.attachCustomKeyEventHandler((e) => !(/^F\d/.test(e.key) || (e.ctrlKey && !e.altKey && /^[cv0=+-]$/i.test(e.key))));
terminal.write("\x1b[?1049;1002;1006;2004h\x1b[?7;25l"); // alternate screen, mouse and marked pastes; no wrapping and no cursor

// A figure leaves the wheel to the page around it, until it has the focus. A swipe acts as the wheel.
parent.addEventListener("wheel", (e) => window === top || document.hasFocus() || e.stopPropagation(), { capture: true });
let swipeY = 0;
parent.onpointerdown = ({ clientY }) => (swipeY = clientY);
parent.onpointermove = ({ pointerType, clientX, clientY }) => {
  if (pointerType !== "touch" || Math.abs(swipeY - clientY) < 50) return;
  terminal.element!.dispatchEvent(new WheelEvent("wheel", { clientX, clientY, deltaY: swipeY - clientY }));
  swipeY = clientY;
};

let shown: string[] = [];
terminal.onResize(() => (shown = []));

/** draw writes the rows of a frame that have changed. A hidden tab gets no frames, because it would only queue them. */
export function draw(frame: string) {
  if (document.hidden) return;
  const rows = frame.split("\n", terminal.rows);
  const clear = shown.length ? "" : "\x1b[2J"; // a narrower terminal keeps the cells beyond its edge
  terminal.write(clear + rows.map((row, y) => (row === shown[y] ? "" : `\x1b[${y + 1}H\x1b[K${row}`)).join(""));
  shown = rows;
}

/** Without WebGL, xterm.js replaces all rows from the first changed one to the last. Equal spans stay, to save their layout. */
function replaceChanged(this: Element, ...spans: Element[]) {
  const old = [...this.children];
  for (const [i, span] of old.entries()) if (!span.isEqualNode(spans[i])) span.replaceWith(...spans.slice(i, i + 1));
  this.append(...spans.slice(old.length));
}
