// The files of the module, for the loader and for `xtask/split`.

/** The numbers of the files. */
export const [FIRST, COMMON, READER, RESERVE, GAME, TOOLS] = Array(6).keys();

/**
 * Each file with all files that it needs. It calls the others by a stub, which loads them.
 * @type {{ name: string, needs: number[] }[]}
 */
export const MODULE_FILES = [
  // The calm start and its first action.
  { name: "wasm", needs: [] },
  // The code of links, figures and lessons that a level needs, too.
  { name: "common", needs: [FIRST] },
  // Their other code: the course, the side panel, the diagram, the menus.
  { name: "reader", needs: [FIRST, COMMON] },
  // The code that few runs need, so no picture of a link waits for it.
  { name: "reserve", needs: [FIRST, COMMON] },
  { name: "game", needs: [FIRST, COMMON, RESERVE] },
  // Everything else, and the texts of all scenarios.
  { name: "tools", needs: [FIRST, COMMON, READER, RESERVE, GAME] },
];
