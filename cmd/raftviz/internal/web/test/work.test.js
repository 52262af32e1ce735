// The page loses no work.
import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import { after, afterEach, test } from "node:test";
import { address, browser, open, run, shows } from "./browser.js";
import { atHome, download, drop, home, press, sessionLink } from "./user.js";

afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
after(() => browser.close());

async function inLab() {
  const page = await open(sessionLink("cluster seed=1\nstep 7"));
  await shows(page, /opened from a link/);
  return page;
}

test("a saved file opens whatever its name is", async (t) => {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/saved-`);
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const page = await inLab();
  for (const [i, name] of ["mylab", "mylab.md"].entries()) {
    await run(page, "step", new RegExp(`tick *\\d+ +step *${8 + i}\\b`));
    const [file] = await Promise.all([page.waitForEvent("download"), run(page, `save ${name}`, new RegExp(`${8 + i} steps of`))]);
    await file.saveAs(`${folder}/${name}`);
  }
  for (const [i, name] of ["mylab", "mylab.md"].entries()) {
    await drop(page, [`${folder}/${name}`]);
    await shows(page, new RegExp(`tick *\\d+ +step *${8 + i}\\b`));
  }
});

test("a second download can have the name of the first", async () => {
  const page = await inLab();
  for (const [command, name] of [["save", "a.raft"], ["screenshot", "a.svg"]]) {
    const first = await download(page, command, name);
    await run(page, "step; print 4000 + 7", /4007/);
    assert.notEqual(await download(page, command, name), first);
  }
});

test("two tabs keep each other's progress and answers", async () => {
  const context = await browser.newContext({ viewport: { width: 1100, height: 770 }, locale: "en-US" });
  const link = `${address}#v=3&lesson=election&step=3`;
  const first = await open(link, { context }), second = await open(link, { context });
  for (const page of [first, second]) await shows(page, /── 3 of \d+/);
  const stored = () => second.evaluate(() => localStorage.getItem("raftviz/progress.toml"));
  const awaitStored = (pattern) => second.waitForFunction((pattern) => pattern.test(localStorage.getItem("raftviz/progress.toml")), pattern, { polling: 30 });
  await first.keyboard.press("1");
  await awaitStored(/^2 = /m);
  await second.keyboard.press("Backspace");
  await awaitStored(/seen = \[.*1/);
  assert.match(await stored(), /^step = 2$[^]*^2 = /m);
});

const twoQuestions = "+++\ntitle = 'Two'\nlang = 'en'\nminutes = 1\n+++\n" +
  ["One", "Two"].map((title) => `## ${title}\n<!-- a note -->\n~~~question ordered\n${title}?\n- [x] yes\n- no\n~~~\n`).join("");

/** answer chooses an option of the question of a step, and waits for its result. */
async function answer(page, step, digit) {
  await shows(page, new RegExp(`── ${step} of 2`));
  await page.keyboard.press(digit);
  await shows(page, new RegExp(`you chose answer ${digit}`));
  await page.keyboard.press("Space");
  await shows(page, /space next/);
}

test("a dropped lesson keeps its answers after a reload and another drop, also when it is finished", async (t) => {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/lesson-`), file = `${folder}/two.md`;
  t.after(() => fs.rmSync(folder, { recursive: true }));
  fs.writeFileSync(file, twoQuestions);
  const page = await atHome();
  await drop(page, [file]);
  await answer(page, 1, "2");
  await page.reload();
  await shows(page, /── 1 of 2[^]*▸ 2 no/);
  await page.keyboard.press("q");
  await shows(page, home);
  await drop(page, [file]);
  await shows(page, /── 1 of 2[^]*▸ 2 no/);

  await page.keyboard.press("Space");
  await answer(page, 2, "1");
  await page.keyboard.press("Space");
  await shows(page, /1 of 2 questions answered right/);
  await page.reload();
  await shows(page, /── 2 of 2/);
  await page.keyboard.press("Space");
  await shows(page, /1 of 2 questions answered right/);
});

test("a reload asks after commands beyond the goal of a task", async () => {
  const page = await open(`${address}#v=3&lesson=election&step=16`);
  await shows(page, /0 moves/);
  await run(page, "campaign 2; settle; campaign 3; settle", /Solved in/);
  await run(page, "campaign 2; print 4000 + 7", /4007/);
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.reload()]);
  assert.equal(question.type(), "beforeunload");
});

test("the page takes the colours of :theme, also for inverse text", async () => {
  const page = await open(sessionLink("cluster seed=1\nuntil leader != 0\nsettle"), { colorScheme: "light" });
  await shows(page, /n3 ★ leader[^]*opened from a link/);
  await run(page, "theme plain", /the theme is plain/); // in the others, the leader's sign is not inverse
  const inverse = page.locator(".xterm-rows span.xterm-bg-257", { hasText: "leader" }).first();
  assert.equal(await inverse.evaluate((span) => getComputedStyle(span).color), "rgb(253, 253, 251)");
  await run(page, "theme dark", /the theme is dark/);
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor), "rgb(22, 24, 29)");
});

test("a reload keeps :theme, but a later address with a theme has its own", async () => {
  const page = await atHome(`${address}?theme=light`, { colorScheme: "light" });
  const paper = () => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  await run(page, "theme dark", /the theme is dark/);
  await page.reload();
  await shows(page, /Explore a cluster/);
  assert.equal(await paper(), "rgb(22, 24, 29)");
  await page.goto(`${address}?theme=light`);
  await shows(page, /Explore a cluster/);
  assert.equal(await paper(), "rgb(253, 253, 251)");
});

test("Back and Forward keep the moves of a task", async () => {
  const page = await atHome();
  await page.goto(`${address}#v=3&lesson=election&step=15`);
  await shows(page, /0 moves/);
  await run(page, "tick 1", /1 move/);
  await page.goBack();
  await shows(page, /Explore a cluster|without saving/);
  await page.goForward();
  await shows(page, /1 move/);
});

test("commands in a lesson survive the button for the language, and a reload asks", async () => {
  const page = await open(`${address}#v=3&lesson=election&step=2`);
  await shows(page, /── 2 of \d+/);
  await run(page, "crash 2; print 4000 + 7", /4007/);
  const [tab] = await Promise.all([page.waitForEvent("popup"), press(page, "中文")]);
  await tab.close();
  const [question] = await Promise.all([page.waitForEvent("dialog"), page.reload()]);
  assert.equal(question.type(), "beforeunload");
});

test("ctrl-c asks before it ends an unsaved lab", async () => {
  const page = await atHome();
  await page.keyboard.press("Escape");
  await run(page, "step 7", /tick \d+ +step 7\b/);
  await press(page, "ctrl");
  await page.keyboard.press("c");
  await shows(page, /quit without saving\?/);
  await page.keyboard.press("y");
  await page.getByText("raftviz has ended").waitFor();
  await press(page, "OK");
  await shows(page, home);
  await press(page, "ctrl");
  await page.keyboard.press("c");
  await page.getByText("raftviz has ended").waitFor();
});
