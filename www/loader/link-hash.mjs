// The short name of a share link in the list of stills, for which the links themselves are too long.

/**
 * Returns the 32-bit FNV-1a hash of a link's fragment.
 * @param {string} fragment
 * @returns {string}
 */
export function linkHash(fragment) {
  let hash = 0x811c9dc5;
  for (const character of fragment) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193);
  return (hash >>> 0).toString(36);
}
