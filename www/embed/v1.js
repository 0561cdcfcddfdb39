// <raft-playground>: a run of Raft as a figure in any page (docs/embed.md). Version 1: pages count on
// this address, and on what it does, for ever. An attribute that it does not know goes to the figure.
(() => {
  const script = document.currentScript ?? document.querySelector('script[src*="embed/v1.js"]');
  const playground = new URL("..", script.src);
  const addScript = (name) => new Promise((done) => document.head.append(make("script", { src: new URL(name, script.src), nonce: script.nonce, onload: done, onerror: done }))).catch(console.error);
  if (script.matches('[data-code-blocks],[src$="?code-blocks"]')) addScript("code-blocks.js");
  let clicker, links, theme;
  let lastId = 0;
  // `allow-same-origin` lets embeds share their downloads. From another origin, it gives no access to this page.
  const isElsewhere = /^http/.test(playground) && playground.origin !== origin;
  const inLink = ["at", "event", "seed", "servers", "select", "speed", "stop"];
  const what = ["scenario", "src", "link"];
  const notAsked = /^(id|class|style|slot|part|hidden|title|height|picture|clicker|role|is|tabindex|translate)$|^on|\W|_/;
  // A distant figure is not loaded.
  const near = new IntersectionObserver(
    (entries) => entries.forEach((entry) => entry.isIntersecting && entry.target.show()),
    { rootMargin: "200px" },
  );

  // An embed fits on one page. Until it is ready, a link and a picture are printed in its place.
  const readyStyles = printStyles(":host{max-height:95vh}");
  const unreadyStyles = printStyles(":host{height:auto!important}a{display:block!important}iframe,button{display:none!important}");

  /**
   * Returns style sheets that a strict Content-Security-Policy accepts. Safari before 16.4 has none.
   * @param {string} rules
   */
  function printStyles(rules) {
    if (!document.adoptedStyleSheets) return [];
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`@media print{${rules}}`);
    return [sheet];
  }

  function make(tag, properties, style = "") {
    const element = Object.assign(document.createElement(tag), properties);
    // A strict Content-Security-Policy lets styles pass that come so, and not as an attribute.
    element.style.cssText = `display:block;border:0;padding:0;width:100%;height:100%;${style}`;
    return element;
  }

  class RaftPlayground extends HTMLElement {
    static observedAttributes = [...what, ...inLink, "theme", "view", "controls", "charts", "settings", "hidden"];
    #root = this.attachShadow({ mode: "open", slotAssignment: "manual" });
    /** The slot of the author's picture, which stays under the iframe and gives the element its height. */
    #slot = make("slot", { name: "picture" }, "display:contents");
    #picture;
    /** The script can run before the parser has reached the picture. */
    #children = new MutationObserver(() => this.#findPicture());
    /** The commands without a reply, by their id. They outlast an iframe, which a changed attribute replaces. */
    #asked = new Map();
    #frame;
    #isReady;
    /** True once the iframe shows its run, or the error in its place. */
    #isLive;
    /** True if the playground has failed, or has not answered since the iframe loaded what may be the browser's error page. */
    #isLost;
    /** The milliseconds for which `#revive` waits. They grow, so that a network that stays down gets few requests. */
    #patience = 500;
    /** The timer of `#revive`, while it waits. */
    #revival;
    #standIn;

    connectedCallback() {
      this.#reset();
      addEventListener("message", this);
      addEventListener("beforeprint", this.#describe);
      addEventListener("online", this.#revive);
      // The text inside is a scenario.
      this.translate = false;
      const { style, title } = this;
      this.#display();
      style.breakInside = "avoid";
      const isSlide = this.#isOn("slide");
      if (isSlide) {
        // A quarter of the slide's height remains for a heading. reveal.js sets the variable.
        style.maxWidth ||= "calc(var(--slide-height,100vh)*4/3)";
        style.aspectRatio = "16/9";
        style.marginInline = "auto";
      }
      // A story will ask for this height: see `web/src/state/embed_options/height.rs`.
      const width = this.clientWidth;
      const parts = this.getAttribute("view")?.replace(/legend|\W/g, "");
      const bareHeight = /^(time|(title)?roles(title)?)$/.test(parts) ? 320 : width < 560 ? 400 : 380;
      const inlineHeight = parts === "charts" ? 300 : bareHeight + (this.#isOn("caption") ? (width < 560 ? 120 : 80) : 0);
      const height = this.getAttribute("height") ?? (isSlide ? 0 : this.#isOn("inline") ? inlineHeight : width < 560 ? 600 : Math.max(Math.floor((width * 62) / 100) + 78, 474));
      if (height > 0) style.height = `${height}px`;
      this.#picture = undefined;
      this.#findPicture();
      this.#children.observe(this, { childList: true, subtree: true });
      if (this.#isOn("clicker")) clicker ??= addScript("clicker.js");
      if (this.id) links ??= addScript("links.js");
      // Nobody scrolls through the PDF view of reveal.js before printing it.
      if (this.closest(".pdf-page")) return this.show();
      const src = this.getAttribute("picture");
      if (!src) return near.observe(this);
      const press = () => {
        // The host may remove the component before it is ready, and nobody waits for this answer.
        this.play().catch(() => {});
        this.#frame.focus();
      };
      const poster = make("button", { ariaLabel: `Play: ${title}`, onclick: press }, "background:0 0;cursor:pointer");
      poster.append(make("img", { src, alt: "" }, "object-fit:contain"));
      this.#root.append(poster);
    }

    disconnectedCallback() {
      near.unobserve(this);
      removeEventListener("message", this);
      removeEventListener("beforeprint", this.#describe);
      removeEventListener("online", this.#revive);
      this.#reset();
      this.#asked.forEach(({ settle }) => settle({ error: "embed removed" }));
    }

    attributeChangedCallback(name) {
      if (name === "hidden") this.#display();
      else if (this.#frame) this.#restart();
    }

    /** Shows an `img` among the children, with the link or the `picture` around it. Safari before 16.4 cannot. */
    #findPicture() {
      const image = this.querySelector("img:not(noscript img)");
      if (this.#picture || !image || !this.#slot.assign || this.hasAttribute("picture")) return;
      this.#picture = [...this.children].find((child) => child.contains(image));
      this.#slot.assign(this.#picture);
      Object.assign(this.style, { position: "relative", overflow: "hidden" });
      if (!this.hasAttribute("height") && !this.#isOn("slide")) this.style.height = "";
      // A picture with a relative width has no aspect ratio, so the common rule `height: auto` would reserve no room.
      if (image.getAttribute("width")?.endsWith("%")) image.style.height ||= `${image.getAttribute("height")}px`;
      this.#arrange();
    }

    /** Lays the iframe over the picture, and shows the one of them that has something to show. */
    #arrange() {
      if (!this.#picture) return;
      this.#slot.style.visibility = this.#isLive ? "hidden" : "";
      if (this.#frame) Object.assign(this.#frame.style, { position: "absolute", inset: 0, opacity: +this.#isLive, pointerEvents: this.#isLive ? "" : "none" });
    }

    #restart() {
      this.#reset();
      this.show();
    }

    /** Loads the figure, wherever it stands. */
    async show() {
      if (this.#frame) return;
      near.unobserve(this);
      const frame = make("iframe", {
        title: this.title || "Raft Playground",
        // By this name, `boot.js` knows that it has to give signs of life.
        name: "raft-playground",
        sandbox: `allow-scripts${this.#isOn("same-origin", isElsewhere) ? " allow-same-origin" : ""} allow-popups allow-popups-to-escape-sandbox`,
        // Without an origin, an iframe that is out of view waits for a message. This one only gets a sign of life.
        onload: () => {
          this.#isLost = true;
          frame.contentWindow.postMessage({ raftPlayground: 1, type: "ready" }, "*");
          // The iframe gets its full time to answer, even if a command came before it had loaded.
          this.#revival = clearTimeout(this.#revival);
          if (this.#asked.size) this.#revive();
        },
      });
      this.#frame = frame;
      this.#arrange();
      frame.src = await this.#address();
      if (this.#isOn("inline") || this.getAttribute("theme") === "page") {
        await (theme ??= addScript("theme.js"));
        // `theme.js` adds this method, unless it has failed to load.
        if (frame === this.#frame) this._theme?.(frame);
      }
      if (frame === this.#frame) this.#root.replaceChildren(frame, this.#standIn, this.#slot);
    }

    play() {
      return this.#ask("play");
    }
    pause() {
      return this.#ask("pause");
    }
    next() {
      return this.#ask("next");
    }
    back() {
      return this.#ask("back");
    }
    goToStop(stop) {
      return this.#ask("go-to-stop", { stop });
    }
    step(n = 1) {
      return this.#ask("step", { n });
    }
    seek(t) {
      return this.#ask("seek", { t });
    }
    load(given) {
      return this.#ask("load", { [/^\s*raft\b/.test(given) ? "text" : "link"]: given });
    }
    state() {
      return this.#ask("get-state");
    }

    handleEvent({ source, data }) {
      if (!source || source !== this.#frame?.contentWindow || data?.raftPlayground !== 1) return;
      const { type } = data;
      if (type === "reply") return this.#asked.get(data.id)?.settle(data);
      if (type === "sign") return this.#takeSign(data.sign);
      if (type === "ready") {
        this.#root.adoptedStyleSheets = readyStyles;
        this.#standIn.remove();
        this.#isReady = true;
        this.#isLost = false;
        this.#patience = 500;
        this.#asked.forEach(({ send }) => send());
        // The script also warns of the author's mistakes.
        links ??= addScript("links.js");
      }
      // `links.js` can arrive after this message.
      if (type === "current-stop") this._stop = data.stop;
      if (type === "resize" || type === "error") {
        this.#isLive = true;
        this.#arrange();
      }
      if (type === "resize" && !this.#picture && !this.hasAttribute("height") && !this.#isOn("slide")) this.style.height = `${Math.min(data.height, 4e3)}px`;
      this.dispatchEvent(new CustomEvent(type, { detail: data }));
    }

    /**
     * @param {string} name an attribute
     * @param {boolean} byDefault
     */
    #isOn(name, byDefault = false) {
      return this.hasAttribute(name) ? !/^(0|false)$/i.test(this.getAttribute(name)) : byDefault;
    }

    /** An inline `display` would override the attribute `hidden`. */
    #display() {
      this.style.display = this.hidden === true ? "" : "block";
    }

    /** @param {"new" | "alive" | "failed"} sign */
    #takeSign(sign) {
      this.#isLost = sign === "failed";
      if (sign !== "alive") this.#isReady = false;
      if (this.#isLost) this.#asked.forEach(({ settle }) => settle({ error: "the playground did not start" }));
    }

    /** Creates the iframe again if the playground has not arrived in it, for example because the network was down. */
    #revive = () => {
      const check = () => {
        this.#revival = undefined;
        if (!this.#isLost) return;
        this.#patience = Math.min(this.#patience * 2, 30_000);
        this.#restart();
      };
      this.#revival ??= setTimeout(check, this.#patience);
    };

    /** Updates the stand-in for paper. Its picture is hidden, so only printing downloads it. */
    #describe = () => {
      const link = this.#standIn;
      const hash = this.#fragment() + this.#moment();
      const isExam = this.#isOn("exam");
      // A share link does not name its story, but the snippet's `<noscript>` does.
      const story = (/^demo=([\w-]+)(?!.*&(seed|servers)=)(&|$)/.exec(hash) ?? /\/s\/([\w-]+)\.png/.exec(this.innerHTML))?.[1];
      // The card shows one fixed stop, which need not be the one that the text around an inline embed describes.
      const hasCard = story && !isExam && !this.#isOn("inline") && /\/$/.test(playground);
      const src = this.getAttribute("picture") ?? (hasCard && `${playground}s/${story}.png`);
      link.textContent = this.title || "Raft Playground";
      if (!isExam && this.#isOn("links", true)) {
        link.href = `${playground}#${hash}`;
        // Nobody types a long URL, and a PDF keeps the link.
        if (hash.length < 100) link.append(make("small", { textContent: link.href }));
      }
      // Unlike a lazy `img`, a hidden CSS image is not even checked against the page's Content-Security-Policy.
      if (src) link.append(make("span", {}, `height:auto;max-width:640px;margin:auto;content:url("${CSS.escape(src)}")`));
    };

    #reset() {
      this.#frame = undefined;
      this.#standIn = make("a", {}, "display:none;height:auto;margin:.5em 0;color:inherit;overflow-wrap:anywhere");
      this.#describe();
      this.#root.replaceChildren(this.#standIn, this.#slot);
      this.#root.adoptedStyleSheets = unreadyStyles;
      this.#isReady = this.#isLost = this.#isLive = false;
      this.#arrange();
    }

    async #ask(type, more) {
      this.show();
      const id = ++lastId;
      const send = () => this.#frame.contentWindow.postMessage({ raftPlayground: 1, channel: "", type, id, ...more }, "*");
      if (this.#isReady) send();
      this.#revive();
      const { ok, value, error } = await new Promise((settle) => this.#asked.set(id, { send, settle }));
      this.#asked.delete(id);
      if (ok) return value;
      throw new Error(error);
    }

    /** Returns the part of a link that names the run. */
    #fragment() {
      const get = (name) => this.getAttribute(name);
      if (get("src")) return `src=${encodeURIComponent(new URL(get("src"), document.baseURI))}`;
      // A link and other text are for browsers without scripts.
      const isText = (node) => !/^(A|NOSCRIPT|#comment)$/.test(node.nodeName);
      const text = [...this.childNodes].filter(isText).map((node) => node.textContent).join("").trim();
      if (!what.some(get) && /^\s*(raft|servers|at|after) \d/m.test(text)) return `text=${encodeURIComponent(text)}`;
      return get("link")?.replace(/^.*#/, "") ?? `demo=${get("scenario") ?? "first-election"}`;
    }

    /** Returns the rest of the link. */
    #moment() {
      return inLink.map((name) => (this.getAttribute(name) ? `&${name}=${this.getAttribute(name)}` : "")).join("");
    }

    async #address() {
      const get = (name) => this.getAttribute(name);
      const address = new URL("?embed=1", playground);
      for (const { name, value } of this.attributes) {
        if (!notAsked.test(name) && !what.includes(name) && !inLink.includes(name)) address.searchParams.set(name, value);
      }
      if (!what.some(get) && document.readyState === "loading") await new Promise((done) => addEventListener("DOMContentLoaded", done));
      let hash = this.#fragment();
      const src = get("src");
      if (src) {
        // Read here: to the figure, a file of this page is somebody else's.
        hash = await fetch(src)
          .then(async (answer) => (answer.ok ? `text=${encodeURIComponent(new TextDecoder("utf-8", { fatal: true }).decode(await answer.arrayBuffer()))}` : hash))
          .catch(() => hash);
      }
      address.hash = hash + this.#moment();
      return address;
    }
  }
  if (!customElements.get("raft-playground")) customElements.define("raft-playground", RaftPlayground);
})();
