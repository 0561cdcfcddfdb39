// The page on a slow line: 1.6 Mbit/s with a round trip of 150 ms, and gzip, as GitHub Pages sends it.

import { open } from "./browser.mjs";
import { notes } from "./notes.mjs";
import { watchPicture } from "./picture.mjs";
import { settled } from "./place.mjs";
import { command } from "./play.mjs";
import { servePage, serveSite } from "./server.mjs";
import { embedCode } from "./share.mjs";

const LINE = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

async function slowDown(page) {
  page.setDefaultTimeout(60_000);
  await page.addInitScript(watchPicture);
  const tools = await page.context().newCDPSession(page);
  await tools.send("Network.enable");
  await tools.send("Network.emulateNetworkConditions", LINE);
}

/** Opens the page of a release folder with an empty cache, and returns the result of `measure(page)`. */
export async function onSlowLine(browser, root, options, measure) {
  const server = await servePage({ root, brotli: false, stills: true });
  const { page, close } = await open(browser, server, { ...options, prepare: slowDown });
  try {
    return await measure(page);
  } finally {
    await close();
    await server.close();
  }
}

/** The milliseconds from the request of the page until it has drawn its servers. */
export const pictureTime = async (page) => (await page.evaluate(() => globalThis.firstPicture)).drawn;

/** Presses each suggested action as soon as it is due. Returns its words, and the milliseconds until its answer is drawn. */
export const actionTimes = (page) =>
  page.evaluate(async () => {
    const drawn = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    const [button, sentence] = [".deed-button", ".says"].map((selector) => document.querySelector(selector));
    const times = [];
    while (times.length < 5) {
      while (button.ariaDisabled === "true") await drawn();
      const [words, before, pressed] = [button.textContent, sentence.textContent, performance.now()];
      button.click();
      do await drawn();
      while (sentence.textContent === before);
      times.push({ words, pressed, time: performance.now() - pressed });
    }
    return times;
  });

/** The milliseconds from the request of the page until it shows a still. */
export const stillTime = (page) => stillTimeOf(page, page);

async function stillTimeOf(page, frame) {
  const shown = await frame.waitForFunction(() => globalThis.stillTime && performance.timeOrigin + globalThis.stillTime);
  return (await shown.jsonValue()) - (await page.evaluate(() => performance.timeOrigin));
}

/** The same for the first embed of course notes. `codesFor(server)` returns the embed codes. */
export async function firstEmbedTime(browser, root, codesFor) {
  const server = await servePage({ root, brotli: false, stills: true, cached: true });
  const site = await serveSite({ "/": notes((await codesFor(server)).join("<p>Some text.</p>")) });
  // The slow line covers only the frames of one site.
  const url = site.url().replace("localhost", "127.0.0.1");
  const { page, close } = await open(browser, server, { url: "about:blank", wait: null, prepare: slowDown });
  try {
    await page.goto(url, { waitUntil: "commit" });
    const first = await page.locator("iframe").first().elementHandle();
    return await stillTimeOf(page, await first.contentFrame());
  } finally {
    await close();
    await Promise.all([server.close(), site.close()]);
  }
}

/** Returns the codes that *Share* writes for ten stories, in the form "Iframe" or "Component". */
export async function tenEmbedCodes(browser, server, form) {
  const stories = "figure-8 first-election terms leader-crash split-vote longer-log pre-vote transfer double-vote figure-7";
  const { page, close } = await open(browser, server, { hash: "#demo=figure-8" });
  const codes = [];
  for (const name of stories.split(" ")) {
    await command(page, "load", { link: `#demo=${name}` });
    codes.push(await embedCode(page, form));
    await page.keyboard.press("Escape");
    await settled(page);
  }
  await close();
  return codes;
}
