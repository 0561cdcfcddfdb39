// Slides as files: a presentation for PowerPoint, or numbered pictures in a ZIP file. The page loads this script when
// somebody saves slides. `core/classroom/src/slides` decides what stands where.

import JSZip from "jszip";
import PptxGenJS from "pptxgenjs";

import "../../www/film.js";

/** @typedef {{left: number, top: number, width: number, height: number}} Area in pixels */
/** @typedef {{words: string, isStrong: boolean, isRightToLeft: boolean}} Paragraph */
/** @typedef {{role: string, area: Area, size: number, colour: string, paragraphs: Paragraph[]}} SlideText */
/** @typedef {{area: Area, svg: string, description: string}} Picture */
/** @typedef {{svg: string, link: string, notes: string, texts: SlideText[], picture?: Picture}} Slide */
/** @typedef {{kind: "pptx" | "zip", title: string, lang: string, slides: Slide[]}} Order */
/** @typedef {{type: "goes", done: number} | {type: "done", url: string} | {type: "failed", what: string}} News */

const PPTX = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
const CONTENT_TYPES = "[Content_Types].xml";

const PIXELS_PER_INCH = 96;
const POINTS_PER_PIXEL = 0.75;

/** The pixels of a PNG for each pixel of a slide, in each direction. A slide then has 1920 × 1080. */
const SCALE = 1.5;

/** The texts that fill the placeholders of a layout, so that the outline has them and a new design moves them. */
const PLACEHOLDERS = { heading: "title", body: "body" };

/** @type {(svg: string) => Promise<Blob>} */
const png = (svg) =>
  new Promise((done, fail) => {
    globalThis.raftFilm({ svg, scale: SCALE }, (news) => {
      if (news.type !== "done") return fail(new Error(news.what));
      URL.revokeObjectURL(news.url);
      done(news.blob);
    });
  });

/** @type {(blob: Blob) => Promise<string>} */
const dataAddress = (blob) =>
  new Promise((done, fail) => {
    const reader = Object.assign(new FileReader(), { onload: () => done(reader.result), onerror: () => fail(reader.error) });
    reader.readAsDataURL(blob);
  });

/** @param {Area} area */
function placed({ left, top, width, height }) {
  const [x, y, w, h] = [left, top, width, height].map((pixels) => pixels / PIXELS_PER_INCH);
  return { x, y, w, h };
}

/** @param {SlideText} text */
const box = ({ role, area }) => ({ ...placed(area), margin: 0, align: role === "link" ? "right" : "left", valign: role === "heading" ? "middle" : "top" });

/** @param {SlideText} text */
const type = ({ size, colour }) => ({ fontSize: size * POINTS_PER_PIXEL, color: colour.slice(1) });

/** A presentation with editable texts and the speaker's notes. */
class Presentation {
  #file = new PptxGenJS();
  /** @type {Map<string, string>} The name of the layout for each arrangement of placeholders. */
  #layouts = new Map();

  /** @param {Order} order */
  constructor({ title, lang }) {
    this.lang = lang === "zh-Hans" ? "zh-CN" : "en-US";
    const theme = { headFontFace: "Arial", bodyFontFace: "Arial" };
    Object.assign(this.#file, { layout: "LAYOUT_WIDE", title, subject: "", author: "Raft Playground", company: "", theme });
  }

  /** @param {SlideText[]} texts */
  #layout(texts) {
    const held = texts.filter(({ role }) => role in PLACEHOLDERS);
    const key = JSON.stringify(held.map(({ area }) => area));
    if (!this.#layouts.has(key)) {
      const title = `Raft ${this.#layouts.size + 1}`;
      const placeholder = (text) => ({ placeholder: { options: { name: text.role, type: PLACEHOLDERS[text.role], ...box(text), ...type(text) }, text: "" } });
      const slideNumber = { ...placed({ left: 1172, top: 18, width: 70, height: 26 }), fontSize: 12, color: "585d68", align: "right" };
      this.#file.defineSlideMaster({ title, objects: held.map(placeholder), slideNumber });
      this.#layouts.set(key, title);
    }
    return this.#layouts.get(key);
  }

  /** @param {Slide} slide */
  async add({ link, notes, texts, picture }) {
    const slide = this.#file.addSlide({ masterName: this.#layout(texts) });
    for (const text of texts) {
      const own = { ...type(text), lang: this.lang, breakLine: true, paraSpaceAfter: text.role === "body" ? text.size * POINTS_PER_PIXEL * 0.3 : 0 };
      const runs = text.paragraphs.map(({ words, isStrong, isRightToLeft }) => ({
        text: words,
        options: {
          ...own,
          bold: isStrong,
          ...(isRightToLeft && { rtlMode: true, align: "right" }),
          ...(text.role === "link" && { hyperlink: { url: link } }),
        },
      }));
      slide.addText(runs, text.role in PLACEHOLDERS ? { placeholder: text.role } : box(text));
    }
    if (picture) slide.addImage({ data: await dataAddress(await png(picture.svg)), altText: picture.description, ...placed(picture.area) });
    slide.addNotes(notes);
  }

  /** @returns {Promise<Blob>} */
  async done() {
    // PptxGenJS declares a slide master for each slide and writes only one, which PowerPoint can report as damage.
    // It also ignores its option `compression` here.
    const zip = await JSZip.loadAsync(await this.#file.write({ outputType: "arraybuffer" }));
    const declared = await zip.file(CONTENT_TYPES).async("string");
    zip.file(CONTENT_TYPES, declared.replace(/<Override PartName="\/([^"]+)"[^>]*\/>/g, (element, part) => (zip.file(part) ? element : "")));
    return zip.generateAsync({ type: "blob", compression: "DEFLATE", mimeType: PPTX });
  }
}

/** Each slide as PNG and as SVG. */
class Pictures {
  #file = new JSZip();
  #count = 0;

  /** @param {Slide} slide */
  async add({ svg }) {
    const name = String(++this.#count).padStart(3, "0");
    this.#file.file(`${name}.png`, await png(svg)).file(`${name}.svg`, svg, { compression: "DEFLATE" });
  }

  /** @returns {Promise<Blob>} */
  done() {
    return this.#file.generateAsync({ type: "blob" });
  }
}

/**
 * Makes a file, and tells how it goes. It ends early when `tell` returns false.
 * @param {Order} order
 * @param {(news: News) => boolean} tell
 */
globalThis.raftSlides = async (order, tell) => {
  try {
    const file = order.kind === "pptx" ? new Presentation(order) : new Pictures();
    for (const [done, slide] of order.slides.entries()) {
      if (!tell({ type: "goes", done })) return;
      await file.add(slide);
    }
    tell({ type: "done", url: URL.createObjectURL(await file.done()) });
  } catch (error) {
    tell({ type: "failed", what: String(error?.message ?? error) });
  }
};
