// The worker runs the Go program, so that the page never waits for it.
import { expose } from "comlink";
import { fs } from "memfs";
import { add, call, downloadCrash, env, page, setState } from "./files";
import type { Chosen, Input, Program } from "./protocol";
import "go-runtime"; // after memfs, which must not see its stand-in for process

const queue = new TransformStream<Input, Input>();
const toGo = queue.writable.getWriter(), inputs = queue.readable.getReader();
const pauses = new MessageChannel(), paused: (() => void)[] = [];
let resumed = 0;
pauses.port1.onmessage = () => {
  resumed = performance.now();
  paused.shift()?.();
};

/** pause lets the page's messages in. A timer would take 4 ms. */
function pause(): Promise<void> {
  pauses.port2.postMessage(null);
  return new Promise((resolve) => paused.push(resolve));
}

/** output has the standard output and standard error. */
let output = "";
const decoder = new TextDecoder();
function writeSync(_: number, data: Uint8Array): number {
  output += decoder.decode(data, { stream: true });
  return data.length;
}

// Go's runtime has set stand-ins for the parts of Node that it needs.
const node = globalThis as unknown as { fs: Record<string, unknown>; process: object };
for (const name of Object.keys(node.fs)) {
  node.fs[name] = (...args: unknown[]) => {
    const callback = args.pop() as (error: unknown, result: unknown) => void;
    let error = null, result: unknown;
    try {
      result = name === "write" && (args[0] === 1 || args[0] === 2) ? writeSync(1, args[1] as Uint8Array) : call(name, args);
    } catch (e) {
      error = { code: /^E[A-Z]+$/.exec((e as { code?: string }).code ?? "")?.[0] ?? "EIO" }; // other codes make Go panic
    }
    if (performance.now() - resumed > 20) pause().then(() => callback(error, result));
    else callback(error, result);
  };
}
Object.assign(node.fs, { constants: fs.constants, writeSync });
Object.assign(node.process, { cwd: () => "/" });
Object.assign(globalThis, { page, pause, inputs }); // for ui/screen/input_browser_js.go
Error.stackTraceLimit = 0; // Go ignores the stacks of file errors, which are slow to record
onunhandledrejection = (event) => reportError(event.reason);

const program: Program = {
  setState,
  input: (input: Input) => toGo.write(input),
  open: async (files: Chosen[]) => toGo.write({ kind: "open", text: (await add(files)).join("\0") }),
  async run(code: WebAssembly.Module, ...args: string[]): Promise<string> {
    const go = Object.assign(new Go(), { argv: ["raftviz", ...args], env: { ...env, GOGC: "off" } });
    await go.run(await WebAssembly.instantiate(code, go.importObject));
    addEventListener("error", (event) => event.preventDefault()); // Go throws if one of its timers fires after the exit
    downloadCrash();
    return output;
  },
};
expose(program);
