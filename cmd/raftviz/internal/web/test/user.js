// What users do in the tests.
import assert from "node:assert/strict";
import fs from "node:fs";
import { deflateSync } from "node:zlib";
import { address, open, run, shows } from "./browser.js";

export const home = /Explore a cluster/;
export const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
export const sessionLink = (script) => `${address}#v=3&session=${deflateSync(script).toString("base64url")}`;

/** inNotes opens a page of another site. */
export const inNotes = (html, options) => open(`${address.replace("127.0.0.1", "localhost")}notes.html?${new URLSearchParams({ html })}`, options);

export async function atHome(...args) {
  const page = await open(...args);
  await shows(page, home);
  return page;
}

export async function electAndPut(page) {
  await run(page, "until leader != 0", /has a majority of the votes, and leads/);
  await run(page, "put x 值", /client at n3 +waits for x/);
  await run(page, "settle", /(▐2\/5 x=.?值[^]*?){3}client at n3 +has its answer[^]*› settle\b(?! *running)/);
}

export async function download(page, command, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), run(page, `${command} ${name}`, new RegExp(` in ${name}`))]);
  assert.equal(file.suggestedFilename(), name);
  return fs.readFileSync(await file.path(), "utf8");
}

export async function drop(page, files) {
  // Chromium can lose a drop on a page that it has not drawn yet.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  const devtools = await page.context().newCDPSession(page);
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await devtools.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data: { items: [], files, dragOperationsMask: 1 } });
  }
}
