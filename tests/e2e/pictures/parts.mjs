// Numbers the parts of the picture, for the legend in docs/interface.md.

import { atRest } from "../../../xtask/built-page/visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The parts that docs/interface.md explains, in its order, each with the side on which its number stands. */
export const NUMBERED = [
  ["#server-1 .face", "above"],
  ["#server-5 .face", "left"],
  [".capsule >> nth=-1", "right"],
  ["#log-1 .cell:last-of-type", "right"],
  [".wall", "end"],
  [".pips", "left"],
];

/** The distance from a part's edge to the centre of its number. */
const NUMBER_GAP = 16;

/**
 * Puts a number beside each part.
 * @param {Page} page
 */
export async function annotate(page) {
  await atRest(page);
  for (const [index, [selector, side]] of NUMBERED.entries()) {
    const { x, y, width, height } = await page.locator(selector).first().boundingBox();
    const [left, top] = {
      left: [x - NUMBER_GAP, y + height / 2],
      right: [x + width + NUMBER_GAP, y + height / 2],
      above: [x + width / 2, y - NUMBER_GAP],
      end: [x + width - NUMBER_GAP, y + height + NUMBER_GAP],
    }[side];
    const style = `position: fixed; left: ${left}px; top: ${top}px; translate: -50% -50%; width: 22px; border-radius: 50%;
      background: #ffd43b; outline: 1px solid; color: #000; font: bold 14px/22px Inter; text-align: center`;
    await page.evaluate(
      ([style, textContent]) =>
        document.body.append(Object.assign(document.createElement("b"), { style, textContent })),
      [style, index + 1],
    );
  }
}
