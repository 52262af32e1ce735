// The messages between the page and its worker.

/** Input goes to Go: see ui/page_js.go. The text of "open" has a link, or paths that are separated by NUL. */
export type Input =
  | { kind: "keys" | "button" | "open"; text: string }
  | { kind: "display"; cols: number; rows: number; theme: string };

/** State is a file that survives a reload, such as the progress of the course. A text of null removes it. */
type State = { kind: "state"; name: string; text: string | null };

export type Chosen = { path: string; file: File };

export type ToWorker = Input | State | { kind: "start"; program: WebAssembly.Module; args: string[] } | { kind: "files"; files: Chosen[] };

export type ToPage =
  | State
  | { kind: "draw"; text: string; unsaved: boolean }
  | { kind: "copy"; text: string; done: MessagePort }
  | { kind: "address" | "choose" | "unreadable"; text?: string }
  | { kind: "download"; name: string; text: string }
  | { kind: "exit"; status: number; output: string };
