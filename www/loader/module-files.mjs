// The files of the module, for the loader and for `xtask/split`.

/** The numbers of the files. */
export const [FIRST, READER, COURSE, GAME, DETAILS, TOOLS] = Array(6).keys();

/**
 * Each file with all files that it needs. It calls the others by a stub, which loads them.
 * @type {{ name: string, needs: number[] }[]}
 */
export const MODULE_FILES = [
  // The calm start and its first action.
  { name: "wasm", needs: [] },
  // Links and figures, with their controls and menus. It comes after the first picture, or with an address that needs it.
  { name: "reader", needs: [FIRST] },
  // Lessons, exercises and the course "Write Raft".
  { name: "course", needs: [FIRST, READER] },
  // Levels.
  { name: "game", needs: [FIRST, READER] },
  // The panel "Details", and the repairs of a text that the parser refuses.
  { name: "details", needs: [FIRST, READER] },
  // Everything else, and the texts of all scenarios. It comes when somebody opens a tool, or is about to.
  { name: "tools", needs: [FIRST, READER, COURSE, GAME, DETAILS] },
];

/** The code that comes with a scenario, by the first word of its file. */
export const CODE_OF_SCENARIO = { lesson: "course", level: "game" };
