// The browser's address, title and history follow what is open: see ui/screen/input_browser_history.go.
import { isFigure } from "./surroundings";
import type { Input, Place } from "./protocol";

/** Entry is the state of an entry in the history. Its place means something only to the run of the program that made it. */
type Entry = { run: number; place: Place };

const homeTitle = document.title;
let run = 0;

/** showPlace gives a new place an entry of its own, so that Back returns to the one before. */
export function showPlace(place: Place, fragment: string, title: string, isNew: boolean) {
  document.title = title ? `${title} · raftviz` : homeTitle;
  if (isFigure) return;
  const url = Object.assign(new URL(location.href), { hash: fragment });
  changeHistory(() => history[isNew ? "pushState" : "replaceState"]({ run, place } satisfies Entry, "", url));
}

function changeHistory(change: () => void) {
  try {
    change();
  } catch {
    // Safari refuses frequent changes. The next one corrects the address.
  }
}

/** dropSetting removes a field from the query of the address. */
export function dropSetting(name: string) {
  const url = new URL(location.href);
  if (isFigure || !url.searchParams.has(name)) return;
  url.searchParams.delete(name);
  changeHistory(() => history.replaceState(history.state, "", url));
}

/** visit returns the input that opens the present entry of the history. */
export function visit(): Input {
  const entry = history.state as Entry | null;
  return { kind: "visit", text: location.hash.slice(1), place: entry?.run === run ? entry.place : undefined };
}

/** firstVisit is visit for a program that has just started. */
export function firstVisit(): Input {
  run = Math.random();
  return location.hash ? visit() : { kind: "start", text: "" };
}
