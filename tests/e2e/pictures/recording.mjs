// The recording at the top of the README.

import { button, state } from "../lib/play.mjs";
import { Camera } from "./camera.mjs";
import { save } from "./capture.mjs";
import { encode } from "./encode.mjs";

/** Films the card of the written entry, and from its history the message that copied it. */
async function filmCards(page, camera) {
  const read = async (target, content) => {
    await camera.click(target);
    await camera.until("a card", () => content.isVisible());
    await camera.roll(400);
    camera.hold(4_000);
  };
  await read(page.locator("#log-5 .cell", { hasText: "x=1" }), page.getByText("Entry 2 is committed:"));
  camera.useAsPoster();
  await read(button(page, /^Show the message: Entry 2 is copied/), page.getByText("Is term at least currentTerm?"));
}

/** Films an election, a write, the leader's crash and the write's cards in the sandbox. */
export async function filmSandbox(page, name) {
  const camera = new Camera(page, await page.context().newCDPSession(page), { x: 700, y: 470 });
  const committed = (index, count) => async () =>
    (await state(page)).servers.filter(({ commit }) => commit >= index).length >= count;
  await camera.until("the first leader's commit", committed(1, 5));
  await camera.click(button(page, "Write x=1"));
  await camera.until("the write on all servers", committed(2, 5));
  camera.hold(1_000);
  await camera.click(button(page, "Crash leader"));
  await camera.until("the next leader's commit", committed(3, 4));
  camera.hold(1_000);
  await filmCards(page, camera);
  save(name, await encode(camera.frames));
}
