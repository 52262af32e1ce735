// The files of the program. They exist only in the worker's memory.
import { wrap } from "comlink";
import { fs } from "memfs";
import type { Actions, Chosen } from "./protocol";

export const env = { HOME: "/", TMPDIR: "/.temp", XDG_STATE_HOME: "/.state" };
const stateDir = "/.state/raftviz/";
for (const dir of [env.TMPDIR, stateDir]) fs.mkdirSync(dir, { recursive: true });

export const page = wrap<Actions>(self as unknown as Worker);
const read = (path: string) => String(fs.readFileSync(path, "utf8"));
const list = (dir: string) => fs.readdirSync(dir) as string[];
const download = (path: string) => page.download(path.replace(/.*\//, ""), read(path));

/** stored has the files that survive a reload, as the page knows them. A text of null removes a file. */
const stored = new Map<string, string | null>();

export function setState(name: string, text: string | null) {
  stored.set(name, text);
  if (text === null) fs.rmSync(stateDir + name, { force: true });
  else fs.writeFileSync(stateDir + name, text);
}

fs.watch(stateDir, {}, (_, file) => queueMicrotask(() => {
  const name = String(file), text = fs.existsSync(stateDir + name) ? read(stateDir + name) : null;
  if (!name.startsWith(".") && text !== stored.get(name)) page.setState(name, text);
  stored.set(name, text);
}));

/** add copies the user's files, and returns the paths to open. It replaces none, because a report may still use them. */
export async function add(files: Chosen[]): Promise<string[]> {
  const tops = [...new Set(files.map(({ path }) => path.split("/")[0]))];
  let dir = "";
  for (let n = 2; tops.some((top) => dir + top === "-" || fs.existsSync(dir + top)); n++) dir = `${n}/`;
  for (const { path, file } of files) {
    fs.mkdirSync(`/${dir}${path}`.replace(/[^/]*$/, ""), { recursive: true });
    fs.writeFileSync(dir + path, new Uint8Array(await file.arrayBuffer()));
    fs.utimesSync(dir + path, new Date(), new Date(file.lastModified));
  }
  return tops.map((top) => dir + top);
}

export function downloadCrash() {
  for (const name of list(env.TMPDIR)) if (name.startsWith("raftviz-crash-")) download(`${env.TMPDIR}/${name}`);
}

/** An archive must not fill the memory. The temporary files are measured again after each checkBytes. */
const maxTempBytes = 512 << 20, checkBytes = 16 << 20;
let unchecked = 0;

function size(path: string): number {
  const stat = fs.lstatSync(path);
  return stat.isDirectory() ? list(path).reduce((sum, name) => sum + size(`${path}/${name}`), 0) : Number(stat.size);
}

/** call runs a function of Node's fs, such as "open". It throws an error with a code, such as ENOENT. */
export function call(name: string, args: unknown[]): unknown {
  if (name === "write") unchecked += args[3] as number;
  if (name === "write" && unchecked > checkBytes) {
    if (size(env.TMPDIR) > maxTempBytes) throw Object.assign(new Error(), { code: "ENOSPC" });
    unchecked = 0;
  }
  // os.RemoveAll begins with unlink. For the folder of a cluster, this saves 150 further calls.
  if (name === "unlink" && /^\/\.temp\/raftviz-\d+$/.test(args[0] as string)) return fs.rmSync(args[0] as string, { recursive: true });
  const result = (fs as unknown as Record<string, (...args: unknown[]) => unknown>)[name + "Sync"](...args);
  // cluster/disk finishes each file that the user has asked for with a rename.
  if (name === "rename" && !/^\/\.(temp|state)\//.test(args[1] as string)) download(args[1] as string);
  return result;
}
