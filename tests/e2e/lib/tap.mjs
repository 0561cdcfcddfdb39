// Single taps. A test is faster than a finger, so the browser would count two of its taps on one spot as a double tap,
// whose second half the page ignores if the control has changed.

import { poll } from "./poll.mjs";

/** The browser counts no tap as a second one beyond this distance in pixels, or this time. */
const DOUBLE_TAP = { distance: 30, millis: 500 };

/** The spots to try, as shares of a control's width. */
const SPOTS = [0.5, 0.25, 0.75];

/** @type {WeakMap<object, {x: number, y: number, at: number}>} */
const lastTapOfPage = new WeakMap();

/** Waits until a tap or a click no longer pairs with one of this time. */
const endOfDoubleTap = (at) => poll("the end of the double tap", async () => Date.now() > at + DOUBLE_TAP.millis);

/** Taps a control away from the last tap. If it is too small for that, this waits until the double tap is over. */
export async function tapOnce(control) {
  const last = lastTapOfPage.get(control.page());
  await control.scrollIntoViewIfNeeded();
  const box = await control.boundingBox();
  const y = box.y + box.height / 2;
  const spots = SPOTS.map((share) => box.x + share * box.width);

  const farSpot = spots.find((x) => !last || Math.hypot(x - last.x, y - last.y) > DOUBLE_TAP.distance);
  if (farSpot === undefined) await endOfDoubleTap(last.at);

  const x = farSpot ?? spots[0];
  await control.tap(x === spots[0] ? {} : { position: { x: x - box.x, y: box.height / 2 } });
  lastTapOfPage.set(control.page(), { x, y, at: Date.now() });
}
