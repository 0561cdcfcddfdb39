// The diagram of the roles and the sequence diagram: in notes, in an exam, in the viewer, in the sandbox and in Share.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { arrivesAt, EXAMPLE_NOTES, embedOf } from "./lib/inline.mjs";
import { component, notes } from "./lib/notes.mjs";
import { button, openLink } from "./lib/play.mjs";
import { poll } from "./lib/poll.mjs";
import { DRAFT, serveSite } from "./lib/server.mjs";
import { chooseForm, embedCode } from "./lib/share.mjs";

const openPage = pages({ before, after });

const COLUMN = { width: 700, height: 900 };

async function openNotes(t, body, options = {}) {
  const site = await serveSite({ "/": notes(body) });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null, viewport: COLUMN, reducedMotion: "reduce", ...options });
}

const becomes = (what, read, expected) => poll(`${what}: ${expected}`, read, (found) => String(found) === expected);
const says = (embed, words) => embed.locator("#roles-summary", { hasText: words }).waitFor({ state: "attached" });
const litWords = (embed) => embed.locator(".transition.lit text").allTextContents();
const labels = async (embed) => (await embed.locator(".sequence .label").allTextContents()).filter(Boolean);

/** Returns the title of the box in which each token is drawn. */
const boxesOfTokens = (embed) =>
  embed.locator("#roles").evaluate((svg) =>
    [...svg.querySelectorAll("[data-fact] .face")].map((token) => {
      const { x, y } = token.getBoundingClientRect();
      const holdsToken = (box) => {
        const { left, right, top, bottom } = box.getBoundingClientRect();
        return left <= x && x <= right && top <= y && y <= bottom;
      };
      return [...svg.querySelectorAll("g.role")].find(holdsToken)?.textContent;
    }),
  );

test("the example's links move the roles forward and back, and a token opens its card", async (t) => {
  const page = await openPage(t, { ...EXAMPLE_NOTES, viewport: COLUMN });
  const embed = embedOf(page, "roles");
  const follow = (name) => page.getByRole("link", { name }).click();

  await follow("two leaders of different terms");
  await says(embed, "Leader: S1 (term 2) and S3 (term 3).");
  await becomes("the boxes", () => boxesOfTokens(embed), "Leader,Follower,Leader,Follower");

  await follow("sees the higher term");
  await says(embed, "from Leader to Follower: S1 sees a higher term.");
  await becomes("the boxes", () => boxesOfTokens(embed), "Follower,Follower,Leader,Follower");
  assert.deepEqual(await litWords(embed), ["S1 sees a higher term"]);

  await follow("becomes a candidate");
  await says(embed, "Candidate: S1 (term 1) and S2 (term 1).");
  await becomes("the boxes", () => boxesOfTokens(embed), "Candidate,Candidate,Follower,Follower");
  assert.equal((await page.locator("#roles").boundingBox()).height, 320);
  await axe(await (await page.locator("#roles iframe").elementHandle()).contentFrame());

  await embed.getByRole("button", { name: "S1 term 1" }).press("ArrowDown");
  await page.keyboard.press("Enter");
  await embed.locator(".card-place").getByRole("heading", { name: /S2/ }).waitFor();
});

test("links move a sequence diagram forward and back, which has the author's names", async (t) => {
  const story = `raft 1
servers 3
name S1 Ann
set latency 10ms
at 50ms timeout S1
note Asked.
at 75ms note Elected.`;
  const links = '<a href="#votes" data-stop="1">first</a> <a href="#votes" data-stop="2">second</a>';
  const body = links + component(openPage.server, 'id="votes" view="time" inline="1"', story);
  const page = await openNotes(t, body, { reducedMotion: "no-preference" });
  const embed = embedOf(page, "votes");

  await becomes("the labels", () => labels(embed), "candidate in term 1,RequestVote");
  assert.equal(await embed.locator(".lane-name").first().textContent(), "Ann");

  await page.getByRole("link", { name: "second" }).click();
  await arrivesAt(page, "votes", "Elected.");
  await embed.getByRole("img", { name: /Vote reply \(yes\), from S3 to Ann, arrived/ }).waitFor();
  await embed.locator(".label", { hasText: "✓" }).first().waitFor();
  await says(embed, "Leader: Ann (term 1).");

  await page.getByRole("link", { name: "first" }).click();
  await becomes("the labels", () => labels(embed), "candidate in term 1,RequestVote");
  assert.equal((await page.locator("#votes").boundingBox()).height, 320);
});

test("the viewer opens the three roles as a diagram, and switches any story", async (t) => {
  const page = await openPage(t, { hash: "#demo=three-roles", reducedMotion: "reduce" });
  const shows = page.getByRole("combobox", { name: "View of the story" });
  await becomes("the cover", () => litWords(page), "S1 and S2 time out");
  await button(page, "Start").click();
  await becomes("the boxes", () => boxesOfTokens(page), "Follower,Follower,Follower,Follower");

  await page.evaluate(() => location.assign("#demo=three-roles&stop=7"));
  await says(page, "Leader: S1 (term 2) and S3 (term 3).");
  assert.equal(await page.locator(".other-messages").isVisible(), false);
  await shows.selectOption({ label: "Cluster" });
  await page.locator(".picture .server").first().waitFor();
  await page.locator(".other-messages").waitFor();

  await page.evaluate(() => location.assign("#demo=write-and-commit&stop=3"));
  await page.locator("#log-1 .cell", { hasText: "x=1" }).waitFor();
  await shows.selectOption({ label: "Sequence" });
  await page.locator(".sequence .label", { hasText: "AppendEntries x=1" }).waitFor();
  await axe(page);

  await button(page, "Present").click();
  await button(page, "End the presentation").waitFor();
  await page.locator(".sequence .label", { hasText: "AppendEntries x=1" }).waitFor();
});

test("a sequence diagram with a box has a cover instead of empty lines", async (t) => {
  const page = await openPage(t, { query: "?embed=1&view=time", hash: "#demo=first-election" });
  await page.locator(".sequence .flown").first().waitFor({ state: "attached" });
  await button(page, "Start").waitFor();
});

test("a low embed shows its space-time diagram beside a title or the events", async (t) => {
  for (const view of ["time,title", "time,events"]) {
    const viewport = { width: 700, height: 500 };
    const page = await openPage(t, { query: `?embed=1&view=${view}`, hash: "#demo=first-election&at=400ms", viewport });
    await page.getByRole("img", { name: /^Space-time diagram/ }).waitFor();
  }
});

test("an inline diagram with a title reserves its height before it loads", async (t) => {
  const farBelow = '<div style="height:5000px"></div>';
  const page = await openNotes(t, farBelow + component(openPage.server, 'id="far" view="roles,title" inline="1"', ""));
  await page.locator("#far[style*=height]").waitFor();
  assert.equal((await page.locator("#far").boundingBox()).height, 320);
});

test("in an exam, the roles name no cause", async (t) => {
  const page = await openPage(t, { query: "?embed=1&view=roles&exam=1", hash: "#demo=three-roles&stop=6" });
  await says(page, "from Candidate to Leader: S1.");
  assert.equal(await page.locator(".transition.lit").count(), 1);
  assert.equal(await page.locator("#roles :is(.cause, .footnote)").count(), 0);
});

test("in the sandbox, the roles take the place of the diagram, and nothing else moves", async (t) => {
  const page = await openPage(t, { stored: ["panel", "diagram"], hash: "#demo=three-roles&at=120ms&in=tools" });
  const places = () => Promise.all([".picture", ".scrub", ".side"].map((part) => page.locator(part).boundingBox()));
  const before = await places();

  await button(page, "Show the roles").click();
  await becomes("the boxes", () => boxesOfTokens(page), "Candidate,Candidate,Follower,Follower");
  assert.deepEqual(await places(), before);
  await page.locator("#roles .log-owner").nth(2).click();
  await page.locator(".side").getByRole("heading", { name: /S3/ }).waitFor();

  await button(page, "Show the space-time diagram").click();
  await page.getByRole("img", { name: /^Space-time diagram from/ }).waitFor();
  assert.equal(await page.locator("#roles").count(), 0);
});

test("Share offers both diagrams for a story, with a preview", async (t) => {
  const author = await openPage(t, { hash: "#demo=three-roles&stop=6" });
  await chooseForm(author, "Component");
  await author.getByRole("checkbox", { name: "Inline in my text" }).check();
  const choose = (label) => author.getByRole("combobox", { name: "Shows" }).selectOption({ label });

  assert.match(await embedCode(author, "Component"), / view="roles" /, "the viewer's diagram is proposed");

  await choose("Sequence diagram");
  await author.locator(".embed-preview .diagram-preview").getByText("RequestVote").first().waitFor();
  assert.match(await embedCode(author, "Component"), / view="time" /);

  await choose("Diagram of the roles");
  await author.locator(".embed-preview .diagram-preview").getByText("Candidate").waitFor();
  const page = await openNotes(t, await embedCode(author, "Component"));
  await says(page.frameLocator("iframe"), "Leader: S1 (term 2).");
});

test("a link from Sequence opens Sequence, and so do a reload and Back", async (t) => {
  const choice = (page) => page.getByRole("combobox", { name: "View of the story" });
  const shows = (page, name) => becomes("the view", () => choice(page).locator("option:checked").innerText(), name);
  const linkOf = (page) => page.getByRole("textbox", { name: "Link", exact: true }).inputValue();

  const author = await openPage(t, { hash: "#demo=leader-crash&stop=2", reducedMotion: "reduce" });
  await choice(author).selectOption({ label: "Sequence" });
  await button(author, "Share").click();
  await author.locator(".link-preview .diagram-preview svg").waitFor();
  const links = [await linkOf(author)];
  await button(author, /^This moment/).click();
  links.push(await linkOf(author));
  assert.match(links[1], /&stop=2&diagram=sequence$/);
  for (const url of links) {
    const recipient = await openPage(t, { url });
    await recipient.locator("#sequence[viewBox]").waitFor();
    await shows(recipient, "Sequence");
  }

  await author.reload();
  await shows(author, "Sequence");
  await openLink(author, "#demo=three-roles");
  await shows(author, "Roles");
  await button(author, "Share").click();
  assert.doesNotMatch(await linkOf(author), /diagram=/, "a story's own diagram");
  await author.goBack();
  await shows(author, "Sequence");

  await openLink(author, "#demo=leader-crash&stop=1");
  await shows(author, "Cluster");
});

test("the URL has the diagram of a story that was opened from the home page", async (t) => {
  const page = await openPage(t, { hash: "#home", reducedMotion: "reduce" });
  await openLink(page, "#demo=leader-crash&stop=2");
  await page.getByRole("combobox", { name: "View of the story" }).selectOption({ label: "Sequence" });
  await page.waitForFunction(() => location.hash.includes("diagram=sequence"));
});

test("only an embed with a diagram fetches their code", { skip: DRAFT }, async (t) => {
  const embeds = [
    ["", "#demo=three-roles", ".picture .server", false],
    ["&view=all", "#demo=three-roles", ".picture .server", false],
    ["", "#trial=batch", ".load-charts", false],
    ["&view=roles", "#demo=three-roles", "#roles .server", true],
    ["&view=time", "#demo=three-roles", "#sequence[viewBox]", true],
  ];
  for (const [options, hash, part, expected] of embeds) {
    const urls = [];
    const prepare = (page) => page.on("request", (request) => urls.push(request.url()));
    const page = await openPage(t, { query: `?embed=1${options}`, hash, prepare });
    await page.locator(part).first().waitFor();
    const hasFetched = urls.some((url) => url.endsWith("split_diagrams.wasm"));
    assert.equal(hasFetched, expected, options + hash);
    await page.close();
  }
});
