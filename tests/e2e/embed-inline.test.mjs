// Inline embeds, the links that move them and the theme that they follow, mostly in the example notes.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { staysTheSame } from "./lib/frames.mjs";
import { arrivesAt, EXAMPLE_NOTES, embedOf, readPartition } from "./lib/inline.mjs";
import { component, notes } from "./lib/notes.mjs";
import { button, raftlab } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { serveSite } from "./lib/server.mjs";
import { chooseForm, embedCode, stopLink } from "./lib/share.mjs";

const openPage = pages({ before, after });

const COLUMN = { width: 700, height: 800 };

const link = (page, name) => page.getByRole("link", { name });
const currentLinks = (page, id) => page.locator(`a[href="#${id}"][aria-current]`).allInnerTexts();
const marks = (page, id, ...names) =>
  poll(
    `the current links are "${names}"`,
    () => currentLinks(page, id),
    (found) => String(found) === String(names),
  );
const hasTheme = (page, id, theme) =>
  embedOf(page, id).locator(`html[data-boot=ready][data-theme=${theme}]`).waitFor({ state: "attached" });
const textPositions = (page) => page.locator("main > *").evaluateAll((all) => all.map((part) => part.offsetTop));
const navigation = (page) => page.evaluate(() => ({ url: location.href, entries: history.length, scrollY }));

/** Calls a method of a component. */
const call = (page, id, method, ...values) =>
  page.locator(`#${id}:defined`).evaluate((embed, [method, values]) => embed[method](...values), [method, values]);

/** Opens notes on another site. */
async function openNotes(t, body, options = {}) {
  const site = await serveSite({ "/": notes(body) });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null, viewport: COLUMN, reducedMotion: "reduce", ...options });
}

test("the example's links lead forward and back, by mouse and keyboard, and nothing else moves", async (t) => {
  const page = await openPage(t, {
    ...EXAMPLE_NOTES,
    viewport: COLUMN,
    allow: /has no stop 9|can escape its sandboxing/,
  });
  const embed = embedOf(page, "election");
  const before = [await textPositions(page), await navigation(page)];
  assert.deepEqual(await currentLinks(page, "election"), ["asks for votes"]);
  assert.equal(await embed.locator(".story-question, .introduction").count(), 0);

  await link(page, "becomes the leader").click();
  assert.equal((await call(page, "election", "state")).playing, true, "the way is animated");
  await arrivesAt(page, "election", "Three of five votes");
  await marks(page, "election", "becomes the leader");

  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Enter");
  await arrivesAt(page, "election", "All five servers");
  await marks(page, "election", "starts as a follower");
  assert.equal(await page.locator(":focus").innerText(), "starts as a follower");
  assert.equal(await call(page, "election", "back"), false, "there is no introduction");

  await button(embed, "Next stop").click();
  await marks(page, "election", "asks for votes");
  await arrivesAt(page, "election", "expires first");

  // A link to a stop that does not exist tells its author, and leaves the embed alone.
  await link(page, "becomes the leader").evaluate((anchor) => anchor.setAttribute("data-stop", "9"));
  const [warning] = await Promise.all([page.waitForEvent("console"), link(page, "becomes the leader").click()]);
  assert.match(warning.text(), /"becomes the leader" .* #election: .* no stop 9; write a number up to 4/);
  assert.equal(await embed.locator("#story-count").innerText(), "2 of 4");
  assert.deepEqual([await textPositions(page), await navigation(page)], before);
  await axe(page, { iframes: false });
  await axe(page.frames()[1]);
});

test("a click and a switch to dark before the embed has loaded take effect, and the text stays", async (t) => {
  let release;
  const released = new Promise((done) => {
    release = done;
  });
  const prepare = (page) => page.route(/\?embed=1/, (route) => released.then(() => route.continue()));
  const looks = { viewport: { width: 390, height: 664 }, reducedMotion: "reduce" };
  const page = await openPage(t, {
    ...EXAMPLE_NOTES,
    ...looks,
    prepare,
    waitUntil: "commit",
    wait: "#election iframe",
  });
  const before = await textPositions(page);
  const { entries, url } = await navigation(page);

  await page.waitForFunction(() => performance.getEntries().some(({ name }) => name.endsWith("/links.js")));
  await page.getByRole("radio", { name: "Dark" }).check();
  await link(page, "the larger side can commit").evaluate((anchor) => anchor.scrollIntoView(false));
  await link(page, "the larger side can commit").click();
  release();
  await arrivesAt(page, "partition", "Only the majority commits");
  await marks(page, "partition", "the larger side can commit");
  await hasTheme(page, "partition", "dark");
  await hasTheme(page, "election", "dark");

  const { y, height } = await page.locator("#partition").boundingBox();
  assert.ok(y >= 0 && y + height <= 665, "the link has scrolled to its embed");
  assert.ok(height <= 400);
  assert.deepEqual(await textPositions(page), before);
  assert.deepEqual(await page.evaluate(() => [history.length, location.href]), [entries, url]);
});

test("a switch to dark keeps the stop, and a link leads back from an experiment", async (t) => {
  const page = await openPage(t, { ...EXAMPLE_NOTES, viewport: COLUMN, reducedMotion: "reduce" });
  await readPartition(page);
  const atStop = await call(page, "partition", "state");

  await page.getByRole("radio", { name: "Dark" }).check();
  await hasTheme(page, "partition", "dark");
  assert.deepEqual(await call(page, "partition", "state"), atStop);
  // With both, the page shows through the iframe.
  const style = (element, name) => getComputedStyle(element)[name];
  assert.equal(await page.locator("#partition iframe").evaluate(style, "colorScheme"), "dark");
  assert.equal(await embedOf(page, "partition").locator("body").evaluate(style, "backgroundColor"), "rgba(0, 0, 0, 0)");

  await call(page, "partition", "step", 20);
  await marks(page, "partition");
  await readPartition(page);
  assert.deepEqual(await call(page, "partition", "state"), atStop);
});

test("the snippet of Share opens at the stop in view, follows a dark page, and its link works", async (t) => {
  const author = await openPage(t, { hash: "#demo=minority-leader-and-heal&stop=3" });
  await chooseForm(author, "Component");
  await author.getByRole("checkbox", { name: "Inline in my text" }).check();
  assert.equal(await author.getByRole("dialog").getByText("Only the majority commits").first().isVisible(), false);
  const example = await stopLink(author, 4);
  const code = await embedCode(author, "Component");
  const [, id] = / theme="page" inline="1" id="(raft-[\w-]+)" stop="3" height="440" /.exec(code) ?? assert.fail(code);

  const page = await openNotes(t, `<div style="background: oklch(0.2 0.02 260)"><div>${code}</div>${example}</div>`);
  await arrivesAt(page, id, "There are two leaders");
  assert.match(await page.locator("iframe").getAttribute("src"), /&theme=dark&/);
  await link(page, "Only the majority commits").click();
  await arrivesAt(page, id, "Only the majority commits");
});

test("a code block takes only an unused id with the prefix, and Markdown's link moves it", async (t) => {
  const block = (id) => `<pre class="raft"># embed: inline=1 caption=1 id=${id}
raft 1
at 1s stop One.
at 2s stop Two.</pre>`;
  const script = `<script src="${openPage.server.url("embed/v1.js")}" data-code-blocks></script>`;
  const refused = `<div hidden>${block("raft-a")}${block("config")}</div>`;
  const body = `${script}<a href="#raft-a" title="stop 2">second</a>${block("raft-a")}${refused}`;
  const page = await openNotes(t, body, { allow: /id=(raft-a|config)" is ignored/ });
  const height = async () => (await page.locator("#raft-a").boundingBox()).height;
  const reserved = await height();

  await arrivesAt(page, "raft-a", "One.");
  await link(page, "second").click();
  await embedOf(page, "raft-a").locator("#story-says").getByText("Two.").click();
  assert.equal(await staysTheSame(page, height), reserved);
  assert.deepEqual(await page.locator("raft-playground").evaluateAll((all) => all.map(({ id }) => id)), [
    "raft-a",
    "",
    "",
  ]);
});

test("with any controls, stop 2 of Figure 8 comes before the crash that it announces", async (t) => {
  const embed = (id, option) => component(openPage.server, `id="${id}" scenario="figure-8" stop="2" ${option}`);
  const page = await openNotes(t, embed("viewer", "") + embed("player", 'controls="play"'));

  const inViewer = await call(page, "viewer", "state");
  assert.equal(inViewer.servers[4].role, "leader");
  assert.deepEqual(await call(page, "player", "state"), inViewer);
  assert.equal(JSON.parse(raftlab("run", "#demo=figure-8&stop=2", "--state")).digest, inViewer.digest);
  await embedOf(page, "player").getByText("will crash before anyone receives").first().waitFor();
  assert.equal(await embedOf(page, "player").locator(".picture").getByText("crashed").count(), 1, "only S1");

  await call(page, "player", "step");
  const { t: time, servers } = await call(page, "player", "state");
  assert.deepEqual([time, servers[4].role], [inViewer.t, "down"]);
});

test("without controls, an inline embed is the bare picture, and a link shows stop 1 at once", async (t) => {
  const attributes = 'id="bare" scenario="minority-leader-and-heal" inline="1" controls="0" stop="4"';
  const page = await openNotes(
    t,
    `<a href="#bare" data-stop="1">the wall</a>${component(openPage.server, attributes)}`,
    {
      reducedMotion: "no-preference",
    },
  );
  await arrivesAt(page, "bare", "Only the majority commits");
  assert.equal(await embedOf(page, "bare").locator(".inline-controls, .bar").count(), 0);
  assert.equal((await page.locator("#bare").boundingBox()).height, 380);

  await link(page, "the wall").click();
  const { digest, playing } = await call(page, "bare", "state");
  const first = JSON.parse(raftlab("run", "#demo=minority-leader-and-heal&stop=1", "--state"));
  assert.deepEqual([digest, playing], [first.digest, false]);
});

test("an embed outside the viewer opens at the moment of its stop", async (t) => {
  const options = ["", 'caption="0"', 'controls="0"', 'select="S2"'];
  const embed = (option, n) => component(openPage.server, `id="e${n}" scenario="split-vote" stop="3" ${option}`);
  const page = await openNotes(t, options.map(embed).join(""));

  const inViewer = await call(page, "e0", "state");
  assert.equal(inViewer.t, 140_000);
  for (const id of ["e1", "e2", "e3"]) {
    assert.deepEqual(await call(page, id, "state"), inViewer, id);
    assert.equal(await embedOf(page, id).locator(".viewer").count(), 0);
  }
});

test("`load` refuses an unknown stop only in the viewer", async (t) => {
  const embeds = ['id="viewer"', 'id="bare" caption="0"'].map((options) => component(openPage.server, options));
  const page = await openNotes(t, embeds.join(""));
  const load = (id) => call(page, id, "load", "#demo=split-vote&stop=99");

  await assert.rejects(load("viewer"), /no such stop/);
  assert.equal((await load("bare")).t, 0);
  await embedOf(page, "bare").getByRole("status").getByText("stop=99").waitFor();
});

test("an embed opens if the script for themes fails, and before the script for links arrives", async (t) => {
  let release;
  const released = new Promise((done) => {
    release = done;
  });
  const prepare = async (page) => {
    await page.route("**/embed/theme.js", (route) => route.abort());
    await page.route("**/embed/links.js", (route) => released.then(() => route.continue()));
  };
  const embed = component(openPage.server, 'id="election" scenario="first-election" inline="1"');
  const body = `<a href="#election" data-stop="1">first</a>${embed}`;
  const page = await openNotes(t, body, { prepare, waitUntil: "domcontentloaded", allow: /embed\/theme\.js/ });

  await arrivesAt(page, "election", "All five servers");
  release();
  await marks(page, "election", "first");
});

/** Commands, each with the answer on which published pages rely. A state is given by its time and its digest. */
const RELEASED_ANSWERS = [
  [["state"], "0 6bbd73123da8e197"],
  [["back"], false],
  [["next"], true],
  [["state"], "270880 46e69b0a0b9eb692"],
  [["next"], true],
  [["next"], true],
  [["state"], "390880 d93ba0b293001d1f"],
  [["next"], true],
  [["state"], "576913 5e10c0485c688f13"],
  [["back"], true],
  [["pause"], "390880 d93ba0b293001d1f"],
  [["step", 3], 3],
  [["seek", 500000], "500000 fa5b185d676f003c"],
];

test("a released snippet keeps its size and theme, and answers the same commands with the same values", async (t) => {
  const snippet = component(openPage.server, 'id="old" theme="light" same-origin="1" scenario="leader-crash"');
  const page = await openNotes(t, `<div style="background: black">${snippet}</div>`);
  await hasTheme(page, "old", "light");
  await button(embedOf(page, "old"), "Play all").waitFor();
  assert.equal((await page.locator("#old").boundingBox()).height, 502);

  const fields = Object.keys(await call(page, "old", "state"));
  assert.deepEqual(fields, ["t", "playing", "digest", "servers", "inFlight", "violations", "warning"]);
  for (const [command, expected] of RELEASED_ANSWERS) {
    const answer = await call(page, "old", ...command);
    assert.equal(answer.digest ? `${answer.t} ${answer.digest}` : answer, expected, String(command));
  }
});

/** Opens the notes with the snippets of 0.1.10 on another site. */
async function openReleasedNotes(t) {
  const text = readFileSync(new URL("../embeds/v1/inline-notes.html", import.meta.url), "utf8");
  const site = await serveSite({ "/": text.replaceAll("{PLAYGROUND}", openPage.server.url()) });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null, viewport: { width: 700, height: 1000 }, reducedMotion: "reduce" });
}

test("a released inline snippet follows its page's theme, and its links lead to the same moments", async (t) => {
  const page = await openReleasedNotes(t);
  const id = "raft-split-3f2";
  const showsMoment = (digest) =>
    poll(
      `the embed shows ${digest}`,
      () => call(page, id, "state"),
      (state) => state.digest === digest,
    );
  await hasTheme(page, id, "dark");
  await showsMoment("562e58d7788b4935");
  assert.equal((await page.locator(`#${id}`).boundingBox()).height, 400);

  await link(page, "A link in HTML").click();
  await showsMoment("957b9d10feff6442");
  await marks(page, id, "A link in HTML");

  await link(page, "A link in Markdown").click();
  await showsMoment("317be3939b4867ce");
  assert.deepEqual(await call(page, id, "goToStop", "end"), { stop: "end", stops: 6 });
});

test("a released inline iframe answers `go-to-stop` and `theme`, and reports its stop", async (t) => {
  const page = await openReleasedNotes(t);
  const frame = page.getByTitle("An inline iframe");
  const send = (message) =>
    frame.evaluate(
      (iframe, message) => iframe.contentWindow.postMessage({ raftPlayground: 1, channel: "a", ...message }, "*"),
      message,
    );
  const hear = async (wanted) => {
    const find = (wanted) => window.heard.find((one) => Object.entries(wanted).every(([key, is]) => one[key] === is));
    return (await page.waitForFunction(find, { raftPlayground: 1, channel: "a", ...wanted })).jsonValue();
  };
  await hear({ type: "current-stop", stop: 3, stops: 6 });

  await send({ type: "go-to-stop", stop: 4, id: 1 });
  assert.deepEqual((await hear({ type: "reply", id: 1, ok: true })).value, { stop: 4, stops: 6 });
  await hear({ type: "current-stop", stop: 4, stops: 6 });

  await send({ type: "theme", value: "dark", id: 2 });
  await hear({ type: "reply", id: 2, ok: true });
  await frame.contentFrame().locator("html[data-theme=dark]").waitFor({ state: "attached" });
});
