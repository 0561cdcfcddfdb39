// Guesses who will need the sandbox's chunk, which the reader of a story must not pay for. A wrong guess costs only time
// or bytes, because the page asks for the chunk itself: see `web/src/app/sandbox_chunk.rs`.

/**
 * The controls that lead to the sandbox from a story, a lesson, an exercise or the whiteboard. On the home page, the
 * first action shows the scrub bar, which is in the same chunk.
 */
export const SANDBOX_BUTTONS =
  ".experiment, .with-tools, :is(.picture-tools, .transport) > .quiet, [role=switch], .deed-button, [data-layout=start] .picture";

/** The values of an embed's `view` with which a story opens in the viewer: its picture, or one diagram in its place. */
const STORY_VIEW = /^((ring|rows|legend|title)(,|$))+$|^((legend|title),)*(roles|time)(,(legend|title))*$/;

const OFF = /^(0|false)$/i;

/**
 * Returns true if a URL opens the sandbox. A run that is no story opens there too, but its URL does not tell.
 * @param {{ hash: string, search: string }} url
 * @param {boolean} isEmbed
 * @returns {boolean}
 */
export function opensSandbox({ hash, search }, isEmbed) {
  if (/^#(lesson=|level=|logs=|library|(white)?board)/.test(hash)) return false;
  if (isEmbed && (hash.length <= 1 || rulesOutViewer(new URLSearchParams(search)))) return true;

  const [, frame] = /&in=(\w+)/.exec(hash) ?? [];
  if (frame) return frame === "tools" || frame === "sandbox";
  return /^#(tools|sandbox)(&|$)|&(at|event|select|speed)=/.test(hash);
}

/**
 * Returns true if the options of an embed show even a story in the sandbox, as `embed_options/query.rs` decides.
 * @param {URLSearchParams} options
 * @returns {boolean}
 */
function rulesOutViewer(options) {
  /** @param {string} name */
  const isOff = (name) => OFF.test(options.get(name) ?? "");
  /** @param {string} name */
  const isOn = (name) => Boolean(options.get(name)) && !isOff(name);

  if (["like", "exam", "charts", "settings"].some(isOn)) return true;
  if (!STORY_VIEW.test(options.get("view") ?? "ring")) return true;
  return isOn("inline") ? isOn("controls") : options.has("controls") || isOff("caption");
}
