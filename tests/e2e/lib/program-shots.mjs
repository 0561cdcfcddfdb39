// The states of shots.mjs in which the servers are a reader's own program.

import { MISTAKES } from "./mistakes.mjs";
import { showFailure, write } from "./program.mjs";

const FIGURE_8 = MISTAKES.find(({ name }) => name.includes("Figure 8")).code;

export const PROGRAM_STATES = {
  code: { stored: ["tools", "panel"], screens: ["desktop"], act: (page) => write(page) },
  "code-failed": { stored: ["tools", "panel"], screens: ["desktop"], act: async (page) => (await write(page, FIGURE_8), await showFailure(page)) },
};
