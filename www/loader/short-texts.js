// Reads short texts of the module faster than the decoder. Most are names and values of attributes, which come again and
// again, and the browser needs less time for a string that it has seen.

const LONGEST_SHORT_TEXT = 32;

/** The latest text for each hash. */
const shortTexts = Array(4096).fill("");

/**
 * Returns the text in these bytes; null if it is long or not ASCII.
 * @param {Uint8Array} bytes
 * @param {number} start
 * @param {number} length
 * @returns {string | null}
 */
export function shortText(bytes, start, length) {
  if (length > LONGEST_SHORT_TEXT) return null;
  let hash = 0;
  for (let n = 0; n < length; n++) {
    if (bytes[start + n] > 127) return null;
    hash = (hash * 31 + bytes[start + n]) & (shortTexts.length - 1);
  }
  const known = shortTexts[hash];
  let isSame = known.length === length;
  for (let n = 0; isSame && n < length; n++) isSame = known.charCodeAt(n) === bytes[start + n];
  return isSame ? known : (shortTexts[hash] = String.fromCharCode.apply(null, bytes.subarray(start, start + length)));
}
