// The page loads the program, and connects its worker to the terminal, the buttons and the browser.
import initBrotli, { BrotliStreamResultCode, DecompressStream } from "brotli-dec-wasm/web";
import * as brotli from "brotli-dec-wasm/web/bg.wasm";
import { expose, type Remote, wrap } from "comlink";
import { type FileWithPath, fromEvent } from "file-selector";
import { dropSetting, firstVisit, showPlace, visit } from "./address";
import { connectButtons, showButtons } from "./buttons";
import { all, element, isFigure, isTouch, language, seen, settings } from "./surroundings";
import { draw, terminal, themes } from "./terminal";
import { unpackPicture } from "./picture";
import type { Actions, Input, Program } from "./protocol";

void unpackPicture(document.querySelector<HTMLImageElement>("#moving"));

/** build.ts defines these. */
declare const WORKER_SOURCE: string, PROGRAM_BYTES: number;

const dialog = element<HTMLDialogElement>("dialog");
let program: Remote<Program> | undefined, unsaved = false, chosenBytes = 0;
/** isOpen is set once the program has got the link of the address. */
let isOpen = false;

function send(input: Input) {
  program?.input(input);
}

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
    [program, unsaved, chosenBytes, isOpen] = [undefined, false, 0, false];
    showButtons([]);
    show("ended", String(output));
  }
  thread.onerror = ({ message }) => end(message);
  expose(actions, thread);
  program = wrap<Program>(thread);
  dialog.onclose = () => (program ? terminal.focus() : start(code));
  element("loading").hidden = false;
  withStorage((storage) => Object.keys(storage).forEach((key) => sendState(key, storage.getItem(key))));
  if (!settings.has("theme")) withStorage((storage) => (chosenTheme = storage.getItem(themeKey) ?? ""));
  program.run(code, language, location.href.replace(/[?#].*/, ""), chosenTheme).then(end, end);
  display();
  seen.then(() => {
    send(firstVisit());
    isOpen = true;
  });
  if (!isFigure || document.hasFocus()) terminal.focus();
}

const actions: Actions = {
  show,
  showPlace,
  showButtons,
  /** speak fills the live regions. A screen reader reads those that change. */
  speak(texts: Record<string, string>) {
    for (const [name, text] of Object.entries(texts)) {
      if (element(`spoken-${name}`).textContent !== text) element(`spoken-${name}`).textContent = text;
    }
  },
  draw(frame: string, hasWork: boolean, paper: string, theme: string) {
    keepTheme(theme);
    applyTheme(paper === themes.dark.background ? "dark" : "light");
    unsaved = hasWork;
    element("loading").hidden = true;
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
  download(name: string, text: string) {
    const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
    Object.assign(document.createElement("a"), { download: name, href }).click();
    if (!isFigure) return;
    // A sandbox can forbid downloads, and the page cannot find out whether it does.
    send({ kind: "doubtful-download", text: name });
    show("download", text);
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

const prefersDark = matchMedia("(prefers-color-scheme: dark)"), prefersStill = matchMedia("(prefers-reduced-motion: reduce)");

const themeKey = "raftviz-theme";
let chosenTheme = "";

/** keepTheme stores the choice of :theme. It removes the theme from the address, because a reload would prefer that one. */
function keepTheme(name: string) {
  if (name === chosenTheme) return;
  chosenTheme = name;
  withStorage((storage) => storage.setItem(themeKey, name));
  dropSetting("theme");
}

function applyTheme(name: keyof typeof themes) {
  if (terminal.options.theme === themes[name]) return;
  terminal.options.theme = themes[name];
  Object.assign(document.documentElement.style, { colorScheme: name, background: themes[name].background });
}

/** display asks the program for a frame that fits the terminal. The browser's theme holds until a frame names another. */
function display() {
  const name = (settings.has("theme") ? settings.get("theme") === "dark" : prefersDark.matches) ? "dark" : "light";
  if (!program) applyTheme(name);
  send({ kind: "display", cols: terminal.cols, rows: terminal.rows, theme: name, motion: !prefersStill.matches, touch: isTouch });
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

/** switchLanguage starts the program again in the other language. That would lose unsaved work, so it then uses a new tab. */
function switchLanguage() {
  const url = new URL(location.href);
  url.searchParams.set("lang", language === "zh" ? "en" : "zh");
  const tab = unsaved ? window.open(url) : null;
  if (!tab) location.search = url.search;
}

connectButtons(send);
element("open").addEventListener("click", () => show("choose"));
element("language").addEventListener("click", switchLanguage);
element("close").onclick = () => dialog.close(); // a sandbox can forbid forms

// The terminal handles a text that is pasted into it. This is for a link that is pasted while it lacks the focus.
addEventListener("paste", ({ target, clipboardData }) => {
  if (target !== terminal.textarea && !dialog.open) terminal.paste(clipboardData?.getData("text") ?? "");
});

terminal.onResize(display);
prefersDark.onchange = prefersStill.onchange = document.onvisibilitychange = display;
onpopstate = () => isOpen && send(visit());
onstorage = ({ key, newValue }) => sendState(key, newValue); // from another tab
onbeforeunload = (event) => {
  if (unsaved && !isFigure) event.preventDefault();
};
display();
const loaded = load().then(start, (error) => show("failed", String(error)));
