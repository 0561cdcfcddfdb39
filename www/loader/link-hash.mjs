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

/**
 * Returns the name of the story whose beginning a fragment opens.
 * @param {string} stories `NAME:HASH` for each story, with the hash of its share link
 * @param {string} fragment
 * @returns {string | undefined}
 */
export function linkedStory(stories, fragment) {
  const ownHash = linkHash(fragment);
  for (const story of stories.split(" ")) {
    const [name, hash] = story.split(":");
    if (fragment === `#demo=${name}` || hash === ownHash) return name;
  }
}
