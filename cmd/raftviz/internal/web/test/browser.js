// Serves dist/web on loopback, and drives the page in Chromium: the one in PATH, or the one that CHROMIUM names.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import path from "node:path";
import { chromium } from "playwright-core";

export const root = path.resolve(import.meta.dirname, "../../../../..");

/** served has the paths of all requests. The server compresses nothing, and knows no type but HTML. */
export const served = [];
const server = http.createServer((request, response) => {
  const url = new URL(request.url, address), name = path.basename(url.pathname) || "index.html";
  served.push(url.pathname);
  response.setHeader("Content-Type", name.endsWith(".html") ? "text/html" : "application/octet-stream");
  if (name === "notes.html") return response.end(url.searchParams.get("html"));
  fs.readFile(`${root}/dist/web/${name}`, (error, data) => response.writeHead(error ? 404 : 200).end(data));
});
await once(server.listen(0, "127.0.0.1").unref(), "listening");
export const address = `http://127.0.0.1:${server.address().port}/`;

export const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? execFileSync("which", ["chromium"], { encoding: "utf8" }).trim(),
  // Without WebGL, the text of the screen is in the DOM.
  args: ["--disable-gpu", "--disable-3d-apis", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
});

/** open opens an address for a new user. Closing the page removes their storage. With a context, it opens another tab of that. */
export async function open(url = address, { context, ...options } = {}) {
  const page = await (context?.newPage() ?? browser.newPage({ viewport: { width: 1100, height: 770 }, locale: "en-US", permissions: ["clipboard-read", "clipboard-write"], ...options }));
  page.setDefaultTimeout(60_000);
  page.on("dialog", (dialog) => dialog.accept());
  page.on("pageerror", (error) => page.close({ reason: `the page has failed: ${error}` }));
  await page.addInitScript(() => {
    globalThis.screenText = () => [...document.querySelectorAll(".xterm-rows > div")].map((row) => row.textContent).join("\n").replaceAll("\u00a0", " ");
  });
  await page.goto(url);
  return page;
}

export const text = (page) => page.evaluate(() => globalThis.screenText());

/** shows waits until the screen matches, and returns its text. */
export async function shows(page, pattern) {
  let screen = "";
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await page.waitForTimeout(30)) {
    screen = await text(page);
    if (pattern.test(screen)) return screen;
  }
  throw new Error(`the screen does not match ${pattern}:\n${screen}`);
}

/** run types a command, and waits until the screen matches. */
export async function run(page, line, pattern) {
  await page.keyboard.insertText(":" + line);
  await page.keyboard.press("Enter");
  return shows(page, pattern);
}
