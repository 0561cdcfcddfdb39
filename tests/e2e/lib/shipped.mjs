// The scenarios, lessons and levels that come with the page.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { course, shippedScenarios } from "../../../xtask/built-page/shipped.mjs";

export { course, shippedScenarios };

const inRoot = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

/** The names in `#lesson=NAME`, in the order of the course. */
export const lessons = () => course().map(({ name }) => name);

/** The link with the best known solution of each level, from `#` on. */
export const BEST_SOLUTIONS = readFileSync(inRoot("tests/levels/best.txt"), "utf8").trim();

/** The letters of these moves by the name of their level, in the order of the game. */
export const bestMoves = () => new Map(Array.from(BEST_SOLUTIONS.matchAll(/([a-z][\w-]*)\.(\w+)\./g), ([, name, moves]) => [name, moves]));

/** The scenario `leader-crash`, as *Share* writes it. */
export const SHARE_LINK =
  "#s2.pMyombAU0V9iF1YnmZ1Y4wK3HNse-qNedKLfNdgpd_vRjs-2Q8wDV3nV0qrrlqnfs3hQSAwX5h1cd54-pcrD8BwRSU1u4asxNZtfr6Hd8avDDTGW5ZFl0vahqA2eiVhaU79Jw3dVgO5S08ItuVi6UKWxtlJGhbsrnyMGAetOIVGgyOqxNSr4Pi9qZiNJh4sEKWJiiHRlletf7elP_0eGhuY4K_qd4jcTbZJxrkeMfoSEs8pIPsOmsa04tPRgqXsC4x5n2nEqu7aW6oa4DHWxNn1noK1lZBnhiyRuPVKwyxMZkQDaMMobvZVS2u5Y715R7dIYCBBsm1us3jczvvYDV0qwAlAkSvirhf9yTzSZnNIKosr__-DX4lxcA7ygZFfbm9wpVV31g5V_M2x";
