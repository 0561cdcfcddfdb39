// Shows a still of the home page or of a library story while a release loads. `xtask/still.mjs` records the stills.

import { showUntilMount } from "./still-input.js";
import { showStory } from "./story-still.js";

const templates = [...document.querySelectorAll("template")];
if (document.documentElement.hasAttribute("data-home")) {
  const fitting = templates.find(({ dataset }) => dataset.media && matchMedia(dataset.media).matches);
  if (fitting) showUntilMount(fitting, fitting.content);
} else {
  const list = templates.find(({ dataset }) => dataset.stories);
  if (list) showStory(list);
}
