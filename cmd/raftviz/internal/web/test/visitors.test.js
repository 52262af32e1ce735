// The page for somebody who has got a link: on a phone, in a chat, in a teacher's notes, or with a screen reader.
import assert from "node:assert/strict";
import fs from "node:fs";
import os from "node:os";
import { after, afterEach, test } from "node:test";
import axe from "axe-core";
import { address, browser, open, root, run, shows, text } from "./browser.js";
import { atHome, download, drop, home, inNotes, press, sessionLink } from "./user.js";

afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
after(() => browser.close());

const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true };
const fingerHeight = 24; // WCAG 2.5.8
const fontSize = (page) => page.locator(".xterm-rows").evaluate((rows) => parseFloat(getComputedStyle(rows).fontSize));
const focused = (page) => page.evaluate(() => document.activeElement.textContent || document.activeElement.tagName);
const hears = (page, pattern) => page.locator("[aria-live] p", { hasText: pattern }).waitFor({ state: "attached" });
const hasAddress = (page, fragment) => page.waitForFunction((hash) => location.hash === hash, fragment);

async function isAccessible(page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)} ${nodes[0].failureSummary}`), []);
}

/** tap taps on the beginning of a text of the screen, so many pixels below its top. */
async function tap(page, pattern, below = 7) {
  const { x, y } = await page.locator(".xterm-rows span", { hasText: pattern }).first().boundingBox();
  await page.touchscreen.tap(x + 10, y + below);
}

async function tapRow(page, pattern) {
  const { x, y, width } = await page.locator(".xterm-rows > div", { hasText: pattern }).first().boundingBox();
  await page.touchscreen.tap(x + width / 5, y + fingerHeight);
}

test("the picture and a sentence come before the program, and previews have a description", async () => {
  const page = await open("about:blank");
  const download = new Promise((resolve) => page.route("**/*.bin", resolve));
  await page.goto(address);
  assert.ok(await page.getByText("what each node of etcd's raft does").isVisible());
  assert.equal(await page.locator("#loading img:visible").evaluate((img) => img.decode().then(() => img.id)), "moving");
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.equal(await page.locator("#loading img:visible").evaluate((img) => img.decode().then(() => img.id)), "still");
  assert.match(await page.getAttribute("meta[property='og:description']", "content"), /every Ready/);
  await isAccessible(page);
  await (await download).continue();
  await shows(page, /run in this page/);
  await page.locator("#loading").waitFor({ state: "hidden" });
});

test("the picture stays until a linked lesson is open, and no menu comes between", async () => {
  const page = await open("about:blank");
  const download = new Promise((resolve) => page.route("**/*.bin", resolve));
  await page.goto(`${address}#v=3&lesson=election&step=3`);
  const screens = await page.evaluateHandle(() => {
    const all = [];
    new MutationObserver(() => all.push(globalThis.screenText())).observe(document.body, { childList: true, subtree: true });
    return all;
  });
  await (await download).continue();
  await shows(page, /── 3 of/);
  assert.ok(await page.locator("#loading").isHidden());
  const shown = await screens.jsonValue();
  assert.match(shown.at(-1), /── 3 of/);
  assert.deepEqual(shown.filter((screen) => home.test(screen)), []);
});

/** headingOf returns a pattern for the heading of the page whose text is spoken. */
const headingOf = (spoken) => `── (第 *)?${spoken.match(/\d+/)[0]}\\D`;

for (const [lang, step, skip, end] of [["en", "step", "[skip]", /questions answered right/], ["zh", "单步", "[跳过]", /答对/]]) {
  test(`a phone has large letters and its fixed buttons in one row, and taps are enough for a lesson (${lang})`, async () => {
    const page = await open(`${address}?lang=${lang}#v=3&lesson=election`, { ...phone, reducedMotion: "reduce" });
    await shows(page, /── (第 *)?1[^]*n1[^]*n2[^]*n3[^]*kv/);
    assert.ok((await fontSize(page)) >= 13);
    const boxes = await page.locator("nav button:visible").evaluateAll((all) => all.map((button) => button.getBoundingClientRect().toJSON()));
    assert.deepEqual([boxes.length, new Set(boxes.map(({ top }) => top)).size], [7, 1]);
    assert.ok(boxes.every(({ right, height }) => right <= 390 && height >= 44));
    await isAccessible(page);
    let answers = 0;
    for (const spoken = page.locator("#spoken-lesson"); !end.test(await spoken.textContent()); ) {
      const isTask = (await spoken.textContent()).includes(skip);
      const isAnswered = /^[✓→] /m.test(await spoken.textContent()); // the question stays with its answer
      if (!isTask && !isAnswered && /^\? /m.test(await spoken.textContent())) {
        await shows(page, new RegExp(`${headingOf(await spoken.textContent())}[^]*^ +2 \\S`, "m"));
        await tapRow(page, /^\s+2 \S/); // a Chinese text can have a "2" between its letters
        await shows(page, /^ +▸ 2 /m);
        answers++;
      }
      const before = await spoken.textContent();
      if (isTask) {
        await shows(page, new RegExp(headingOf(before)));
        await tap(page, skip.slice(1, -1), fingerHeight);
      } else {
        await page.getByRole("button", { name: step, exact: true }).tap();
      }
      await page.waitForFunction((before) => document.getElementById("spoken-lesson").textContent !== before, before);
    }
    assert.ok(answers > 0);
    await page.tap("#more");
    await page.tap("#language");
    await page.waitForURL(new RegExp(`lang=(?!${lang})`));
  });
}

test("taps mark the boxes of a whole Ready on a phone", async () => {
  const page = await open(`${address}#v=3&lesson=practice-restarts&step=12`, { ...phone, reducedMotion: "reduce" });
  await shows(page, /5 \[ \] CommittedEntries/);
  await tapRow(page, /^\s+2 \[ \] HardState/);
  await shows(page, /2 \[x\] HardState/);
  await page.getByRole("button", { name: "step", exact: true }).tap();
  await shows(page, /✗ 2 \[x\] HardState[^]*Ready #1/);
  assert.match(await page.locator("#spoken-lesson").textContent(), /✗ HardState · It comes from the disk/);
});

test("taps solve a task on a phone, and change the view", async () => {
  const page = await open(`${address}#v=3&lesson=minority&step=15`, phone);
  const button = (name) => page.getByRole("button", { name, exact: true }).tap();
  /** choose taps the lower edge of an item, and waits for the result. */
  async function choose(item, result) {
    await tap(page, item, fingerHeight);
    await shows(page, result);
  }
  await shows(page, /have two leaders[^]*0 moves/);
  await page.getByRole("button", { name: "lesson" }).waitFor();
  await isAccessible(page);
  await choose(/^ ?n1( ★.*| ?)$/, /╭── n1 ─{10}/);
  await choose(/faults …/, /╭── faults ─/);
  await choose(/partition the network/, /○ n1/);
  await choose(/○ n1/, /✓ n1/);
  await choose(/○ n2/, /partition 1,2 \| 3,4,5/);
  await choose(/^ *done *$/, /1 move · faults left: 0/);
  await button("actions");
  await shows(page, /╭── actions ─/);
  await choose(/n4 …/, /╭── n4 ─{10}/);
  await choose(/^ *campaign *$/, /2 moves/);
  await button("settle");
  await shows(page, /Solved in 3 moves/);
  await button("view");
  await shows(page, /╭── view ─/);
  await choose(/^ *logs *$/, /▸ Logs /);
});

test("a finger asks what breaks, and moves a call of the loop", async () => {
  const page = await open(`${address}#v=3&lesson=loop&step=6`, phone);
  const button = (name) => page.getByRole("button", { name, exact: true }).tap();
  await shows(page, /○ [^]*send\([^]*saveWAL/);
  await page.getByRole("button", { name: "what breaks?" }).waitFor();
  await isAccessible(page);
  await button("what breaks?");
  await shows(page, /The loop calls send before\s+saveWAL/);
  await button("back to the loop");
  await shows(page, /▸ +saveSnapshot/);
  await tap(page, /^ *send\b/);
  await shows(page, /▸ +send\(/);
  await button("later");
  await shows(page, /Solved in 1 move[^]*saveWAL[^]*send\(/);
});

test("a tap on a node moves the heavy frame, and the actions and the buttons follow it", async () => {
  const page = await open(sessionLink("cluster seed=1\nuntil leader != 0\nsettle\nput x 1\nnext\nnext\nnext"), phone);
  const button = (name) => page.getByRole("button", { name, exact: true }).tap();
  await shows(page, /╭n1 .*┏n2 [^]*Ready #5 of n2/);
  await tap(page, /^n1 /, fingerHeight);
  await shows(page, /┏n1 .*╭n2 [^]*╭── n1 ─{10}[^]*crash 1/);
  await tap(page, /tick/); // beside the menu
  await shows(page, /┏n1 [^]*Ready #5 of n1/);
  await button("view");
  await shows(page, /╭── view ─[^]*\bn1\b/);
  await button("step"); // it only closes the menu
  await shows(page, /^(?![^]*╭── view ─)/);
  await tap(page, /^n1 /, fingerHeight);
  await shows(page, /╭── n1 ─{10}/);
  await tap(page, /^[ ▸]*crash *$/);
  await shows(page, /┏n1 crashed/);
  await button("step"); // the schedule chooses its node
  await shows(page, /╭n1 .*┏n2 /);
});

test("the figure of the manual starts when it is seen, plays again, shares and saves", async () => {
  const [iframe] = fs.readFileSync(`${root}/docs/web.md`, "utf8").match(/<iframe[^]*?<\/iframe>/);
  const notes = await inNotes(`<p style="height: 900px"></p>${iframe.replace("https://example.org/raftviz/", address)}<a href="#">after</a>`);
  const figure = await (await notes.locator("iframe").elementHandle()).contentFrame();
  await hears(figure, home); // the program runs, and has not opened the link
  assert.ok(await figure.locator("#loading").isVisible());
  await notes.locator("iframe").scrollIntoViewIfNeeded();
  const stepOf = (screen) => Number(screen.match(/step (\d+)/)[1]);
  const first = stepOf(await shows(figure, /step \d+[^]*(▶ playing|▶ +tick)/));
  await press(figure, "play / pause");
  await notes.keyboard.type(":settle");
  await notes.keyboard.press("Enter");
  const last = stepOf(await shows(figure, /x=1 is committed, and all nodes/));
  await press(figure, "replay");
  const again = stepOf(await shows(figure, /step \d+[^]*(▶ playing|▶ +tick)/));
  assert.ok(first < last && again < last, `steps ${first}, ${last} and ${again}`);
  await press(figure, "more");
  await press(figure, "share");
  await shows(figure, /copied \d+ bytes/);
  assert.equal(await figure.evaluate(() => location.hash), "#v=3&example=put");
  await notes.keyboard.press("Escape");
  await shows(figure, /^(?![^]*a link to this screen)/);
  await notes.keyboard.insertText(":save a.raft");
  const [file] = await Promise.all([notes.waitForEvent("download"), notes.keyboard.press("Enter")]);
  assert.match(fs.readFileSync(await file.path(), "utf8"), /^cluster /);
  await press(figure, "OK");
  await figure.waitForFunction(() => document.activeElement.tagName === "TEXTAREA");
  await notes.keyboard.press("Escape");
  for (let n = await figure.locator("nav button:visible").count(); n >= 0; n--) await notes.keyboard.press("Tab");
  await notes.waitForFunction(() => document.activeElement.textContent === "after");
});

test("the address and the title follow the screen, and Back returns to the one before", async () => {
  const page = await atHome();
  await run(page, "walk election", /── 1 of/);
  await hasAddress(page, "#v=3&lesson=election&step=1");
  assert.match(await page.title(), /^Ticks, timeouts.* · raftviz$/);
  await page.evaluate((link) => navigator.clipboard.writeText(link), `${address}#v=3&amp;example=put&utm_source=chat).`);
  await page.focus("#esc");
  await page.keyboard.press("Control+v");
  await hasAddress(page, "#v=3&example=put");
  await page.goBack();
  await shows(page, /── 1 of/);
  await page.goBack();
  await shows(page, home);
  await page.waitForFunction(() => document.title.startsWith("raftviz") && location.hash === "");
  await page.goForward();
  await shows(page, /── 1 of/);
  await page.goto(`${address}#v%3D1%26example%3Dcrash。`);
  await hasAddress(page, "#v=3&example=crash");
  await page.goBack();
  await shows(page, /── 1 of/);
});

test("a teacher drops their lessons, and links one", async (t) => {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/lessons-`);
  t.after(() => fs.rmSync(folder, { recursive: true }));
  fs.copyFileSync(`${root}/walkthrough/template.md`, `${folder}/1-ours.md`);
  fs.writeFileSync(`${folder}/s.raft.txt`, "step 7");
  const page = await atHome();
  await drop(page, [`${folder}/s.raft.txt`]);
  await shows(page, /tick \d+ +step 7\b/);
  await drop(page, [folder]);
  const [heading] = (await shows(page, /── 1 of \d+: \w+/)).match(/── 1 of \d+: \w+/);
  await press(page, "share");
  await shows(page, /copied [\d,]+ bytes/);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(page.url(), link);
  await page.goto("about:blank"); // the program starts again, without the files
  await page.goto(link);
  await shows(page, new RegExp(heading));
  assert.match(await download(page, "save", "mine.raft"), /^cluster /);
});

test("the keyboard reaches the buttons, and a screen reader gets the texts", async () => {
  const page = await atHome();
  await hears(page, /Explore a cluster/);
  await isAccessible(page);
  await page.keyboard.press("Enter");
  await hears(page, /asks for votes/);
  await page.keyboard.press("Tab");
  assert.equal(await focused(page), "TEXTAREA");
  assert.ok(await page.getByText("Esc, then Tab").isVisible());
  for (const key of ["Escape", "Tab", "Tab", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await shows(page, /paused/);
  assert.equal(await focused(page), "step");
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type(":why leader\n");
  await hears(page, /has led/);
  await page.goto(`${address}#v=3&lesson=election&step=3`);
  await hears(page, /^3 of \d+: [^]*\n\? .*\n +1 /);
  await page.emulateMedia({ colorScheme: "dark" });
  await press(page, "open");
  await isAccessible(page);
});

test("a zoomed window keeps the size of the letters, and a link waits if motion is off", async () => {
  const page = await open(`${address}#v=3&example=put`, { viewport: { width: 550, height: 385 }, deviceScaleFactor: 2, reducedMotion: "reduce" });
  await hears(page, /to play on/);
  assert.equal(await fontSize(page), 15);
  assert.match(await text(page), /n1[^]*n2[^]*n3/);
  await page.mouse.move(200, 200);
  await page.mouse.wheel(0, 200);
  await page.waitForFunction(() => scrollY > 0);
});

test("a button and a key go from Ready to Ready", async () => {
  const page = await open(`${address}#v=3&example=put`, { reducedMotion: "reduce" });
  await shows(page, /client at n3 +waits for x=1/);
  await press(page, "next Ready");
  await hears(page, /The leader n3 has appended/);
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type(")");
  await hears(page, /n1 has received/);
});
