// Pages that control an iframe as the manuals of earlier releases describe: they wait for `ready`, and then send commands.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";

import { pages } from "./lib/browser.mjs";
import { notes, WITHOUT_ORIGIN } from "./lib/notes.mjs";
import { DRAFT, servePage, serveSite } from "./lib/server.mjs";

const openPage = pages({ before, after });

/** An iframe from each manual. These stay as they are. */
const MANUALS = {
  "0.1.4": `<iframe src="https://YOUR-HOST/raft/?embed=1&amp;view=ring,title,story&amp;controls=play,next#demo=first-election"
    title="Raft: an election" width="800" height="480" loading="lazy"
    sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox" style="border: 0"></iframe>`,
  "0.1.5": `<iframe src="https://YOUR-HOST/raft/?embed=1#demo=leader-crash"
    title="Raft: a leader crashes" width="640" height="475" loading="lazy"
    sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"></iframe>`,
  "0.1.6": `<iframe src="https://YOUR-HOST/raft/?embed=1#demo=leader-crash"
    title="Raft: a leader crashes" width="640" height="475" loading="lazy"
    sandbox="allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox"></iframe>`,
};

const BELOW_THE_FOLD = "position: absolute; top: 1200px";
const LOADING = { timeout: 90_000 };

/** Runs in the embedding page. It keeps the messages of each iframe, which it shows and commands only after `ready`. */
function host() {
  globalThis.heard = {};
  globalThis.send = (place, message) =>
    document.querySelector(`#${place} iframe`).contentWindow.postMessage({ raftPlayground: 1, ...message }, "*");
  addEventListener("message", ({ data, source }) => {
    if (data.raftPlayground !== 1) return;
    const box = [...document.querySelectorAll("iframe")].find((it) => it.contentWindow === source).parentElement;
    heard[box.id] = [...(heard[box.id] ?? []), data];
    if (data.type === "ready") box.hidden = false;
  });
}

async function openHost(t, body, { server = openPage.server, ...options } = {}) {
  const html = notes(`<script>(${host})()</script>${body.replaceAll("https://YOUR-HOST/raft/", server.url())}`);
  const site = await serveSite({ "/": html });
  t.after(site.close);
  return openPage(t, { url: site.url(), wait: null, ...options });
}

/** Waits until an iframe has sent so many messages of a type, and returns all of that type. */
async function heardFrom(page, place, type, count = 1) {
  const find = ([place, type, count]) => {
    const found = (heard[place] ?? []).filter((message) => message.type === type);
    return found.length >= count && found;
  };
  return (await page.waitForFunction(find, [place, type, count], LOADING)).jsonValue();
}

/** Sends commands without waiting for their replies. Each has its position as its `id`. */
const sendAll = (page, place, commands) =>
  page.evaluate(
    ([place, commands]) => commands.map((command, id) => send(place, { channel: "", id, ...command })),
    [place, commands],
  );

for (const [release, iframe] of Object.entries(MANUALS)) {
  test(`the iframe of ${release} is ready and answers in order: visible, hidden and below the fold`, async (t) => {
    // The browser itself does not load a lazy iframe that is hidden.
    const page = await openHost(
      t,
      `<div id="visible">${iframe}</div><div id="hidden" hidden>${iframe.replace('loading="lazy"', "")}</div>
      <div id="below" style="${BELOW_THE_FOLD}">${iframe}</div>`,
    );
    const versions = new Set();
    for (const place of ["below", "hidden", "visible"]) {
      await heardFrom(page, place, "ready");
      await sendAll(page, place, [
        { type: "load", link: "#demo=split-vote" },
        { type: "seek", t: 100_000 },
        { type: "step", n: 1 },
        { type: "get-state" },
      ]);
      const replies = await heardFrom(page, place, "reply", 4);
      assert.deepEqual(
        replies.map(({ id, ok }) => `${id} ${ok}`),
        ["0 true", "1 true", "2 true", "3 true"],
        place,
      );
      const [, sought, stepped, last] = replies.map(({ value }) => value);
      assert.deepEqual([sought.t, sought.servers.length, stepped], [100_000, 4, 1], place);
      assert.notEqual(last.digest, sought.digest, place);
      await heardFrom(page, place, "state");
      const [{ version, channel }, ...repeated] = await heardFrom(page, place, "ready");
      assert.deepEqual([channel, repeated], ["", []], place);
      versions.add(version);
    }
    assert.match([...versions].join(), /^\d+\.\d+\.\d+$/);
    assert.equal(await page.evaluate(() => scrollY), 0);
  });
}

test("an unseen iframe is ready before it downloads, and starts by itself later", { skip: DRAFT }, async (t) => {
  const modules = [];
  const prepare = (page) => page.on("request", (request) => request.url().endsWith(".wasm") && modules.push(request));
  const iframe = MANUALS["0.1.5"].replace("?embed=1", "$&&amp;channel=a");
  const page = await openHost(t, `<div id="below" style="${BELOW_THE_FOLD}">${iframe}</div>`, { prepare });
  const [{ channel }] = await heardFrom(page, "below", "ready");
  assert.deepEqual([channel, modules.length], ["a", 0]);
  const [state] = await heardFrom(page, "below", "state");
  assert.equal(state.channel, "a");
});

test("a command that wakes an iframe, as the manual of 0.1.6 says, gets its reply", async (t) => {
  const wake = `onload="send('below', { type: 'seek', t: 300000, id: 'wake' })"`;
  const iframe = MANUALS["0.1.6"].replace(/sandbox=".*"/, `sandbox="${WITHOUT_ORIGIN}" ${wake}`);
  const page = await openHost(t, `<div id="below" style="${BELOW_THE_FOLD}">${iframe}</div>`);
  const [{ id, value }] = await heardFrom(page, "below", "reply");
  assert.deepEqual([id, value.t], ["wake", 300_000]);
  assert.equal((await heardFrom(page, "below", "ready")).length, 1);
});

test("an iframe that cannot start refuses its commands", async (t) => {
  const server = await servePage({ missing: (path) => /\.wasm$|\/packed-/.test(path) });
  t.after(server.close);
  const iframe = MANUALS["0.1.6"].replace("<iframe", `$& onload="send('visible', { type: 'play', id: 7 })"`);
  const page = await openHost(t, `<div id="visible">${iframe}</div>`, { server, allow: /./ });
  const [{ id, ok, error }] = await heardFrom(page, "visible", "reply");
  assert.deepEqual([id, ok, error], [7, false, "the playground did not start"]);
});
