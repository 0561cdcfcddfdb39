// The dialog "Saved work".

import { button } from "./play.mjs";

export const dialog = (page) => page.getByRole("dialog", { name: "Saved work" });
export const names = (page) => dialog(page).locator(".saved-runs bdi").allTextContents();

export async function openSaved(page) {
  await page.keyboard.press("'");
  await dialog(page).waitFor();
}

export async function save(page, name) {
  await page.getByRole("textbox", { name: "Name of this run" }).fill(name);
  await button(page, "Save this run").click();
  await button(page, `Delete: ${name}`).waitFor();
}
