// Sorts the code of a module into columns. www/loader/columns.mjs describes the file, and restores the module.

import { AFTER, BEFORE, COLUMNS_AT, fromColumns, I32, I32_ADDRESS, I32_OFFSET, INSTRUCTION, walkCode } from "../../www/loader/columns.mjs";
import { CODE, Reader, sections } from "./module.mjs";

const I32_ADD = 0x6a;

/** The addresses of the module's data, which follows its stack. Other numbers in this range only cost a few bytes. */
const [FIRST_ADDRESS, LAST_ADDRESS] = [2 ** 20, 2 ** 22];

/**
 * Returns the file with the columns of a module. It fails unless the loader gets the same bytes back.
 * @param {Uint8Array} module
 * @returns {Uint8Array}
 */
export function inColumns(module) {
  const file = fileOf(module.length, columnsOf(module));
  if (Buffer.compare(fromColumns(file.buffer), module) !== 0) throw new Error("the columns do not give their module back");
  return file;
}

/**
 * @param {Uint8Array} module
 * @returns {ArrayLike<number>[]}
 */
function columnsOf(module) {
  const columns = Array.from({ length: AFTER }, () => []);
  const code = sections(module).find(({ id }) => id === CODE).part;
  code.number();
  [columns[BEFORE], columns[AFTER]] = [module.subarray(0, code.at), module.subarray(code.end)];
  const taking = (read) => (column) => {
    const [from, value] = [code.at, read()];
    for (let at = from; at < code.at; at++) columns[column].push(module[at]);
    return value;
  };
  const instruction = () => {
    const byte = code.byte();
    columns[INSTRUCTION].push(byte === I32 ? kindOfConstant(new Reader(module, code.at)) : byte);
    return columns[INSTRUCTION].at(-1);
  };
  while (code.more) {
    // The size of a function follows from its code.
    code.number();
    walkCode(instruction, taking(() => code.number()), taking(() => code.byte()));
  }
  return columns;
}

/**
 * Returns the code that stands for `i32.const` before the next number of a reader.
 * @param {Reader} code
 * @returns {number}
 */
function kindOfConstant(code) {
  const value = code.signed();
  if (value >= FIRST_ADDRESS && value <= LAST_ADDRESS) return I32_ADDRESS;
  return code.byte() === I32_ADD ? I32_OFFSET : I32;
}

/**
 * @param {number} length the length of the module
 * @param {ArrayLike<number>[]} columns
 * @returns {Uint8Array}
 */
function fileOf(length, columns) {
  const places = [COLUMNS_AT + 4 * (1 + columns.length)];
  for (const column of columns) places.push(places.at(-1) + column.length);
  const file = new Uint8Array(places.pop());
  // The eight bytes that start each module, and a custom section without a name, whose size takes four bytes.
  const size = file.length - 13;
  file.set([...columns[BEFORE].slice(0, 8), 0, size | 128, (size >> 7) | 128, (size >> 14) | 128, size >> 21]);
  new Int32Array(file.buffer, COLUMNS_AT, 1 + columns.length).set([length, ...places]);
  columns.forEach((column, n) => file.set(column, places[n]));
  return file;
}
