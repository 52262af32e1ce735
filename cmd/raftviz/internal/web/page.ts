// The page loads the program, and connects its worker to the terminal, the buttons and the browser.
import initBrotli, { BrotliStreamResultCode, DecompressStream } from "brotli-dec-wasm/web";
import * as brotli from "brotli-dec-wasm/web/bg.wasm";
import { expose, type Remote, wrap } from "comlink";
import { type FileWithPath, fromEvent } from "file-selector";
import { draw, terminal, themes } from "./terminal";
import type * as worker from "./worker";

/** build.ts defines these. */
declare const WORKER_SOURCE: string, PROGRAM_BYTES: number;

const element = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const all = <T extends HTMLElement>(selector: string) => document.querySelectorAll<T>(selector);
const settings = new URLSearchParams(location.search);
const language = (settings.get("lang") ?? navigator.language).startsWith("zh") ? "zh" : "en";
document.documentElement.lang = language;
if (language === "zh") for (const e of all("[data-zh]")) e.textContent = e.dataset.zh!;

const dialog = element<HTMLDialogElement>("dialog");
let program: Remote<typeof worker.program> | undefined, unsaved = false, chosenBytes = 0;

/** show opens the dialog with one of its messages, and a text that the user can copy. */
function show(id: string, text = "") {
  for (const message of all("dialog section")) message.hidden = message.id !== id;
  const details = Object.assign(element<HTMLTextAreaElement>("details"), { value: text, hidden: !text });
  element("loading").hidden = true;
  dialog.showModal();
  details.select();
}

/** load downloads and compiles the program. Then it forbids all requests, also those of later workers. */
async function load(): Promise<WebAssembly.Module> {
  const response = await fetch(element("program").textContent);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  await initBrotli({ module_or_path: (brotli as unknown as { default: BufferSource }).default });
  const stream = new DecompressStream(); // not all browsers offer Brotli to scripts
  const code = response.body!.pipeThrough(new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, out) {
      element<HTMLProgressElement>("progress").value += chunk.byteLength / PROGRAM_BYTES;
      for (let more = true; more; ) {
        const result = stream.decompress(chunk, 1 << 20);
        out.enqueue(result.buf);
        chunk = chunk.subarray(result.input_offset);
        more = result.code === BrotliStreamResultCode.NeedsMoreOutput;
        result.free();
      }
    },
  }));
  const compiled = await WebAssembly.compileStreaming(new Response(code, { headers: { "Content-Type": "application/wasm" } }));
  document.head.append(Object.assign(document.createElement("meta"), { httpEquiv: "Content-Security-Policy", content: "connect-src 'none'" }));
  return compiled;
}

function start(code: WebAssembly.Module) {
  const thread = new Worker(URL.createObjectURL(new Blob([WORKER_SOURCE], { type: "text/javascript" })));
  function end(output: unknown) {
    thread.terminate();
    [program, unsaved, chosenBytes] = [undefined, false, 0];
    show("ended", String(output));
  }
  thread.onerror = ({ message }) => end(message);
  expose(actions, thread);
  program = wrap<typeof worker.program>(thread);
  dialog.onclose = () => (program ? terminal.focus() : start(code));
  element("loading").hidden = false;
  withStorage((storage) => Object.keys(storage).forEach((key) => sendState(key, storage.getItem(key))));
  program.run(code, language, location.href.replace(/[?#].*/, "")).then(end, end);
  display();
  sendLink();
  if (window === top || document.hasFocus()) terminal.focus(); // a figure must not take the keys from the page around it
}

/** actions is what the worker calls. An error in one of them ends the program. */
export const actions = {
  show,
  draw(frame: string, hasWork: boolean) {
    unsaved = hasWork;
    element("loading").hidden ||= frame !== "";
    draw(frame);
  },
  setState(name: string, text: string | null) {
    withStorage((storage) => (text === null ? storage.removeItem(statePrefix + name) : storage.setItem(statePrefix + name, text)));
  },
  async copy(text: string): Promise<boolean> {
    const copied = await navigator.clipboard?.writeText(text).then(() => true, () => false); // plain HTTP has no clipboard
    if (!copied) show("copy", text);
    return Boolean(copied);
  },
  setAddress(fragment: string) { // a figure keeps its link, and browsers refuse frequent changes
    if (window === top && location.hash !== `#${fragment}`) history.replaceState(null, "", `#${fragment}`);
  },
  download(name: string, text: string) {
    const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
    Object.assign(document.createElement("a"), { download: name, href }).click();
  },
};

const statePrefix = "raftviz/";

function withStorage(use: (storage: Storage) => void) {
  try {
    use(localStorage);
  } catch {
    element("no-storage").hidden = false;
  }
}

function sendState(key: string | null, text: string | null) {
  if (key?.startsWith(statePrefix)) program?.setState(key.slice(statePrefix.length), text);
}

function sendLink() {
  if (location.hash) program?.input({ kind: "open", text: location.href });
}

const prefersDark = matchMedia("(prefers-color-scheme: dark)");

/** display applies the theme, and asks the program for a frame that fits the terminal. */
function display() {
  const name = (settings.has("theme") ? settings.get("theme") === "dark" : prefersDark.matches) ? "dark" : "light";
  terminal.options.theme = themes[name];
  Object.assign(document.documentElement.style, { colorScheme: name, background: themes[name].background });
  program?.input({ kind: "display", cols: terminal.cols, rows: terminal.rows, theme: name });
}

/** These limits are also in index.html and docs/limits.md. */
const maxBytes = 512 << 20, maxFiles = 10_000;

/** openFiles opens the files and folders that the user has dropped or chosen. */
async function openFiles(event: Event) {
  event.preventDefault();
  try {
    const files = (await fromEvent(event)) as FileWithPath[];
    for (const input of all<HTMLInputElement>("input")) input.value = "";
    const bytes = files.reduce((sum, file) => sum + file.size, chosenBytes);
    if (bytes > maxBytes || files.length > maxFiles) return show("too-large");
    if (!files.length) return show("choose");
    chosenBytes = bytes;
    dialog.close();
    await loaded;
    await program?.open(files.map((file) => ({ path: file.relativePath.replace(/^\.?\//, ""), file })));
  } catch (error) {
    show("unreadable", String(error));
  }
}
ondragover = (event) => event.preventDefault();
ondrop = dialog.onchange = openFiles;

// The buttons ctrl and alt apply to the next key.
terminal.onData((text) => {
  if (!text.startsWith("\x1b")) {
    if (element("ctrl").ariaPressed === "true" && /^[a-z]$/i.test(text)) text = String.fromCharCode(text.charCodeAt(0) & 31);
    if (element("alt").ariaPressed === "true") text = "\x1b" + text;
    element("ctrl").ariaPressed = element("alt").ariaPressed = "false";
  }
  program?.input({ kind: "keys", text });
});
if (matchMedia("(pointer: coarse)").matches) terminal.textarea!.inputMode = "none"; // a tap must not open the keyboard
for (const button of all("nav button")) {
  button.onclick = () => {
    if (button.ariaPressed) button.ariaPressed = String(button.ariaPressed === "false");
    if (button.id === "keyboard") terminal.textarea!.inputMode = button.ariaPressed === "true" ? "text" : "none";
    if (button.dataset.action) program?.input({ kind: "button", text: button.dataset.action });
    terminal.clearSelection();
    terminal.blur();
    terminal.focus();
  };
}
element("esc").addEventListener("click", () => program?.input({ kind: "keys", text: "\x1b" }));
element("open").onclick = () => show("choose");
element("language").onclick = () => {
  settings.set("lang", language === "zh" ? "en" : "zh");
  location.search = settings.toString();
};

terminal.onResize(display);
prefersDark.onchange = document.onvisibilitychange = display;
onhashchange = sendLink;
onstorage = ({ key, newValue }) => sendState(key, newValue); // from another tab
onbeforeunload = (event) => {
  if (unsaved && window === top) event.preventDefault();
};
display();
const loaded = load().then(start, (error) => show("failed", String(error)));
