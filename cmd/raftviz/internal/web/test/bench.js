// Measures the figures of docs/web.md: make bench-web. The arguments choose among load, first, picture, keys and lessons.
import fs from "node:fs";
import { address, browser, open, root, run, shows, text } from "./browser.js";

function report(name, times) {
  const at = (part) => Math.round(times.toSorted((a, b) => a - b)[Math.ceil(part * times.length) - 1]);
  console.log(`${name}: median ${at(0.5)} ms, 95 % ${at(0.95)} ms, maximum ${at(1)} ms, n=${times.length}`);
}

async function load() {
  const size = (file) => fs.statSync(`${root}/dist/${file}`).size / 1e6;
  const folder = fs.readdirSync(`${root}/dist/web`).reduce((sum, name) => sum + size(`web/${name}`), 0);
  console.log(`the folder: ${folder.toFixed(1)} MB; the one file: ${size("raftviz.html").toFixed(1)} MB`);
  for (const [name, url] of [["loopback", address], ["disk", `file://${root}/dist/raftviz.html`]]) {
    const times = [], rest = [];
    while (times.length < 5) {
      const page = await open(url);
      const shown = await page.waitForFunction(() => globalThis.screenText().includes("Explore a cluster") && performance.now());
      times.push(await shown.jsonValue());
      if (url === address) rest.push(times.at(-1) - (await page.evaluate(() => performance.getEntriesByType("resource")[0].responseEnd)));
      await page.close();
    }
    report(`navigation to first frame, ${name}`, times);
    if (url === address) report("end of the download to first frame", rest);
  }
}

// A new user types as soon as the home screen is drawn.
async function first() {
  for (const [name, keys, answer] of [["the first answered keys", ":zz", ":zz"], ["the list of lessons", ":walk\n", "The basics"]]) {
    const times = [];
    while (times.length < 5) {
      const page = await open();
      await page.waitForFunction(() => globalThis.screenText().includes("Explore a cluster"));
      const start = performance.now();
      await page.keyboard.type(keys);
      await page.waitForFunction((text) => globalThis.screenText().includes(text), answer);
      times.push(performance.now() - start);
      await page.close();
    }
    report(`first frame to ${name}`, times);
  }
}

async function picture() {
  const times = [];
  while (times.length < 5) {
    const page = await open("about:blank"), devtools = await page.context().newCDPSession(page);
    await devtools.send("Network.emulateNetworkConditions", { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: -1 });
    await page.addInitScript(() => {
      globalThis.painted = new Promise((resolve) => new PerformanceObserver((list) => {
        for (const e of list.getEntries()) if (e.id === "moving") resolve(e.startTime);
      }).observe({ type: "largest-contentful-paint", buffered: true }));
    });
    await page.goto(address);
    times.push(await page.evaluate(() => globalThis.painted));
    await page.close();
  }
  report("navigation to the picture at 10 Mbit/s", times);
}

async function keys() {
  const page = await open();
  await shows(page, /\d+ lessons/);
  for (const steps of [1000, 10_000]) {
    await run(page, `until step == ${steps}`, new RegExp(`tick *\\d+ +step *${steps}\\b`));
    const times = [];
    for (let i = 1; i <= 300; i++) {
      await page.evaluate((step) => {
        globalThis.drawn = new Promise((resolve) => addEventListener("keydown", ({ timeStamp }) => {
          const rows = document.querySelector(".xterm-rows");
          new MutationObserver((_, observer) => {
            if (!new RegExp(`step *${step}(?!\\d)`).test(rows.firstChild.textContent)) return;
            observer.disconnect();
            setTimeout(() => resolve(performance.now() - timeStamp)); // after the paint
          }).observe(rows, { childList: true, subtree: true });
        }, { once: true, capture: true }));
      }, steps + i);
      await page.keyboard.press("Space");
      times.push(await page.evaluate(() => globalThis.drawn));
      await page.waitForTimeout(i % 17); // keys come at any time within a frame
    }
    report(`key to frame after ${steps} steps`, times);
  }
  await page.close();
}

// The page stores the progress when a step has run.
async function lessons() {
  const page = await open(), times = [];
  const progress = () => page.evaluate(() => String(localStorage["raftviz/progress.toml"]?.match(/^(step|done|finished) = .*/gm)));
  async function timed(act) {
    const before = await progress(), start = performance.now();
    await act();
    while ((await progress()) === before) {
      if (performance.now() - start > 60_000) throw new Error(await text(page));
      await page.waitForTimeout(10);
    }
    times.push(performance.now() - start);
  }
  await shows(page, /Explore a cluster/);
  for (let n = 0; n < fs.readdirSync(`${root}/walkthrough/course/en`).length; n++) {
    await timed(() => page.goto(`${address}#v=3&lesson=${n}`));
    // The key } ends a step that plays. The key 1 answers a question, if there is one. X skips a task.
    while ((await progress()).includes("finished = false")) {
      await page.waitForTimeout(100); // the progress is saved before the step is drawn
      const keys = /X skip/.test(await text(page)) ? "X" : "}1 ";
      await timed(() => page.keyboard.type(keys));
    }
  }
  report("a step of a lesson", times);
  await page.close();
}

for (const part of [load, first, picture, keys, lessons]) if (process.argv.length === 2 || process.argv.includes(part.name)) await part();
await browser.close();
