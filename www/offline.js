// Keeps the page for times without a network, where the browser lets it: the worker of this site,
// `sw.js`, holds every file of a version. `boot.js` loads this script only in releases, and never
// in a figure. Whatever is refused leaves the page as it was.

/** Another version is there. The files of the one that runs stay until the reader wants it. */
function tell(registration) {
  globalThis.raftUpdate = () => {
    // Another tab may have let the new version take over already.
    if (!registration.waiting) return location.reload();
    navigator.serviceWorker.addEventListener("controllerchange", () => location.reload());
    registration.waiting.postMessage("take over");
  };
  dispatchEvent(new Event("raft-update"));
}

async function keep({ serviceWorker }) {
  const registration = await serviceWorker.register("sw.js", { updateViaCache: "none" });
  const look = () => {
    if (registration?.waiting && serviceWorker.controller) tell(registration);
  };
  const watch = () => registration?.installing?.addEventListener("statechange", look);
  registration?.addEventListener("updatefound", watch);
  // Even the first worker is of another version if a deploy came after this page had loaded.
  serviceWorker.addEventListener("controllerchange", async () => {
    const { folder } = document.querySelector("script[data-folder]").dataset;
    if (!(await (await fetch("./")).text()).includes(folder)) tell(registration);
  });
  watch();
  look();
}

// In a frame without an origin even to ask for it is refused.
if (isSecureContext && self === top && navigator.serviceWorker) keep(navigator).catch(() => {});
