// Turns a still of the course's page into the live lesson when it is pressed. Without this script, it is a link.

let live;

document.addEventListener("click", (event) => {
  const still = event.target.closest("a.still");
  if (!still || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  // Each frame is a whole playground, so only the latest one stays. The pressed still keeps its place on the screen.
  const passage = still.closest(".passage");
  const { top } = passage.getBoundingClientRect();
  live?.remove();
  const address = new URL(still.href);
  address.searchParams.set("embed", "1");
  const { theme } = document.documentElement.dataset;
  if (theme) address.searchParams.set("theme", theme);
  live = Object.assign(document.createElement("iframe"), { src: address, title: passage.querySelector("figcaption").textContent });
  passage.append(live);
  scrollBy(0, passage.getBoundingClientRect().top - top);
  live.scrollIntoView({ block: "nearest" });
  live.focus();
});
