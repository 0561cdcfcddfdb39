// The one polling loop of the browser tests, for conditions that Playwright cannot wait for by itself.

import { setTimeout as sleep } from "node:timers/promises";

import { TIMEOUT } from "../../../xtask/built-page/browser.mjs";

const INTERVAL = 40;

/**
 * Reads a value until it meets a condition or the time is over, and returns the last value.
 * @template T
 * @param {() => Promise<T>} read
 * @param {(value: T) => unknown} holds
 * @returns {Promise<T>}
 */
export async function readUntil(read, holds, timeout = TIMEOUT) {
  const end = Date.now() + timeout;
  for (;;) {
    const value = await read();
    if (holds(value) || Date.now() > end) return value;
    await sleep(INTERVAL);
  }
}

/**
 * Waits until a value meets a condition, and returns it. The error names what was expected, and the last value.
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} read
 * @param {(value: T) => unknown} holds
 * @returns {Promise<T>}
 */
export async function poll(what, read, holds = Boolean, timeout = TIMEOUT) {
  const value = await readUntil(read, holds, timeout);
  if (!holds(value)) throw new Error(`not within ${timeout} ms: ${what}; it is ${JSON.stringify(value)}`);
  return value;
}
