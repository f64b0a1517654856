// Adds the live figures, the search and the theme to a page of the manual, which can also be read without it.

const root = document.documentElement;
const all = (selector) => [...document.querySelectorAll(selector)];
const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

// The app keeps its theme under the same key.
const THEME_KEY = "glassraft.theme";

// A page lists the new place of each section that has left it. If the whole page has moved, its first link leads to the new one.
const newAddress = () => {
  const section = document.getElementById(location.hash.slice(1))?.closest(".moved li");
  return (section ?? (root.dataset.moved === "true" ? document : null))?.querySelector("article a[href]").href;
};

const offerTheme = (button) => {
  const isDark = () => root.dataset.theme === "dark"
    || (root.dataset.theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  button.setAttribute("aria-pressed", isDark());
  button.onclick = () => {
    const theme = isDark() ? "light" : "dark";
    for (const page of [document, ...all("iframe").map((frame) => frame.contentDocument)]) {
      page?.documentElement.setAttribute("data-theme", theme);
    }
    button.setAttribute("aria-pressed", isDark());
    try {
      localStorage.setItem(THEME_KEY, theme);
    } catch {
      // Then the choice holds only for this page.
    }
  };
};

const offerSearch = (form) => {
  const input = form.querySelector("input");
  form.onsubmit = (event) => {
    event.preventDefault();
    location.assign(`${form.action}#manual-search=${encodeURIComponent(input.value.trim())}`);
  };
  addEventListener("keydown", (event) => {
    if (event.key !== "k" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    input.focus();
  });
};

// In a narrow window, the contents are behind a button.
const offerContents = (button, contents) => {
  const show = (isOpen) => {
    button.setAttribute("aria-expanded", isOpen);
    contents.classList.toggle("open", isOpen);
  };
  const showCurrent = () => {
    contents.scrollTop = (contents.querySelector("[aria-current]")?.offsetTop ?? 0) - contents.clientHeight / 3;
  };
  showCurrent();
  button.onclick = () => {
    show(!contents.classList.contains("open"));
    showCurrent();
  };
  contents.onclick = ({ target }) => {
    if (target.closest("a")) show(false);
  };
  document.querySelector("main").addEventListener("focusin", () => show(false));
  addEventListener("keydown", ({ key }) => {
    if (key !== "Escape" || !contents.classList.contains("open")) return;
    show(false);
    button.focus();
  });
};

// The service worker would download the program again if it did not find it in its cache.
const keep = async (cacheName, file, response) => {
  const cache = await caches.open(cacheName);
  if (!await cache.match(file)) await cache.put(file, response);
};

const compile = async (file, cacheName) => {
  const response = await fetch(file);
  if (!response.ok) throw new Error(`${file} returned HTTP ${response.status}`);
  const kept = cacheName && keep(cacheName, file, response.clone()).catch(console.warn);
  const compiled = response.headers.get("Content-Type") === "application/wasm"
    ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
  return compiled.finally(() => kept);
};

// For web/static/start.js. The compiled program takes most of a figure's memory, so all figures share it.
const programs = new Map();
const glassraftCompile = (file, cacheName) => {
  if (!programs.has(file)) {
    programs.set(file, compile(file, cacheName));
    programs.get(file).catch(() => programs.delete(file));
  }
  return programs.get(file);
};

// A picture that links to an embedded run becomes that run when the reader gets near it. The app itself stops a run
// that is out of view.
const bringToLife = (picture) => {
  const link = picture.parentElement;
  const stage = create("div", { className: "stage" });
  const start = () => {
    stage.querySelector("iframe")?.remove();
    stage.append(create("iframe", { src: link.href, title: picture.alt, glassraftCompile }));
  };
  const caption = create("figcaption", { textContent: "This figure is a live simulation." });
  caption.append(create("button", { type: "button", textContent: "Start again", onclick: start }));
  const figure = create("figure");
  figure.append(stage, caption);
  link.after(figure);
  stage.append(link);
  new IntersectionObserver((entries, observer) => {
    if (!entries.at(-1).isIntersecting) return;
    observer.disconnect();
    start();
  }, { rootMargin: "100px" }).observe(stage);
};

const offerDownload = (listing) => {
  const download = listing.dataset.file.split("/").pop();
  const href = URL.createObjectURL(new Blob([listing.textContent]));
  listing.before(create("a", { href, download, textContent: `Download ${download}` }));
};

const wrapInLink = (element, nodes, href) => {
  const link = create("a", { href });
  link.append(...nodes);
  element.append(link);
};

// A keyboard can scroll only what can have the focus.
const scrollers = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    if (target.scrollWidth > target.clientWidth) target.tabIndex = 0;
    else target.removeAttribute("tabindex");
  }
});

root.classList.add("scripted");
try {
  root.dataset.theme = localStorage.getItem(THEME_KEY) ?? "";
} catch {
  // Without storage, the system decides.
}

addEventListener("DOMContentLoaded", () => {
  const moved = newAddress();
  if (moved) return location.replace(moved);
  offerTheme(document.querySelector(".theme"));
  offerSearch(document.querySelector("form"));
  offerContents(document.querySelector(".menu"), document.querySelector(".contents"));
  all("pre[data-file]").forEach(offerDownload);
  all("pre, .table").forEach((element) => scrollers.observe(element));
  all("article :is(h2, h3)[id]:not(:has([href]))").forEach((it) => wrapInLink(it, it.childNodes, `#${it.id}`));
  all("article p > img:last-child").forEach((it) => wrapInLink(it.parentElement, [it], it.src));
  // The app's folder needs a server.
  if (location.protocol === "file:") return;
  all('a[href$="view=embed"] > img').forEach(bringToLife);
  // There is a service worker only where the app keeps itself for use without a network.
  navigator.serviceWorker?.ready.then(({ active }) => active.postMessage("keep the manual"));
});
