// The picture of the cluster, as the browser has laid it out.

import { atRest } from "../../../xtask/built-page/visitor.mjs";

export { atRest };

/** Returns the centre of a server in the window. */
export async function centreOf(page, server) {
  const box = await page.locator(`#server-${server.slice(1)} .face`).boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Returns "rows" if the picture has the logs, and "ring" if it has only the servers. */
export async function arrangement(page) {
  await atRest(page);
  return (await page.locator(".picture .log-row").count()) > 0 ? "rows" : "ring";
}

/** Returns the texts with a class in the element of a server, a client or a log. */
export const wordsOf = (page, id, name) => page.locator(`#${id} .${name}`).allTextContents();

/** Returns what is wrong with the measured texts of the picture, and their number. */
export const measure = (page, smallest) =>
  page.evaluate((smallest) => {
    const svg = document.querySelector(".picture");
    const whole = svg.getBoundingClientRect();
    // The box of a text is as high as its font wants a line to be. Letters take one em of it.
    const measured = (text) => {
      const { left, right, top, height } = text.getBoundingClientRect();
      const { a, b } = text.getScreenCTM();
      const size = parseFloat(getComputedStyle(text).fontSize) * Math.hypot(a, b);
      const middle = top + height / 2;
      return { text, words: text.textContent, size, left, right, top: middle - size / 2, bottom: middle + size / 2 };
    };
    const texts = [...svg.querySelectorAll("text")].filter((text) => text.textContent).map(measured);
    const overlap = (a, b) => a.left < b.right - 0.5 && b.left < a.right - 0.5 && a.top < b.bottom - 0.5 && b.top < a.bottom - 0.5;
    const faults = texts.flatMap((one, n) => [
      ...(one.size < smallest - 0.05 ? [`"${one.words}" has ${one.size} px`] : []),
      ...(one.left < whole.left || one.right > whole.right || one.top < whole.top || one.bottom > whole.bottom
        ? [`"${one.words}" leaves the picture`]
        : []),
      ...texts.slice(n + 1).filter((other) => overlap(one, other)).map((other) => `"${one.words}" overlaps "${other.words}"`),
    ]);
    const data = texts.filter(({ text }) => text.closest(".server, .client, .cell"));
    const capsules = [...svg.querySelectorAll(".capsule > .face")].map((face) => face.getBoundingClientRect());
    const tokens = [...svg.querySelectorAll(".messages .token")].flatMap((path) => {
      const radius = path.getAttribute("stroke-width") / 2;
      return [...path.getAttribute("d").matchAll(/M(\S+) ([^h]+)/g)].map(([, x, y]) => {
        const at = new DOMPoint(x, y).matrixTransform(path.getScreenCTM());
        return { left: at.x - radius, right: at.x + radius, top: at.y - radius, bottom: at.y + radius };
      });
    });
    const messages = [...capsules, ...tokens];
    faults.push(...data.filter((one) => messages.some((it) => overlap(one, it))).map((one) => `a message covers "${one.words}"`));
    return { faults, texts: texts.length, messages: messages.length };
  }, smallest);

/** Runs in the page, before it is loaded: `firstPicture` has the times at which its servers are `placed`, and `drawn`. */
export function watchPicture() {
  globalThis.firstPicture = new Promise((done) => {
    const look = () => {
      if (document.querySelector(".boot-still")) globalThis.stillTime ??= performance.now();
      const [isPlaced, placed] = [document.querySelector(".all .server")?.getBoundingClientRect().width > 2, performance.now()];
      if (isPlaced) setTimeout(() => done({ placed, drawn: performance.now() }));
      else requestAnimationFrame(look);
    };
    look();
  });
}
