// A reporter for `node --test` that lists only the failed tests. `xtask` ends its output with this list, because a CI
// service may keep only the end of a log.

import { basename } from "node:path";
import { stripVTControlCharacters } from "node:util";

/** The characters that all error messages share. Names and places are never cut. */
const ROOM = 1_800;

/**
 * Yields the place, the name and the start of the message of each failed test.
 * @param {AsyncIterable<import("node:test/reporters").TestEvent>} events
 */
export default async function* failures(events) {
  const failed = [];
  for await (const event of events) {
    if (event.type !== "test:fail") continue;
    const { name, file = "", line, details } = event.data;
    if ("failureType" in details.error && details.error.failureType === "subtestsFailed") continue;
    const cause = details.error.cause;
    // The stack has the line that failed, and the event only the first line of the test.
    const place = cause?.stack?.match(/[\w-]+\.test\.mjs:\d+/g)?.join(" < ") ?? `${basename(file)}:${line}`;
    const message = stripVTControlCharacters(cause?.message ?? details.error.message);
    failed.push({ name, place, message: message.replace(/\s+/g, " ") });
  }
  for (const { name, place, message } of failed) {
    yield `✖ ${place}: ${name}\n  ${message.slice(0, ROOM / failed.length)}\n`;
  }
}
