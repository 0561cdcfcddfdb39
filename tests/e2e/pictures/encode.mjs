// Encodes frames as an animated WebP. Lossless frames with one small palette keep the text sharp, and take half the
// room of a GIF or of lossy frames.

import sharp from "sharp";

const COLOURS = 32;
const CHANNELS = 3;
/** The palette comes from one frame in so many, and from all that are held, such as those of a click. */
const SAMPLE_EVERY = 10;

const pixelsOf = ({ png }) => sharp(png).removeAlpha().raw().toBuffer();

/** Returns the squared distance between two colours of the form 0xRRGGBB. */
function distance(a, b) {
  let sum = 0;
  for (const shift of [0, 8, 16]) sum += (((a >> shift) & 255) - ((b >> shift) & 255)) ** 2;
  return sum;
}

/** Picks frequent colours that differ from each other. None is an average, so the page's own colours stay exact. */
async function paletteOf(frames) {
  const shortest = Math.min(...frames.map(({ delay }) => delay));
  const samples = frames.filter(({ delay }, index) => index % SAMPLE_EVERY === 0 || delay > shortest);

  const counts = new Map();
  for (const frame of samples) {
    const pixels = await pixelsOf(frame);
    for (let at = 0; at < pixels.length; at += CHANNELS) {
      const colour = pixels.readUIntBE(at, CHANNELS);
      counts.set(colour, (counts.get(colour) ?? 0) + 1);
    }
  }
  const candidates = Array.from(counts, ([colour, count]) => ({ colour, count, error: Infinity }));
  const palette = [0xffffff];
  while (palette.length < COLOURS) {
    for (const each of candidates) {
      each.error = Math.min(each.error, each.count * distance(each.colour, palette.at(-1)));
    }
    palette.push(candidates.reduce((a, b) => (b.error > a.error ? b : a)).colour);
  }
  return palette;
}

/** Returns an image that loops. Each frame has a `png`, and a `delay` in milliseconds. */
export async function encode(frames) {
  const { width, height } = await sharp(frames[0].png).metadata();
  const palette = await paletteOf(frames);
  const nearest = new Int32Array(2 ** 24).fill(-1);
  const nearestTo = (colour) => palette.reduce((a, b) => (distance(b, colour) < distance(a, colour) ? b : a));
  const strip = Buffer.alloc(frames.length * width * height * CHANNELS);
  for (const [index, frame] of frames.entries()) {
    const pixels = await pixelsOf(frame);
    for (let at = 0; at < pixels.length; at += CHANNELS) {
      const colour = pixels.readUIntBE(at, CHANNELS);
      if (nearest[colour] < 0) nearest[colour] = nearestTo(colour);
      strip.writeUIntBE(nearest[colour], index * pixels.length + at, CHANNELS);
    }
  }
  const raw = { width, height: height * frames.length, pageHeight: height, channels: CHANNELS };
  return sharp(strip, { raw, limitInputPixels: false })
    .webp({ lossless: true, effort: 3, minSize: true, loop: 0, delay: frames.map(({ delay }) => delay) })
    .toBuffer();
}
