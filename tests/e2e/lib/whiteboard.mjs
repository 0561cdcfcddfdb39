// An author at the whiteboard, with a mouse, a finger or only the keyboard. The author counts the presses.

import assert from "node:assert/strict";

import { tapOnce } from "./tap.mjs";

const MOST_TABS = 120;

export class Author {
  presses = 0;
  captions = [];

  /** `hand` is "mouse", "touch" or "keyboard". */
  constructor(page, hand = "mouse") {
    this.page = page;
    this.hand = hand;
  }

  control(role, name) {
    return this.page.getByRole(role, { name, exact: true }).first();
  }

  /** Gives an element the focus with Tab alone. */
  async #tabTo(element) {
    await element.waitFor();
    const side = (target) => {
      const at = document.activeElement;
      return at === target
        ? null
        : at.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING
          ? "Shift+Tab"
          : "Tab";
    };
    for (let tabs = 0; tabs < MOST_TABS; tabs += 1) {
      const key = await element.evaluate(side);
      if (!key) return;
      await this.page.keyboard.press(key);
    }
    assert.fail(`Tab does not reach ${element}`);
  }

  async #use(element, key) {
    this.presses += 1;
    if (this.hand !== "keyboard") return this.hand === "touch" ? tapOnce(element) : element.click();
    await this.#tabTo(element);
    if (key) await this.page.keyboard.press(key);
  }

  async press(...names) {
    for (const name of names) await this.#use(this.control("button", name), "Enter");
  }

  async type(field, text) {
    await this.#use(this.control("textbox", field));
    await this.page.keyboard.press("ControlOrMeta+a");
    await this.page.keyboard.type(text);
  }

  async choose(list, option) {
    if (this.hand === "keyboard") {
      await this.#use(this.control("combobox", list));
      return this.page.keyboard.type(option);
    }
    this.presses += 2;
    await this.control("combobox", list).selectOption({ label: option });
  }

  /** Adds the servers that are missing, and names all. */
  async servers(...names) {
    for (let count = 3; count < names.length; count += 1) await this.press("Add server");
    for (const [row, name] of names.entries())
      if (name !== `S${row + 1}`) await this.type(`Name: S${row + 1}`, `${name}\n`);
  }

  /** Types logs from a server's row downwards. */
  logs(server, ...logs) {
    return this.type(new RegExp(`^${server}, entry \\d+$`), logs.join("\n"));
  }

  /** Uses an item of a server's menu. */
  async menu(server, ...items) {
    if (this.hand === "touch") await this.#use(this.control("button", new RegExp(`^${server} `)));
    else await this.press(`More moves: ${server}`);
    await this.press(...items.map((item) => new RegExp(`^${item}`)));
  }

  /** Opens the waiting messages on a link, given by the numbers of its servers, and makes a move on their card. */
  async pile(from, to, ...moves) {
    await this.#use(this.page.locator(`#pile-${from}-${to}`), "Enter");
    await this.press(...moves);
  }

  /** Separates these servers from the others, on the open card of partitions. */
  async sides(apart) {
    const group = this.page.getByRole("group", { name: "Sides" });
    await group.waitFor();
    const buttons = await group.getByRole("button").all();
    const isWrong = (button, apart) =>
      apart.includes(button.firstChild.textContent) !== (button.ariaPressed === "true");
    for (const button of buttons) if (await button.evaluate(isWrong, apart)) await this.#use(button, "Enter");
  }

  async write(value, server) {
    await this.press("More …", "Write or read …");
    await this.choose("To", server);
    await this.type("Key and value", `${value}\n`);
    await this.press("Close");
  }

  async protocol(setting, option) {
    await this.press(/^(Correct Raft|Broken rules)/, "Settings …");
    if (setting === "Replication") {
      await this.press(option);
    } else {
      await this.press("Replication and snapshots");
      await this.choose(setting, option);
    }
    await this.press("Close");
  }

  async breakRule(topic, title) {
    await this.press("Correct Raft", topic);
    await this.#use(this.control("switch", title), "Space");
    await this.press("Close");
  }

  async keep(caption) {
    await this.type("Caption", `${caption}\n`);
    await this.page.locator("#kept-caption").getByText(caption).waitFor();
    this.captions.push(caption);
  }
}

/** The text of the open card of a message. */
export const card = async (page) => (await page.locator(".message-card").innerText()).replaceAll(/\s+/g, " ");

/** Uses the switch "Auto | By hand". */
export async function turn(page, byHand) {
  await page.getByRole("switch", { name: "By hand", checked: !byHand }).click();
  await page.getByRole("switch", { name: "By hand", checked: byHand }).waitFor();
}

/** The names of the saved runs, the latest first. */
export const savedNames = (page) =>
  page.evaluate(() => JSON.parse(localStorage["raft-playground.saved"] ?? "{}").runs?.map(({ name }) => name) ?? []);

/** The field of the story editor. */
export const captionField = (page) => page.getByRole("textbox", { name: "Caption", exact: true });

/** Keeps a stop in the sandbox, and first opens the editor if it is closed. */
export async function keepStop(page, caption) {
  const toggle = page.getByRole("button", { name: "Make a story" });
  if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
  await new Author(page).keep(caption);
}
