// What a newcomer needs in order to read the page, and what would be in the way, in both languages.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import { axe, pages } from "./lib/browser.mjs";
import { cardOf } from "./lib/cards.mjs";
import { frames } from "./lib/frames.mjs";
import { button, command, leader, link, showEvents, skipElection, state } from "./lib/play.mjs";

const openPage = pages({ before, after });

const PHONE = { width: 390, height: 844 };
const PAPER = "https://raft.github.io/raft.pdf";
const THESIS = "https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf";

const LANGUAGES = {
  en: {
    toSandbox: "Experiment from here",
    toLevel: "Try it yourself",
    rules: "Your rules",
    help: "Help",
    moreState: "Replication, timers",
    key: ["stored", "this server knows it is committed"],
    position: (index, term) => `${index} of term ${term}`,
  },
  zh: {
    toSandbox: "从这里开始实验",
    toLevel: "自己试试",
    rules: "你的规则",
    help: "帮助",
    moreState: "复制、计时器、磁盘和会话",
    key: ["已存入", "这台服务器知道它已提交"],
    position: (index, term) => `${index}（任期 ${term}）`,
  },
};

const runWith = (lines) => `#text=${encodeURIComponent(`raft 1\nservers 3\n${lines}`)}`;
const urlsIn = (part) => part.locator("a.reference").evaluateAll((links) => links.map(({ href }) => href));

for (const [language, words] of Object.entries(LANGUAGES)) {
  const query = `?lang=${language}`;

  describe(language, () => {
    test("a chapter leads to its level and to the sandbox, and only the sandbox has By hand", async (t) => {
      const page = await openPage(t, { query, hash: "#lesson=a-majority&stop=11" });
      await link(page, words.toLevel).waitFor();
      assert.equal(await page.locator("#mode").count(), 0);
      assert.equal(await button(page, words.rules).isVisible(), false, "the rules are in the margin");
      await button(page, words.toSandbox).click();
      await page.locator("#mode").waitFor();
    });

    test("a phone shows the rules that a question asks about, until the answer", async (t) => {
      const page = await openPage(t, { query, hash: "#lesson=who-may-lead&stop=3", viewport: PHONE });
      const rules = page.getByRole("region", { name: words.rules });
      await button(page, words.rules).click();
      await rules.waitFor();
      assert.equal(await rules.getByRole("listitem").count(), 10);
      await axe(page);
      await page.locator("#lesson-answers button").first().click();
      await rules.waitFor({ state: "hidden" });
    });

    test("a level has Help, which names the paper and the thesis", async (t) => {
      const page = await openPage(t, { query, hash: "#level=anyone", viewport: PHONE });
      await button(page, words.help).click();
      assert.equal(await link(page, "In Search of an Understandable").getAttribute("href"), PAPER);
      assert.equal(await link(page, "Bridging Theory and Practice").getAttribute("href"), THESIS);
    });

    test("the references of a caption are links, unless an embed has links=0", async (t) => {
      const hash = `${runWith("at 1ms stop Logs match (§5.3, thesis §3.5).")}&stop=1`;
      const expected = { 1: [`${PAPER}#page=6`, THESIS], 0: [] };
      for (const [links, urls] of Object.entries(expected)) {
        const page = await openPage(t, { query: `${query}&embed=1&links=${links}`, hash });
        await page.locator("#story-says .sentence", { hasText: "(§5.3, thesis §3.5)." }).waitFor();
        assert.deepEqual(await urlsIn(page), urls);
      }
    });

    test("the event list spells out entries, and Tab leads from a line to its section", async (t) => {
      const hash = `${runWith("at 0ms timeout S1\nat 100ms write x=1\nat 200ms transfer to S2")}&at=201ms&in=tools`;
      const page = await openPage(t, { query, hash });
      await showEvents(page);
      const list = page.locator(".story");
      await list
        .locator(".line", { hasText: words.position(2, 1) })
        .first()
        .focus();
      assert.doesNotMatch(await list.innerText(), /@/);
      assert.ok((await urlsIn(list)).includes(THESIS));
      await page.keyboard.press("Tab");
      assert.equal(await page.locator(":focus").getAttribute("href"), `${PAPER}#page=6`);
      assert.equal(await list.locator("a:not([tabindex='-1'])").count(), 1);
      await axe(page);
    });

    test("the answers of figure-6 spell out their entries", async (t) => {
      const page = await openPage(t, { query, hash: "#demo=figure-6&stop=1" });
      await button(page, words.position(8, 3)).click();
      await page.locator("#story-says", { hasText: words.position(7, 3) }).waitFor();
      assert.doesNotMatch(await page.getByRole("main").innerText(), /@/);
    });

    test("a card links a server's own name, and leaves a value as it is", async (t) => {
      for (const value of ["3@2", "S2"]) {
        const run = runWith(
          `name S1 Oslo\nname S2 Rome\nat 0ms timeout S1\nat 100ms write x=${value}\nat 200ms read x`,
        );
        const page = await openPage(t, { query, hash: `${run}&at=400ms&in=tools` });
        await page.locator("#client-1").click();
        const history = cardOf(page, "C1").locator(".card-history");
        await history.locator("li").last().filter({ hasText: value }).waitFor();
        assert.equal(await cardOf(page, "C1").getByRole("link", { name: value }).count(), 0);

        await link(history, "Oslo").click();
        await button(page, words.moreState).click();
        await cardOf(page, "Oslo")
          .filter({ hasText: words.position(3, 1) })
          .waitFor();
        assert.deepEqual(await urlsIn(page.locator("#inspect-reason")), [`${PAPER}#page=5`]);
      }
    });

    test("the home page's first write has two items in its legend, and no ticks on entries", async (t) => {
      const page = await openPage(t, { query });
      await skipElection(page);
      await page.locator(".deed-button[aria-disabled=false]").click();
      await page.locator(".legend text").first().waitFor();
      await command(page, "pause");
      while (leader(await state(page)).commit < 3) {
        await command(page, "step", { n: 1 });
        await frames(page, 2);
        assert.deepEqual(await page.locator(".legend text").allTextContents(), words.key);
        assert.equal(await page.locator(".check-passes").count(), 0);
      }
    });
  });
}
