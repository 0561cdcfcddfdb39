// The page on a slow line: 1.6 Mbit/s with a round trip of 150 ms, and gzip, as GitHub Pages sends it.

import { open } from "./browser.mjs";
import { watchPicture } from "./picture.mjs";
import { servePage } from "./server.mjs";

const LINE = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 };

/** Opens the page of a release folder with an empty cache, and returns the result of `measure(page)`. */
export async function onSlowLine(browser, root, options, measure) {
  const server = await servePage({ root, brotli: false });
  const prepare = async (page) => {
    page.setDefaultTimeout(60_000);
    await page.addInitScript(watchPicture);
    const tools = await page.context().newCDPSession(page);
    await tools.send("Network.enable");
    await tools.send("Network.emulateNetworkConditions", LINE);
  };
  const { page, close } = await open(browser, server, { ...options, prepare });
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
