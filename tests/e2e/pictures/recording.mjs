// The recording at the top of the README, which follows its "First steps" on the home page.

import { button, leader, state } from "../lib/play.mjs";
import { Camera } from "./camera.mjs";
import { save } from "./capture.mjs";
import { encode } from "./encode.mjs";

/** @typedef {import("playwright-core").Page} Page */

const CAPTION_MS = 1_500;
const CARD_MS = 3_500;

/**
 * Films the election, a write, the write's cards and the leader's crash.
 * @param {Page} page
 * @param {string} name
 */
export async function filmFirstSteps(page, name) {
  const camera = new Camera(page, await page.context().newCDPSession(page), { x: 560, y: 560 });
  const says = (/** @type {string} */ words) => page.locator("main .says", { hasText: words }).isVisible();
  const playTo = async (/** @type {string} */ words) => {
    await camera.until(`"${words}"`, () => says(words));
    await camera.until("a cluster at rest", () => isSettled(page));
    camera.hold(CAPTION_MS);
  };

  // A reader who has switched off animations sees only the first frame, so it has the vote requests halfway.
  await camera.until("the election", () => says("asks for votes"));
  await camera.roll(300);
  camera.startHere();
  camera.hold(500);

  await playTo("every write goes through it");
  await camera.click(button(page, "Write x=2"));
  await playTo("Does x=2 survive");

  await filmCards(page, camera);
  // A crash before the next heartbeat would lead to a split vote, which makes the film longer.
  await camera.roll(900);

  await camera.click(button(page, "Crash the leader"));
  await playTo("still has x=2");

  save(name, await encode(camera.frames));
}

/**
 * Returns true if no message is in flight and all followers know the commit index. Only such a frame can be held:
 * a message would hang in the air, and a card can be a few frames behind the picture.
 * @param {Page} page
 */
async function isSettled(page) {
  const now = await state(page);
  const followers = now.servers.filter(({ role }) => role === "follower");
  return now.inFlight === 0 && followers.every(({ commit }) => commit === leader(now).commit);
}

/**
 * Films the card of the written entry, the message that copied it, and the way back.
 * @param {Page} page
 * @param {Camera} camera
 */
async function filmCards(page, camera) {
  const showCard = async (/** @type {string} */ words) => {
    await camera.until(`"${words}"`, () => page.locator(".card-place").getByText(words).isVisible());
    // The card may have arrived after the last frame.
    await camera.roll(50);
  };

  await camera.click(page.locator(".cell", { hasText: "x=2" }).first());
  await showCard("Entry 3 is committed:");
  camera.hold(CARD_MS);

  await camera.click(button(page, /^Show the message: Entry 3 is copied/));
  await showCard("Is term at least currentTerm?");
  camera.hold(CARD_MS);

  await camera.click(button(page, /^Back to/));
  await showCard("Entry 3 is committed:");
  await camera.click(button(page.locator(".inspect-card"), "Close"));
}
