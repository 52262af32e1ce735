// Builds dist/web/ and dist/raftviz.html: make web.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import fs from "node:fs";
import zlib from "node:zlib";
import { buildSync } from "esbuild";

const root = fs.realpathSync("../../../.."), dist = `${root}/dist`, cache = `${root}/.cache/web`;
const read = (file: string) => fs.readFileSync(file, "utf8");
const sha256 = (data: string | Buffer, encoding: "hex" | "base64") => createHash("sha256").update(data).digest(encoding);
const env = { ...process.env, GOOS: "js", GOARCH: "wasm", GOWORK: `${cache}/go.work` };
const go = (...args: string[]) => execFileSync("go", args, { encoding: "utf8", env }).trim();

for (const dir of [cache, `${dist}/web`]) {
  fs.rmSync(dir, { recursive: true, force: true });
  fs.mkdirSync(dir, { recursive: true });
}
// The build has a workspace with copies of the libraries. The first three do not compile for a browser as they are. The
// others would add HTTP, TLS and a second protobuf library to the download.
go("work", "init", root);
go("work", "vendor");
for (const { dir, add, remove } of [
  { dir: "github.com/charmbracelet/bubbletea", add: "tea.go" },
  { dir: "github.com/atotto/clipboard", add: "clipboard.go" },
  { dir: "go.etcd.io/etcd/client/pkg/v3/fileutil", add: "fileutil.go", remove: /^lock_flock/ },
  { dir: "github.com/prometheus/client_golang/prometheus", add: "prometheus.go", remove: /\.go$/ },
  { dir: "go.uber.org/zap", remove: /^http_handler/ },
  { dir: "github.com/gogo/protobuf/gogoproto", remove: /^(gogo\.pb|helper)\.go$/ },
]) {
  for (const file of fs.readdirSync(`${cache}/vendor/${dir}`)) if (remove?.test(file)) fs.rmSync(`${cache}/vendor/${dir}/${file}`);
  if (add) fs.copyFileSync(`_shims/${add}`, `${cache}/vendor/${dir}/shim.go`);
}
// Only translators need the comments that say where a text is used.
const catalogue = `${root}/ui/lang/zh_CN.po`;
fs.writeFileSync(`${cache}/zh_CN.po`, read(catalogue).replace(/^#: .*\n/gm, ""));
fs.writeFileSync(`${cache}/overlay.json`, JSON.stringify({ Replace: { [catalogue]: `${cache}/zh_CN.po` } }));
// Only the standard library and the code that draws cells are inlined, so that the download stays small.
const inlined = ["std", "raftviz/ui/grid", "raftviz/ui/paint"].map((pattern) => `-gcflags=${pattern}=-dwarf=false`);
const flags = [`-overlay=${cache}/overlay.json`, "-trimpath", "-gcflags=all=-dwarf=false -l", ...inlined];
go("build", ...flags, "-ldflags=-s -w", "-o", `${cache}/raftviz.wasm`, ".");
// With the same flags, `make web-build` compiles no package again.
fs.writeFileSync(`${cache}/goflags`, flags.map((flag) => `"${flag}"`).join(" "));
// CI takes the second-best quality, which needs half the time. Its download is a little larger, and must still keep the limit.
const quality = Number(process.env.RAFTVIZ_TEST_SHARE ?? 1) > 1 ? 10 : 11;
const params = { [zlib.constants.BROTLI_PARAM_QUALITY]: quality, [zlib.constants.BROTLI_PARAM_LGWIN]: 24 };
const program = zlib.brotliCompressSync(fs.readFileSync(`${cache}/raftviz.wasm`), { params });

const packages = new Set<string>();
function bundle(entry: string, define = {}) {
  const alias = {
    "go-runtime": `${go("env", "GOROOT")}/lib/wasm/wasm_exec.js`, "node:buffer": "buffer", "node:events": "events",
    "node:path": "path-browserify", "node:stream": "./_shims/node.ts", "node:url": "./_shims/node.ts",
  };
  const result = buildSync({
    entryPoints: [entry], define, alias, loader: { ".wasm": "binary" }, bundle: true, minify: true, target: "es2022", write: false, metafile: true,
  });
  for (const file of Object.keys(result.metafile.inputs)) file.match(/.*node_modules\/(@[^/]+\/)?[^/]+/g)?.forEach((dir) => packages.add(dir));
  return result.outputFiles[0].text;
}
const script = bundle("page.ts", { WORKER_SOURCE: JSON.stringify(bundle("worker.ts")), PROGRAM_BYTES: String(program.length) });
const style = bundle("@xterm/xterm/css/xterm.css");

const goNotices = execFileSync("bash", [`${root}/.ci/notices`, "js/wasm"], { env: { ...process.env, PROGRAM: process.cwd() } });
const scriptNotices = [...packages].sort().map((dir) => {
  const { name, version, license } = JSON.parse(read(`${dir}/package.json`));
  const files = fs.readdirSync(dir).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  if (!files.length && license !== "Apache-2.0") throw new Error(`${name} has no licence file`); // memfs has that text
  return [`======== ${name} ${version} (${license})`, ...files.map((file) => read(`${dir}/${file}`))].join("\n\n");
}).join("\n\n");
const notices = withoutRepeats(`${goNotices}\n\n${scriptNotices}`);

/** withoutRepeats prints a text that several libraries share once, below all their titles, and without indentation. */
function withoutRepeats(all: string): string {
  const [introduction, ...sections] = all.split(/^(?=[=]{8} )/m);
  const titles = new Map<string, string>();
  for (const section of sections) {
    const title = section.split("\n", 1)[0];
    const text = section.slice(title.length).replace(/^[ \t]+/gm, "").trimEnd();
    titles.set(text, `${titles.get(text) ?? ""}\n${title}`);
  }
  return introduction + [...titles].map(([text, title]) => `${title}${text}\n`).join("");
}

/** picture returns a picture of the documentation as an address for an attribute. */
function picture(name: string) {
  return "data:image/svg+xml," + read(`${root}/docs/pictures/${name}`).replace(/[%#'&\n]/g, (c) => "%" + c.charCodeAt(0).toString(16).padStart(2, "0"));
}

/** packPicture returns a large picture of the documentation for unpackPicture. */
function packPicture(name: string): string {
  return zlib.gzipSync(read(`${root}/docs/pictures/${name}`), { level: 9 }).toString("base64");
}

function writePage(file: string, parts: Record<string, string>) {
  parts = { script, style, hash: sha256(script, "base64"), moving: packPicture("cluster.svg"), still: picture("ready.svg"), ...parts };
  fs.writeFileSync(`${dist}/${file}`, read("index.html").replace(/{{(\w+)}}/g, (_, name) => parts[name]));
}
// The name changes with the content, for caches. Some servers would let the browser unpack a file that ends in .br.
const name = `raftviz-${sha256(program, "hex").slice(0, 12)}.bin`;
fs.writeFileSync(`${dist}/web/${name}`, program);
fs.writeFileSync(`${dist}/web/NOTICES.txt`, notices);
writePage("web/index.html", { origin: "'self'", program: name, notices: "See NOTICES.txt." });
writePage("raftviz.html", { origin: "data:", program: `data:;base64,${program.toString("base64")}`, notices });
