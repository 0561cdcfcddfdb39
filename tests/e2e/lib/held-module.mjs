// Holds back the first chunk of a release, so that a test sees the page that is still loading.

/** On a host without CORS headers, it comes in the packed script. */
const FIRST_CHUNK = /playground_bg\.wasm$|packed-\w+\.js$/;

/** Returns the option `prepare` of a page, and `arrive`, which sends the chunk and waits until a page or frame runs. */
export function holdModule() {
  let release;
  const released = new Promise((done) => {
    release = done;
  });
  const prepare = (page) => page.route(FIRST_CHUNK, (route) => released.then(() => route.continue()));
  const arrive = (view) => {
    release();
    return view.locator("html[data-boot=ready]").waitFor({ state: "attached", timeout: 60_000 });
  };
  return { prepare, arrive };
}
