// The worker runs the Go program, so that the page never waits for it.
import { fs } from "memfs";
import { add, call, downloadCrash, env, post, setState } from "./files";
import "go-runtime"; // after memfs, which must not see its stand-in for process
import type { Input, ToWorker } from "./messages";

declare class Go {
  argv: string[];
  env: Record<string, string>;
  importObject: WebAssembly.Imports;
  exit: (status: number) => void;
  run(instance: WebAssembly.Instance): Promise<void>;
}

const queue = new TransformStream<Input, Input>();
const toGo = queue.writable.getWriter(), inputs = queue.readable.getReader();
const pauses = new MessageChannel(), paused: ((time: number) => void)[] = [];
let resumed = 0;
pauses.port1.onmessage = () => {
  resumed = performance.now();
  paused.shift()?.(resumed);
};

/** host is what ui/page_js.go calls. */
const host = {
  draw: (text: string, unsaved: boolean) => post({ kind: "draw", text, unsaved }),
  copy(text: string, then: (copied: boolean) => void) {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => then(data);
    post({ kind: "copy", text, done: port2 }, port2);
  },
  post: (kind: "address" | "choose", text?: string) => post({ kind, text }),
  next: (then: (input?: Input) => void) => void inputs.read().then(({ value }) => then(value)),
  /** pause lets the page's messages in. A timer would take 4 ms. */
  pause(then: (time: number) => void) {
    paused.push(then);
    pauses.port2.postMessage(null);
  },
};

/** output has the standard output and standard error. */
let output = "";
const decoder = new TextDecoder();
function writeSync(_: number, data: Uint8Array) {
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
    if (performance.now() - resumed > 20) host.pause(() => callback(error, result));
    else callback(error, result);
  };
}
Object.assign(node.fs, { constants: fs.constants, writeSync });
Object.assign(node.process, { cwd: () => "/" });
Object.assign(globalThis, { host });

function exit(status: number) {
  downloadCrash();
  post({ kind: "exit", status, output });
}

Error.stackTraceLimit = 0; // Go ignores the stacks of file errors, which are slow to record
onunhandledrejection = (event) => reportError(event.reason);
onmessage = async ({ data }: MessageEvent<ToWorker>) => {
  switch (data.kind) {
    case "start": {
      const go = Object.assign(new Go(), { argv: ["raftviz", ...data.args], env: { ...env, GOGC: "off" }, exit });
      return go.run(await WebAssembly.instantiate(data.program, go.importObject));
    }
    case "state":
      return setState(data.name, data.text);
    case "files":
      return add(data.files).then(
        (paths) => toGo.write({ kind: "open", text: paths.join("\0") }),
        (error) => post({ kind: "unreadable", text: String(error) }),
      );
    default:
      return toGo.write(data);
  }
};
