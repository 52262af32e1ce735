import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
import { after, afterEach, test } from "node:test";
import { brotliCompressSync, constants } from "node:zlib";
import { address, browser, open, root, run, served, shows, text } from "./browser.js";
import { atHome, download, drop, electAndPut, home, inNotes, press, sessionLink } from "./user.js";

afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
after(() => browser.close());

const native = (input, ...args) => execFileSync(`${root}/.cache/raftviz`, args, { input, encoding: "utf8", maxBuffer: Infinity });
const logs = ["alpha", "beta", "gamma"].map((name) => `${root}/internal/open/logs/testdata/json-${name}.log.gz`);

test("the download has at most 11 MB, and the lock file names no registry", () => {
  const bytes = fs.readdirSync(`${root}/dist/web`).reduce((sum, name) => sum + fs.statSync(`${root}/dist/web/${name}`).size, 0);
  assert.ok(bytes <= 11e6, `${bytes} bytes`);
  assert.ok(!fs.readFileSync(`${import.meta.dirname}/../package-lock.json`, "utf8").includes('"resolved"'));
});

test("the one file elects, puts, saves and starts again without a network", async () => {
  const page = await atHome(`file://${root}/dist/raftviz.html`, { offline: true });
  await electAndPut(page);
  native((await download(page, "save", "a.raft")) + 'expect node(1).kv["x"] == "值"', "run", "-");
  assert.match(await download(page, "screenshot", "a.svg"), /<svg[^]*★/);
  await run(page, "share", /names a file on your computer/);
  await page.keyboard.type("qq");
  await page.getByText("raftviz has ended").waitFor();
  await press(page, "OK");
  await shows(page, home);
});

test("the commands of the debugger work, with a link for raft's source", async () => {
  const page = await open(sessionLink("cluster seed=1\nsettle\ncampaign 1\nuntil step == 61\n"));
  await shows(page, /tick \d+ +step 61\b/);
  await run(page, "print node(1).commit * 1111", /4444/);
  await run(page, "why ready", /probe→replicate/);
  await run(page, "why message 10", /it began in step 16/);
  await run(page, "stack 60", /stepLeader[^]*raft\.go#L\d+/);
});

test("a lesson goes on after a reload, also in Chinese", async () => {
  const page = await open(`${address}#v=3&lesson=election&step=2&ran=1`);
  await shows(page, /── 2 of \d+/);
  await press(page, "step");
  await shows(page, /── 3 of \d+[^]*space run/);
  await page.reload();
  await shows(page, /── 3 of \d+[^]*space run/);
  await Promise.all([page.waitForEvent("load"), press(page, "中文")]);
  await shows(page, /── 第 *3\/\d+ *页[： ]+\p{Script=Han}/u);
});

test("the other language opens in a new tab if the cluster is not saved", async () => {
  const page = await atHome();
  await electAndPut(page);
  const [tab] = await Promise.all([page.waitForEvent("popup"), press(page, "中文")]);
  assert.match(tab.url(), /lang=zh/);
  await tab.close();
  await run(page, "goto 90", /step 90 of/);
});

test("a link opens the same step and view for somebody else, in a frame of another site", async () => {
  const page = await atHome();
  await electAndPut(page);
  await run(page, "goto 90", /step 90 of/);
  await page.keyboard.press("3");
  const top = (screen) => screen.split("\n").slice(0, 12).join("\n");
  const before = top(await shows(page, /╭── Logs ─/));
  await press(page, "share");
  await shows(page, /copied \d+ bytes/);
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const sameRows = 782; // pixels
  const notes = await inNotes(`<iframe src="${link}" width="1100" height="${sameRows}" sandbox="allow-scripts allow-same-origin"></iframe><p style="height: 200vh">`);
  const figure = notes.frames()[1];
  assert.equal(top(await shows(figure, /ended in the same state/)), before);
  assert.equal(await notes.evaluate(() => document.activeElement.tagName), "BODY");
  await notes.mouse.move(300, 300);
  await notes.mouse.wheel(0, 100);
  await notes.waitForFunction(() => scrollY > 0);
  await press(figure, "share"); // this frame may not use the clipboard
  await figure.locator("#copy").waitFor();
  assert.equal(await figure.inputValue("#details"), link);
  assert.doesNotMatch(await shows(figure, /not copied: the browser/), /copied \d+ bytes/);
  await press(figure, "OK");
  await figure.locator("#copy").waitFor({ state: "hidden" });
  await figure.locator("textarea.xterm-helper-textarea").focus();
  await notes.keyboard.press("Escape");
  await notes.keyboard.insertText(":save a.raft");
  await notes.keyboard.press("Enter"); // nor may it download
  await shows(figure, /may not allow the download of a.raft/);
  assert.match(await figure.inputValue("#details"), /^cluster [^]*put x/);
});

test("the text of a link stays text", async () => {
  const page = await open(`${address}#v=3&lesson=<img src=x>%1b[2J`);
  await shows(page, /bad link: there is no lesson "<img src=x>\\x1b\[2J"/);
  await page.goto(sessionLink("until leader != 0\nput k '<img src=x>'\nsettle"));
  assert.match(await shows(page, /opened from a link/), /<img src=x>/);
  assert.equal(await page.locator("img:not(#loading img)").count(), 0);
});

test("dropped and chosen logs open the report, and nothing leaves the page", async () => {
  const page = await atHome(), requests = [];
  page.context().on("request", (request) => requests.push(request.url()));
  served.length = 0;
  await drop(page, logs);
  await shows(page, /raftviz .* 9 report .*\n╭── Report ─[^]*gamma/);
  await page.keyboard.press("q");
  await shows(page, home);
  await page.setInputFiles("#files", logs);
  await shows(page, /raftviz .* 9 report .*\n╭── Report ─[^]*gamma/);
  assert.deepEqual(requests, []);
  for (const scope of [page, page.workers()[0]]) await assert.rejects(scope.evaluate((url) => fetch(url), address), /Failed to fetch/);
  assert.deepEqual(served, []);
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(Array(512).fill(new Blob([new Uint8Array(1 << 20)])), "large.log"));
    dispatchEvent(new DragEvent("drop", { dataTransfer }));
  });
  await page.locator("#too-large").waitFor();
});

for (const [from, url] of [["a host", address], ["a disk", `file://${root}/dist/raftviz.html`]]) {
  test(`a dropped or chosen folder opens the report in a page from ${from}`, async (t) => {
    const folder = fs.mkdtempSync(`${os.tmpdir()}/logs-`);
    t.after(() => fs.rmSync(folder, { recursive: true }));
    logs.forEach((log, i) => fs.cpSync(log, `${folder}/member ${i}/etcd.log.gz`));
    const page = await atHome(url);
    for (const give of [() => drop(page, [folder]), () => page.setInputFiles("#folder", folder)]) {
      await give();
      const screen = await shows(page, /raftviz .* 9 report .*\n╭── Report ─/);
      for (const name of ["alpha", "beta", "gamma"]) assert.match(screen, new RegExp(name));
      await page.keyboard.press("q");
      await shows(page, home);
    }
  });
}

test("logs that are dropped while the program loads open after that", async () => {
  const page = await open("about:blank");
  const download = new Promise((resolve) => page.route("**/*.bin", resolve));
  await page.goto(address);
  await drop(page, logs);
  await (await download).continue();
  await shows(page, /raftviz .* 9 report .*\n╭── Report ─[^]*gamma/);
});

test("a button closes a menu, and leaves the cluster behind it as it is", async () => {
  const page = await atHome();
  await page.keyboard.type("j\r");
  await shows(page, /╭── the course ─/);
  await press(page, "step");
  await shows(page, /^(?![^]*╭── the course ─)[^]*Explore a cluster/);
  await press(page, "step");
  await shows(page, /tick \d+ +step 0\b/);
  await press(page, "step");
  await shows(page, /tick \d+ +step 1\b/);
});

test("esc stops a long command and a search, and a link waits for that", async () => {
  const page = await atHome();
  await run(page, "run 100000", /running… step [\d,]{4}/);
  await page.keyboard.press("Escape");
  const [, tick] = (await shows(page, /tick \d+ [^]* paused/)).match(/tick (\d+)/);
  assert.ok(Number(tick) < 100_000);
  await run(page, "explore", /searching: /);
  await press(page, "esc");
  await shows(page, /stopped; nothing has changed/);
  await run(page, "run 100000", /running… step/);
  await page.evaluate((link) => new Promise((resolve) => {
    addEventListener("hashchange", () => resolve());
    location.href = link;
  }), sessionLink("step 7"));
  await page.keyboard.press("Escape");
  await shows(page, /tick \d+ +step 7\b/);
});

/** slowDownFrames makes each frame take longer than the program waits between two frames. */
function slowDownFrames(page) {
  return page.workers()[0].evaluate(() => {
    const post = globalThis.postMessage.bind(globalThis);
    globalThis.slowFrames = 0;
    globalThis.postMessage = (message, ...rest) => {
      post(message, ...rest);
      if (message.path?.[0] !== "draw") return;
      globalThis.slowFrames++;
      const end = performance.now() + 150;
      while (performance.now() < end) continue;
    };
  });
}

test("a long command goes on, and esc stops it, on a device that draws slowly", async () => {
  const page = await open(sessionLink("step 7"));
  await shows(page, /opened from a link/);
  await slowDownFrames(page);
  let screen = await run(page, "run 100000", /running… step/);
  for (let frame = 0; frame < 5; frame++) {
    const [progress] = screen.match(/step [\d,]+ esc/);
    screen = await shows(page, new RegExp(`running… (?!${progress})`));
  }
  await page.keyboard.press("Escape");
  await shows(page, /stopped after/);
  assert.ok(await page.workers()[0].evaluate(() => globalThis.slowFrames > 5));
});

test("given logs have an experiment, and the search of can shows progress, stops and plays", async () => {
  const page = await open(sessionLink("cluster seed=1\ngiven 1 log=1,2 term=4\ngiven 2 log=1,2 term=4"));
  await shows(page, /opened from a link/);
  await run(page, "given 3 log=1,3 term=4", /▕1▏▕3▏/);
  await run(page, "why leader", /after 10 ticks, n1 is elected/);
  await run(page, "can node(1).commit > node(1).last", /searching: try [1-9]/);
  await page.keyboard.press("Escape");
  await shows(page, /stopped; nothing has changed/);
  await run(page, "can term == 5", /P play it on a branch/);
  await page.keyboard.press("P");
  await shows(page, /Now term == 5 holds/);
});

test("the search of the lesson loop finds the run of the native program", async () => {
  const page = await open(sessionLink("cluster nodes=2 seed=1\nsettle\nloop all append-storage send save-wal publish advance"));
  await shows(page, /opened from a link/);
  await run(page, "explore", /found-1/);
  const [commands] = (await download(page, "save", "found.raft")).split("# end");
  assert.equal(commands, fs.readFileSync(`${root}/ui/screen/testdata/TestTheSearchOfTheLessonLoop.golden`, "utf8"));
});

test("the keys for ticks elect a leader, and go back", async () => {
  const page = await atHome(address);
  await page.keyboard.press("Escape");
  await shows(page, /tick \d+ +step 0\b/);
  await page.keyboard.type(".".repeat(15));
  await shows(page, /n3 has won the election[^]*Timers · tick 15/);
  await page.keyboard.press(",");
  await shows(page, /Timers · tick 14/);
});

test("taps, swipes, buttons, pasting, the size and the theme reach the program", async () => {
  const page = await atHome(address, { hasTouch: true });
  const item = await page.getByText("Step by hand").boundingBox();
  await page.touchscreen.tap(item.x + item.width / 2, item.y + 5);
  await shows(page, /tick \d+ +step 0\b/);
  await press(page, "step");
  await shows(page, /tick \d+ +step 1\b/);
  await press(page, "back");
  await shows(page, /step 0 of 1/);
  await press(page, "alt");
  await page.keyboard.press("2");
  await shows(page, /┏━+ n2 · term 1 ━+┓/);
  await page.evaluate(() => navigator.clipboard.writeText("tick all"));
  await page.keyboard.press("Control+v");
  await shows(page, /: ?tick all/);
  await press(page, "ctrl");
  await page.keyboard.type("w3");
  await shows(page, /: ?tick 3/);
  await page.keyboard.press("Enter");
  await shows(page, /› tick 3 +branch-1 begins/);
  await press(page, "play / pause");
  await shows(page, /playing/);
  await page.keyboard.press("?");
  await page.keyboard.press("End"); // leaves the first page
  await page.keyboard.press("Home");
  const [below] = (await shows(page, /\d+ more ↓/)).match(/\d+(?= more ↓)/);
  const devtools = await page.context().newCDPSession(page);
  for (const [type, y] of [["touchStart", 500], ["touchMove", 440], ["touchMove", 380], ["touchEnd", 380]]) {
    await devtools.send("Input.dispatchTouchEvent", { type, touchPoints: [{ x: 500, y }] });
  }
  await shows(page, new RegExp(`${below - 6} more ↓`));
  await press(page, "home");
  await shows(page, home);
  const light = await page.locator(".xterm-rows").innerHTML();
  await page.emulateMedia({ colorScheme: "dark" });
  const colour = light.match(/color: ?(#\w+|rgb\(.*?\))/)[0];
  await page.waitForFunction((colour) => !document.querySelector(".xterm-rows").innerHTML.includes(colour), colour);
  await page.setViewportSize({ width: 768, height: 1024 });
  await shows(page, /^( *\n){10,}.*█▀▀▄/); // the home screen is in the middle of the new height
  assert.match(await text(page), home);
  await page.keyboard.press("Escape");
  await shows(page, /^(.*\n){48,}.*\[quit\] *$/);
});

test("new emoji have two cells, and a narrower window keeps nothing of the old rows", async () => {
  const page = await open(sessionLink("until leader != 0\nput k 🫠🥲\nsettle"), { viewport: { width: 1500, height: 770 } });
  await shows(page, /opened from a link/);
  const right = (label) => page.locator(".xterm-rows > div", { hasText: label }).first().evaluate((row) => row.lastChild.getBoundingClientRect().right);
  assert.ok(Math.abs((await right("🫠")) - (await right("applied"))) < 4);
  await page.setViewportSize({ width: 800, height: 770 });
  assert.equal((await shows(page, /^╭.{78,98}╮$/m)).match(/✓ safe/g).length, 1); // the frame has the new width
});

test("all test scripts give the JSON of the native program", async () => {
  const files = fs.readdirSync(`${root}/cluster/testdata`, { recursive: true }).filter((file) => file.endsWith(".raft"));
  assert.ok(files.length >= 46);
  const scripts = files.map((file) => fs.readFileSync(`${root}/cluster/testdata/${file}`, "utf8"));
  const body = brotliCompressSync(fs.readFileSync(`${root}/.cache/scripts.wasm`), { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } });
  const page = await open("about:blank");
  await page.route("**/*.bin", (route) => route.fulfill({ body }));
  await page.addInitScript((scripts) => scripts.forEach((text, i) => localStorage.setItem(`raftviz/${1000 + i}.raft`, text)), scripts);
  const downloaded = page.waitForEvent("download");
  await page.goto(address);
  await page.locator("#ended").waitFor();
  assert.equal(await page.inputValue("#details"), "");
  const lines = fs.readFileSync(await (await downloaded).path(), "utf8").trimEnd().split("\n").values();
  scripts.forEach((script, i) => {
    for (const line of native(script, "run", "--json", "-").trimEnd().split("\n")) assert.equal(`${files[i]}: ${lines.next().value}`, `${files[i]}: ${line}`);
  });
  assert.ok(lines.next().done);
});
