// A click on a server, an entry, a client or a message opens its card in every activity, which decides what it reveals.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { actionsOf, cardOf } from "./lib/cards.mjs";
import { atRest } from "./lib/picture.mjs";
import { button, command, state } from "./lib/play.mjs";
import { hiddenParts, says } from "./lib/viewer.mjs";

const openPage = pages({ before, after });

const EMBED = { query: "?embed=1&poster=0", viewport: { width: 640, height: 520 } };
const PHONE = { viewport: { width: 390, height: 844 } };
const EXPLANATIONS = ".inspect-reason, .card-history li, .card-questions, .check";

/** At 115 ms, the copies of x=1 are on their way. */
const WRITE = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1 to S1\n";
const linkTo = (lines, place) => `#text=${encodeURIComponent(WRITE + lines)}&${place}`;
const STORY = linkTo("at 115ms stop S1 copies entry 2.", "stop=1");
const RUN = linkTo("", "at=115ms");

const card = (page) => page.locator(".card-place");
const layoutOf = (page) => page.locator(".app").getAttribute("data-layout");

async function openAtRest(t, options) {
  const page = await openPage(t, { reducedMotion: "reduce", ...options });
  await atRest(page);
  return page;
}

async function close(page) {
  await button(card(page), "Close").click();
  await card(page).waitFor({ state: "detached" });
  await atRest(page);
}

/** Opens the cards of a server, an entry and a client, and calls `check` with each. */
async function visitCards(page, { hasMenu = false }, check) {
  for (const [target, name] of [
    ["#server-1 .pick", /^S1$/],
    [".cell", /^Entry \d$/],
    [".client", /^C\d$/],
  ]) {
    await page.locator(target).first().click({ force: true });
    if (hasMenu && name.test("S1")) await button(actionsOf(page, "S1"), "Inspect").click();
    await cardOf(page, name).waitFor();
    await check(cardOf(page, name));
    await close(page);
  }
}

const clickMessage = (page) => page.locator(".flight").first().click();

async function deliverFromPile(page) {
  await page.locator("#pile-1-2").click();
  await button(page, "Fields").click();
  await button(page, /^Deliver$/).click();
}

async function writeOnHomePage(page) {
  await command(page, "seek", { t: 400_000 });
  await page.keyboard.press("w");
  await command(page, "seek", { t: 405_000 });
  await atRest(page);
}

const PLACES = {
  "the home page": { options: {}, prepare: writeOnHomePage, hasReasons: true },
  "a story": { options: { hash: STORY }, hasReasons: true },
  "a story on a phone": { options: { ...PHONE, hash: STORY }, hasReasons: true, hasMenu: true },
  "an embed": { options: { ...EMBED, hash: RUN }, hasReasons: true, hasMenu: true },
  "a read-only embed": { options: { ...EMBED, query: "?embed=1&readonly=1", hash: STORY }, hasReasons: true },
  "a chapter": { options: { hash: "#lesson=who-may-lead&stop=9" } },
  "a level": { options: { hash: "#level=figure-8&moves=t1s12w11" }, openMessage: deliverFromPile },
};

for (const [name, place] of Object.entries(PLACES)) {
  test(`${name} has the cards of a server, an entry, a client and a message`, async (t) => {
    const { options, prepare, hasReasons, openMessage = clickMessage } = place;
    const page = await openAtRest(t, options);
    await prepare?.(page);
    const layout = await layoutOf(page);
    const moment = await state(page);

    await visitCards(page, place, async (opened) => {
      await opened
        .locator(hasReasons ? ".inspect-reason" : "dd")
        .first()
        .waitFor();
      if (!hasReasons) assert.equal(await opened.locator(`${EXPLANATIONS}, .server-actions`).count(), 0);
    });
    assert.deepEqual(await state(page), moment);

    await openMessage(page);
    await card(page).locator(".message-card dd").first().waitFor({ state: "attached" });
    assert.equal(await layoutOf(page), layout);
    await axe(page);
    await close(page);
  });
}

test("two clicks crash a server, with or without a column for cards", async (t) => {
  for (const options of [{}, PHONE, { hash: STORY }, { ...EMBED, hash: STORY }]) {
    const page = await openAtRest(t, options);
    await command(page, "pause");
    await page.locator("#server-2").click();
    await button(actionsOf(page, "S2"), /^Crash/).click();
    assert.equal((await state(page)).servers[1].role, "down");
  }
});

test("during a question, each card says that its reason follows the answer", async (t) => {
  const page = await openAtRest(t, { hash: linkTo('at 115ms ask "Is entry 2 committed?" Yes (No)', "stop=1") });
  const revealsNothing = async (opened) => {
    await opened.getByText("The reason appears after you answer").waitFor();
    assert.equal(await page.locator(EXPLANATIONS).count(), 0);
  };
  await visitCards(page, {}, revealsNothing);
  await clickMessage(page);
  await revealsNothing(card(page));

  await page.locator(".cell").first().click();
  assert.ok((await cardOf(page, "Entry 1").boundingBox()).height < 150);
  await button(page, /^No$/).click();
  await card(page).locator(".inspect-reason").waitFor();
});

test("an exam has only the fields of a message, also in a chapter", async (t) => {
  for (const [query, hash] of [
    [`${EMBED.query}&exam=1&view=rows`, RUN],
    ["?embed=1&exam=1", PLACES["a chapter"].options.hash],
  ]) {
    const page = await openAtRest(t, { ...EMBED, query, hash });
    for (const target of [".cell", ".client", "#server-1 .pick"]) {
      await page.locator(target).first().click({ force: true });
      assert.equal(await card(page).or(button(page, "Inspect")).count(), 0, target);
    }
    await page.keyboard.press("Escape");
    await clickMessage(page);
    await card(page).locator("dd").first().waitFor();
    assert.equal(await card(page).locator(`${EXPLANATIONS}, .card-extra:visible, .primary`).count(), 0);
  }
});

test("an envelope goes to its message, and one click returns", async (t) => {
  const page = await openAtRest(t, { hash: linkTo("", "at=900ms&in=tools") });
  const present = await state(page);
  await page.locator(".cell", { hasText: "x=1" }).first().click();
  await button(page, /^Show the message: Entry 2 is copied/).click();
  await page.locator(".flight.selected").waitFor();
  assert.equal((await state(page)).t, 120_000);

  await button(page, "Follow the reply").click();
  await button(card(page), "Back to 900.0 ms").click();
  await cardOf(page, "Entry 2").waitFor();
  assert.deepEqual(await state(page), present);
});

test("a client's locks are folded until the run uses them", async (t) => {
  const page = await openAtRest(t, { hash: `${RUN}&in=tools` });
  await page.locator("#client-1").click();
  await button(page, "Pause client").waitFor();
  assert.doesNotMatch(await card(page).innerText(), /lock|fencing/);
  await button(card(page), "More …").click();
  await button(page, "Take the lock").click();

  await close(page);
  await page.locator("#client-1").click();
  await button(page, "Write with its fencing token").waitFor();
});

test("in an embed, a stop that follows a message shows its caption and its card together", async (t) => {
  const stops =
    "at 120ms\n  stop Look at check 3.\n  point messages followed append from S1 to S2\nat 200ms stop Saved.";
  for (const width of [640, 360]) {
    const viewport = { width, height: 560 };
    const page = await openAtRest(t, { ...EMBED, viewport, hash: linkTo(stops, "stop=1") });
    await card(page).locator(".check.decides").waitFor();
    await page.locator("#story-says").getByText("Look at check 3.").click();
    assert.deepEqual(await hiddenParts(page), []);

    await close(page);
    await button(page, "Show the checks").click();
    await page.locator(".message-card:focus").waitFor();
    await button(page, /^Next/).click();
    await says(page, "Saved.");
    await card(page).waitFor({ state: "detached" });
  }
});
