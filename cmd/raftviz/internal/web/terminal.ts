// The terminal in the page: its size, its colours, and the keys that it leaves to the browser.
import { FitAddon } from "@xterm/addon-fit";
import { UnicodeGraphemesAddon } from "@xterm/addon-unicode-graphemes";
import { WebglAddon } from "@xterm/addon-webgl";
import { Terminal } from "@xterm/xterm";
import { isFigure, isTouch } from "./surroundings";

/** themes has the paper and the ink of ui/paint. */
export const themes = {
  dark: { background: "#16181d", foreground: "#d8dbe2", selectionBackground: "#ffffff40" },
  light: { background: "#fdfdfb", foreground: "#24272e", selectionBackground: "#00000030" },
};

const parent = document.getElementById("screen")!;
export const terminal = new Terminal({
  fontFamily: 'Menlo, "DejaVu Sans Mono", "Cascadia Mono", Consolas, monospace',
  scrollback: 0, macOptionClickForcesSelection: true, allowProposedApi: true,
  minimumContrastRatio: 4.5, // WCAG 1.4.3, also for faint text
});
const fit = new FitAddon();
terminal.loadAddon(fit);
terminal.loadAddon(new UnicodeGraphemesAddon());
terminal.open(parent);
terminal.textarea!.ariaLabel = "raftviz";
terminal.textarea!.setAttribute("aria-describedby", "leave");
// WebGL draws lines and blocks without seams, but is slow without a graphics card.
if (document.createElement("canvas").getContext("webgl2", { failIfMajorPerformanceCaveat: true })) {
  const webgl = new WebglAddon();
  webgl.onContextLoss(() => webgl.dispose());
  terminal.loadAddon(webgl);
}

/** A cell is at most so many em wide and high. */
const cellWidth = 0.62, cellHeight = 1.25;
/** All panes need these columns and rows: side by side, or one below another. */
const wideColumns = 80, narrowColumns = 46, rows = 24;
/** These sizes are in pixels. Below easyFont, the narrow layout is better than smaller letters. */
const usualFont = 15, easyFont = 12, smallestFont = 11;

/** fontSize returns the size of the letters for a screen. In a window, it must not undo the browser's zoom. */
function fontSize(width: number, height: number): number {
  const narrow = width / narrowColumns / cellWidth, wide = width / wideColumns / cellWidth, high = height / rows / cellHeight;
  const fitting = isFigure || isTouch ? Math.min(wide >= easyFont ? wide : narrow, high) : narrow;
  return Math.max(smallestFont, Math.floor(Math.min(usualFont, fitting)));
}

new ResizeObserver(() => {
  terminal.options.fontSize = fontSize(parent.clientWidth, parent.clientHeight);
  fit.fit();
  for (const row of parent.querySelectorAll(".xterm-rows > div")) row.replaceChildren = replaceChanged;
}).observe(parent);

let lastKey = "";
/** belongsToBrowser reports whether the terminal must ignore a key. Tab after Escape moves the focus out of it. */
function belongsToBrowser(e: KeyboardEvent): boolean {
  const leaves = e.key === "Tab" && lastKey === "Escape";
  if (e.type === "keydown" && e.key !== "Shift") lastKey = e.key;
  const copiesOrZooms = e.ctrlKey && !e.altKey && /^[cv0=+-]$/i.test(e.key);
  return leaves || copiesOrZooms || /^F\d/.test(e.key);
}
terminal.attachCustomKeyEventHandler((e) => !belongsToBrowser(e));
terminal.write("\x1b[?1049;1002;1006;2004h\x1b[?7;25l"); // alternate screen, mouse and marked pastes; no wrapping and no cursor

// The wheel scrolls the page around a figure that lacks the focus, and a page that is zoomed. A swipe acts as the wheel.
parent.addEventListener("wheel", (e) => {
  const pageScrolls = isFigure ? !document.hasFocus() : document.documentElement.scrollHeight > innerHeight;
  if (pageScrolls || e.ctrlKey) e.stopPropagation();
}, { capture: true });
let swipeY = 0;
parent.onpointerdown = ({ clientY }) => (swipeY = clientY);
parent.onpointermove = ({ pointerType, clientX, clientY }) => {
  if (pointerType !== "touch" || Math.abs(swipeY - clientY) < 50) return;
  terminal.element!.dispatchEvent(new WheelEvent("wheel", { clientX, clientY, deltaY: swipeY - clientY }));
  swipeY = clientY;
};

let shown: string[] = [];
terminal.onResize(() => (shown = []));

/** withPaper names the background of inverse text. Without WebGL, xterm.js would raise the contrast of the wrong colour. */
function withPaper(frame: string): string {
  const paper = terminal.options.theme!.background!.match(/\w\w/g)!.map((hex) => parseInt(hex, 16)).join(";");
  return frame.split("\x1b[").map((part) => part.replace(/^0(;[124])*;7(?=[;m])/, `$&;48;2;${paper}`)).join("\x1b[");
}

/** draw writes the rows of a frame that have changed. A hidden tab gets no frames, because it would only queue them. */
export function draw(frame: string) {
  if (document.hidden) return;
  const lines = withPaper(frame).split("\n", terminal.rows);
  const clear = shown.length ? "" : "\x1b[2J"; // a narrower terminal keeps the cells beyond its edge
  terminal.write(clear + lines.map((row, y) => (row === shown[y] ? "" : `\x1b[${y + 1}H\x1b[K${row}`)).join(""));
  shown = lines;
}

/** Without WebGL, xterm.js replaces all rows from the first changed one to the last. Equal spans stay, to save their layout. */
function replaceChanged(this: Element, ...spans: Element[]) {
  const old = [...this.children];
  for (const [i, span] of old.entries()) if (!span.isEqualNode(spans[i])) span.replaceWith(...spans.slice(i, i + 1));
  this.append(...spans.slice(old.length));
}
