// Embeds in other people's sites. Each small page here has the one habit of a site that matters to an embed.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { frames } from "./lib/frames.mjs";
import { arrivesAt, embedOf } from "./lib/inline.mjs";
import { component, notes } from "./lib/notes.mjs";
import { poll } from "./lib/poll.mjs";
import { serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after });

const STORY = "raft 1\nat 1s stop One.\nat 2s stop Two.\n";
const FAR = '<div style="height: 2000px"></div>';
const HEADER = '<header style="position: fixed; inset: 0 0 auto; height: 100px; background: gray"></header>';

const story = (attributes) => component(openPage.server, `inline="1" ${attributes}`, STORY);
const codeBlocks = () => `<script src="${openPage.server.url("embed/v1.js?code-blocks")}"></script>`;
const link = (page, name) => page.getByRole("link", { name, exact: true });
const isCurrent = (page, name) => link(page, name).and(page.locator("[aria-current=step]")).waitFor();
const topOf = async (page, id) => Math.round((await page.locator(`#${id}`).boundingBox()).y);

/** Opens notes on another site. */
async function openNotes(t, body, options = {}) {
  const site = await serveSite({ "/": notes(body) });
  t.after(site.close);
  const looks = { viewport: { width: 700, height: 800 }, reducedMotion: "reduce" };
  return openPage(t, { url: site.url(), wait: null, ...looks, ...options });
}

describe("links to stops", () => {
  test("a link works and is marked while a tooltip has its title", async (t) => {
    const links = `<a href="#a" title="stop 1">first</a> <a href="#a" title="stop 2">second</a>
      <a href="#a" aria-describedby="tip">early</a><div id="tip" role="tooltip">stop 1</div>`;
    const page = await openNotes(t, links + story('id="a"'));
    await isCurrent(page, "first");

    await page.locator("a[title]").evaluateAll((all) => all.map((anchor) => anchor.removeAttribute("title")));
    await link(page, "second").click();
    await arrivesAt(page, "a", "Two.");
    await isCurrent(page, "second");
    assert.equal(await link(page, "first").getAttribute("aria-current"), null);

    // This link had lost its title before the script arrived.
    await link(page, "early").click();
    await arrivesAt(page, "a", "One.");
  });

  test("a link inside an SVG does not keep the others from being marked", async (t) => {
    const drawing = '<svg><a href="#a" data-stop="2"><text y="20">drawn</text></a></svg>';
    const page = await openNotes(t, `${drawing}<a href="#a" data-stop="1">first</a>${story('id="a"')}`);
    await isCurrent(page, "first");
  });

  test("a router that gets each click first adds no history entry, even on its next page", async (t) => {
    const router = `<script>
      addEventListener("click", ({ target }) => target.target || history.pushState({}, "", target.href), true);
    </script>`;
    const page = await openNotes(t, router + story('id="a"'));
    await arrivesAt(page, "a", "One.");
    const history = () => page.evaluate(() => [history.length, location.href]);
    const before = await history();

    const links = '<a href="#a" data-stop="1">first</a> <a href="#a" data-stop="2">second</a>';
    await page.locator("body").evaluate((body, links) => body.insertAdjacentHTML("beforeend", links), links);
    await isCurrent(page, "first");
    await link(page, "second").click();
    await arrivesAt(page, "a", "Two.");
    assert.deepEqual(await history(), before);
  });

  test("a link brings its embed out from under the site's header", async (t) => {
    const links = '<a href="#a" data-stop="2">near</a><p style="margin-top: 2000px"><a href="#a" data-stop="1">far</a>';
    const page = await openNotes(t, `${HEADER}${FAR}${story('id="a" height="300"')}${links}${FAR}`);
    const scrollsTo = async (name, top) => {
      await link(page, name).click();
      await poll(
        `the embed is at ${top} px`,
        () => topOf(page, "a"),
        (found) => found === top,
      );
    };
    await page.locator("#a").scrollIntoViewIfNeeded();
    await isCurrent(page, "far");

    await page.addStyleTag({ content: "raft-playground { scroll-margin-top: 150px }" });
    await scrollsTo("far", 150);
    await page.locator("style").evaluate((style) => style.remove());
    await scrollsTo("far", 120);

    // The whole embed is in the window, but the header covers a third of it.
    await page.evaluate(() => scrollBy(0, 120));
    await scrollsTo("near", 120);
  });

  test("a link to a sticky embed does not scroll", async (t) => {
    const sticky = story('id="a" style="position: sticky; top: 100px"');
    const page = await openNotes(t, `${HEADER}<div>${sticky}${FAR}<a href="#a" data-stop="2">far</a>${FAR}</div>`);
    await arrivesAt(page, "a", "One.");
    await link(page, "far").evaluate((anchor) => anchor.scrollIntoView(false));
    const before = await page.evaluate(() => scrollY);

    await link(page, "far").click();
    await arrivesAt(page, "a", "Two.");
    assert.deepEqual([await page.evaluate(() => scrollY), await topOf(page, "a")], [before, 100]);
  });
});

describe("warnings", () => {
  /** Opens notes whose timers run only when the test says so. `warnings()` runs them, and returns all warnings. */
  async function openWatched(t, body) {
    const found = [];
    const prepare = async (page) => {
      page.on("console", (message) => message.type() === "warning" && found.push(message.text()));
      await page.addInitScript(() => {
        if (window !== top) return;
        window.timers = [];
        window.setTimeout = (run) => window.timers.push(run);
      });
    };
    const page = await openNotes(t, body, { prepare, allow: /raft-playground: the (link|id)/ });
    const warnings = async () => {
      await frames(page, 3);
      await page.evaluate(() => window.timers.splice(0).map((run) => run()));
      return found;
    };
    await page.waitForFunction(() => performance.getEntries().some(({ name }) => name.endsWith("/links.js")));
    await page.waitForFunction(() => window.timers.length > 0);
    return { page, warnings };
  }

  const add = (page, html) =>
    page.locator("body").evaluate((body, html) => body.insertAdjacentHTML("beforeend", html), html);

  test("a link without its embed and an id that is used twice warn once, and nothing else does", async (t) => {
    const { page, warnings } = await openWatched(
      t,
      `${FAR}${component(openPage.server, 'id="twice"').repeat(2)}
      <a href="#old" data-stop="2">in HTML</a> <a href="#old" title="stop end">in Markdown</a>
      <a href="#late" data-stop="1">late</a> <a href="#raft-block" data-stop="1">block</a>
      <a href="#old" title="Stop reading">ordinary</a> <a href="other.html#old" data-stop="1">elsewhere</a>
      <pre># embed: id=raft-block\nraft 1</pre>`,
    );
    await add(page, '<raft-playground id="late"></raft-playground>');
    const expected = [
      'raft-playground: the id "twice" is used more than once. Give each embed an id of its own.',
      'raft-playground: the link "in HTML" to stop "2" of #old: no embed on this page has this id. Add id="old" to its embed.',
      'raft-playground: the link "in Markdown" to stop "end" of #old: no embed on this page has this id. Add id="old" to its embed.',
    ];
    assert.deepEqual(await warnings(), expected);

    await add(page, '<a href="#gone" data-stop="3">later</a>');
    const later =
      'raft-playground: the link "later" to stop "3" of #gone: no embed on this page has this id. Add id="gone" to its embed.';
    assert.deepEqual(await warnings(), [...expected, later]);
  });

  test("a link warns if no embed has an id", async (t) => {
    const { warnings } = await openWatched(t, `<a href="#a" data-stop="2">second</a>${component(openPage.server, "")}`);
    assert.match(String(await warnings()), /the link "second" to stop "2" of #a: no embed/);
  });
});

describe("commands while an embed loads", () => {
  test("they go to the new run, in their order, if an attribute changes", async (t) => {
    const page = await openNotes(t, FAR + component(openPage.server, 'id="a" scenario="first-election"'));
    const answers = await page.locator("#a:defined").evaluate(async (embed) => {
      const unsent = embed.goToStop(2);
      embed.setAttribute("scenario", "split-vote");
      await unsent;

      // This command has been sent to an iframe that cannot answer it any more.
      const sent = embed.goToStop(3);
      embed.setAttribute("scenario", "minority-leader-and-heal");
      const order = [];
      await Promise.all([sent, embed.goToStop(4)].map(async (answer) => order.push(await answer)));
      return order;
    });
    assert.deepEqual(answers, [
      { stop: 3, stops: 6 },
      { stop: 4, stops: 6 },
    ]);
    await arrivesAt(page, "a", "Only the majority commits");
  });

  test("they fail if the embed is removed", async (t) => {
    const page = await openNotes(t, FAR + story('id="a"'));
    const answer = page.locator("#a:defined").evaluate((embed) => {
      const state = embed.state();
      embed.remove();
      return state;
    });
    await assert.rejects(answer, /embed removed/);
  });
});

test("an embed suits a slide's own background, and follows the text over a gradient or a picture", async (t) => {
  const picture = "url(data:image/svg+xml,%3Csvg%20xmlns=%22http://www.w3.org/2000/svg%22/%3E)";
  const cases = [
    ["dark", 'class="has-dark-background"'],
    ["light", 'class="has-light-background" style="background: black"'],
    ["dark", 'data-background-image="night.png" style="color: white"'],
    ["dark", 'style="background: linear-gradient(black, navy); color: white"'],
    ["dark", `style="background: white ${picture}; color: white"`],
    ["light", 'style="background: black linear-gradient(white, silver)"'],
    // The deck has the class of its current slide, which says nothing about this one.
    ["light", ""],
  ];
  const deck = `<div class="reveal has-dark-background" style="background: white">
    <section>${story('id="a"')}</section></div>`;
  const page = await openNotes(t, deck);

  for (const [theme, attributes] of cases) {
    // Each case starts from the other theme.
    const other = theme === "dark" ? "light" : "dark";
    for (const [wanted, given] of [
      [other, `style="background: ${other === "dark" ? "black" : "white"}"`],
      [theme, attributes],
    ]) {
      await page.locator("section").evaluate(setAttributes, given);
      await embedOf(page, "a").locator(`html[data-theme=${wanted}]`).waitFor({ state: "attached" });
    }
  }
});

/** Replaces the attributes of an element with those in a piece of HTML. */
function setAttributes(element, html) {
  const model = new DOMParser().parseFromString(`<p ${html}>`, "text/html").querySelector("p");
  for (const name of element.getAttributeNames()) element.removeAttribute(name);
  for (const { name, value } of model.attributes) element.setAttribute(name, value);
}

describe("code blocks", () => {
  const textsOf = (page) =>
    page
      .locator("raft-playground")
      .evaluateAll((all) => all.map((one) => decodeURIComponent(one.getAttribute("link"))));

  test("line numbers are no part of the scenario, and disappear with their block", async (t) => {
    const table = (code) => `<table class="highlighttable"><tr><td class="linenos"><div><pre>1\n2</pre></div></td>
      <td class="code"><div><pre><code>${code}</code></pre></div></td></tr></table>`;
    const number = (n) => `<a id="line-${n}"></a><a href="#line-${n}"><span class="linenos"> ${n}</span></a>`;
    const page = await openNotes(
      t,
      `${codeBlocks()}${FAR}<div class="language-text highlight">${table("raft 1\nseed 1\n")}</div>
      <div class="highlight-raft"><div class="highlight">${table("raft 1\nseed 2\n")}</div></div>
      <div class="highlight"><pre><code>${number(1)}raft 1\n${number(2)}seed 3\n</code></pre></div>
      <div class="highlight">${table("print(1)\nprint(2)\n")}</div>`,
    );
    await page.locator("raft-playground").first().waitFor();
    assert.deepEqual(
      await textsOf(page),
      [1, 2, 3].map((seed) => `#text=raft 1\nseed ${seed}\n`),
    );
    assert.deepEqual(await page.locator("pre:visible").allTextContents(), ["1\n2", "print(1)\nprint(2)\n"]);
  });

  test("a page of VitePress stays as it is until Vue has taken it over", async (t) => {
    const app = `<div id="app">${FAR}<div class="language-raft"><pre><code>${STORY}</code></pre></div></div>`;
    const page = await openNotes(t, `<script>window.__VP_HASH_MAP__ = {}</script>${app}${codeBlocks()}`);
    await page.waitForFunction(() => globalThis[Symbol.for("raft-playground code blocks")]);
    await frames(page, 10);
    assert.deepEqual(await textsOf(page), []);

    await page.locator("#app").evaluate((app) => Object.assign(app, { __vue_app__: {} }));
    await page.locator("raft-playground").waitFor();
    assert.deepEqual(await textsOf(page), [`#text=${STORY}`]);
  });
});
