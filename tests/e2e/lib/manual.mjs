// The pages of the manual, for the tests and pictures that follow their examples.

import { readFileSync } from "node:fs";

/** Returns the text of a page, by its path in the repository. */
export const manual = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

/** Returns the scenarios in the code blocks of a page. */
export const examples = (path) => [...manual(path).matchAll(/^```raft\n(.*?)^```/gms)].map(([, text]) => text);

/** The browser's warning about the manual's embeds, which have its origin so that they share one download. */
export const SHARED_ORIGIN = /can escape its sandboxing/;
