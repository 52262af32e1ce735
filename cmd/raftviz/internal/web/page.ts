// The page loads the program, and connects its worker to the terminal, the buttons and the browser.
import initBrotli, { BrotliStreamResultCode, DecompressStream } from "brotli-dec-wasm/web";
import * as brotli from "brotli-dec-wasm/web/bg.wasm";
import type { Chosen, ToPage, ToWorker } from "./messages";
import { draw, terminal, themes } from "./terminal";

/** build.ts defines these. */
declare const WORKER_SOURCE: string, PROGRAM_BYTES: number;

const element = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
const all = <T extends HTMLElement>(selector: string) => document.querySelectorAll<T>(selector);
const settings = new URLSearchParams(location.search);
const language = (settings.get("lang") ?? navigator.language).startsWith("zh") ? "zh" : "en";
document.documentElement.lang = language;
if (language === "zh") for (const e of all("[data-zh]")) e.textContent = e.dataset.zh!;

const dialog = element<HTMLDialogElement>("dialog");
let worker: Worker | undefined, unsaved = false, chosenBytes = 0;
const send = (message: ToWorker) => worker?.postMessage(message);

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
  const program = await WebAssembly.compileStreaming(new Response(code, { headers: { "Content-Type": "application/wasm" } }));
  document.head.append(Object.assign(document.createElement("meta"), { httpEquiv: "Content-Security-Policy", content: "connect-src 'none'" }));
  return program;
}

function start(program: WebAssembly.Module) {
  worker = new Worker(URL.createObjectURL(new Blob([WORKER_SOURCE], { type: "text/javascript" })));
  worker.onmessage = ({ data }: MessageEvent<ToPage>) => receive(data);
  worker.onerror = ({ message }) => receive({ kind: "exit", status: 1, output: message });
  dialog.onclose = () => (worker ? terminal.focus() : start(program));
  element("loading").hidden = false;
  withStorage((storage) => Object.keys(storage).forEach((key) => sendState(key, storage.getItem(key))));
  send({ kind: "start", program, args: ["screen", language, location.href.replace(/[?#].*/, "")] });
  display();
  sendLink();
  if (window === top || document.hasFocus()) terminal.focus(); // a figure must not take the keys from the page around it
}

async function receive(m: ToPage) {
  switch (m.kind) {
    case "draw":
      unsaved = m.unsaved;
      element("loading").hidden ||= m.text !== "";
      return draw(m.text);
    case "state":
      return withStorage((storage) => (m.text === null ? storage.removeItem(statePrefix + m.name) : storage.setItem(statePrefix + m.name, m.text)));
    case "copy": { // navigator.clipboard does not exist over plain HTTP
      const copied = await navigator.clipboard?.writeText(m.text).then(() => true, () => false);
      if (!copied) show("copy", m.text);
      return m.done.postMessage(Boolean(copied));
    }
    case "address": // a figure keeps its link
      return window === top && history.replaceState(null, "", `#${m.text}`);
    case "download":
      return Object.assign(document.createElement("a"), { download: m.name, href: URL.createObjectURL(new Blob([m.text], { type: "application/octet-stream" })) }).click();
    case "choose":
    case "unreadable":
      return show(m.kind, m.text);
    case "exit":
      worker?.terminate();
      [worker, unsaved, chosenBytes] = [undefined, false, 0];
      return show("ended", m.output);
  }
}

const statePrefix = "raftviz/";

function withStorage(use: (storage: Storage) => void) {
  try {
    use(localStorage);
  } catch {
    element("no-storage").hidden = false;
  }
}

function sendState(key: string | null, text: string | null) {
  if (key?.startsWith(statePrefix)) send({ kind: "state", name: key.slice(statePrefix.length), text });
}

function sendLink() {
  if (location.hash) send({ kind: "open", text: location.href });
}

const prefersDark = matchMedia("(prefers-color-scheme: dark)");

/** display applies the theme, and asks the program for a frame that fits the terminal. */
function display() {
  const name = (settings.has("theme") ? settings.get("theme") === "dark" : prefersDark.matches) ? "dark" : "light";
  terminal.options.theme = themes[name];
  Object.assign(document.documentElement.style, { colorScheme: name, background: themes[name].background });
  send({ kind: "display", cols: terminal.cols, rows: terminal.rows, theme: name });
}

/** These limits are also in index.html and docs/limits.md. */
const maxBytes = 512 << 20, maxFiles = 10_000;

function openFiles(files: Chosen[]) {
  const bytes = files.reduce((sum, { file }) => sum + file.size, chosenBytes);
  if (bytes > maxBytes || files.length > maxFiles) return show("too-large");
  if (!files.length) return show("choose");
  chosenBytes = bytes;
  dialog.close();
  send({ kind: "files", files });
}

/** collect adds the files at or below a dropped entry. */
async function collect(entry: FileSystemEntry, files: Chosen[]) {
  if (entry.isFile) return files.push({ path: entry.fullPath.slice(1), file: await new Promise((...then) => (entry as FileSystemFileEntry).file(...then)) });
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  while (files.length <= maxFiles) {
    const entries = await new Promise<FileSystemEntry[]>((...then) => reader.readEntries(...then));
    if (!entries.length) return;
    for (const below of entries) await collect(below, files);
  }
}

ondragover = (event) => event.preventDefault();
ondrop = (event) => {
  event.preventDefault();
  const files: Chosen[] = [];
  Promise.all([...event.dataTransfer!.items].map(async (item) => {
    const entry = item.webkitGetAsEntry(), file = item.getAsFile();
    if (entry?.isDirectory) await collect(entry, files);
    else if (file) files.push({ path: file.name, file });
  })).then(() => openFiles(files), (error) => show("unreadable", String(error)));
};
for (const input of all<HTMLInputElement>("input")) {
  input.onchange = () => {
    openFiles([...input.files!].map((file) => ({ path: file.webkitRelativePath || file.name, file })));
    input.value = "";
  };
}

// The buttons ctrl and alt apply to the next key.
terminal.onData((text) => {
  if (!text.startsWith("\x1b")) {
    if (element("ctrl").ariaPressed === "true" && /^[a-z]$/i.test(text)) text = String.fromCharCode(text.charCodeAt(0) & 31);
    if (element("alt").ariaPressed === "true") text = "\x1b" + text;
    element("ctrl").ariaPressed = element("alt").ariaPressed = "false";
  }
  send({ kind: "keys", text });
});
if (matchMedia("(pointer: coarse)").matches) terminal.textarea!.inputMode = "none"; // a tap must not open the keyboard
for (const button of all("nav button")) {
  button.onclick = () => {
    if (button.ariaPressed) button.ariaPressed = String(button.ariaPressed === "false");
    if (button.id === "keyboard") terminal.textarea!.inputMode = button.ariaPressed === "true" ? "text" : "none";
    if (button.dataset.action) send({ kind: "button", text: button.dataset.action });
    terminal.clearSelection();
    terminal.blur();
    terminal.focus();
  };
}
element("esc").addEventListener("click", () => send({ kind: "keys", text: "\x1b" }));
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
load().then(start, (error) => show("failed", String(error)));
