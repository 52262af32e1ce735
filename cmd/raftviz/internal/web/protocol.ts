// The calls between the page and its worker. Both import this file, and neither imports the other.

/** Place identifies a screen of the program, or the home screen that covers it. */
export type Place = { screen: number; atHome: boolean };

/** Input goes to Go: see ui/screen/screens_page_js.go. The text of "open" has paths that are separated by NUL, and that of "visit" a fragment. */
export type Input =
  | { kind: "keys" | "button" | "open" | "start" | "doubtful-download"; text: string }
  | { kind: "visit"; text: string; place?: Place }
  | { kind: "display"; cols: number; rows: number; theme: string; motion: boolean; touch: boolean };

/** Button is a button of a touch screen: see ui/screen/input_touch.go. */
export type Button = { name: string; label: string };

export type Chosen = { path: string; file: File };

/** Program is what the page calls. */
export interface Program {
  setState(name: string, text: string | null): void;
  input(input: Input): Promise<void>;
  open(files: Chosen[]): Promise<void>;
  /** run returns the output when the program has ended. */
  run(code: WebAssembly.Module, ...args: string[]): Promise<string>;
}

/** Actions is what the worker and package ui/screen call. An error in one of them ends the program. */
export interface Actions {
  show(id: string, text?: string): void;
  showPlace(place: Place, fragment: string, title: string, isNew: boolean): void;
  showButtons(buttons: Button[]): void;
  speak(texts: Record<string, string>): void;
  /** paper is the background of the program's theme, and theme its name, "" if the user has chosen none. */
  draw(frame: string, hasWork: boolean, paper: string, theme: string): void;
  setState(name: string, text: string | null): void;
  copy(text: string): Promise<boolean>;
  download(name: string, text: string): void;
}
