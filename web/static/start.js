// Loads the program and the texts of its language, and shows the progress and any error until it runs.
const tag = document.querySelector("script[data-js]");
const address = (path) => new URL(path, document.baseURI).href;
const startScreen = document.getElementById("start");
const progress = document.getElementById("start-progress");

const stored = (key) => {
  try {
    return localStorage.getItem(key);
  } catch {
    // A frame may have no storage.
    return null;
  }
};

// The sketch shows five nodes in the whole app, so it would mislead before a lesson, a shared run or a live cluster.
const opensPlainCluster = () => document.querySelector('meta[name="glassraft-live"]') === null
  && location.hash.slice(1).split("&").every((part) => /^(|nodes=5|seed=\d+|lang=[\w-]+)$/.test(part));

// Counts the bytes after decompression. If the page does not name their total, the bar only shows activity.
const showProgress = async (response) => {
  const total = Number(document.querySelector('meta[name="glassraft-bytes"]')?.content);
  if (!total) return;
  progress.max = total;
  progress.value = 0;
  const reader = response.clone().body.getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) progress.value += part.value.length;
};

// The sketch cannot know which node leads, so its nodes glide to the places of the real ones before it fades.
const handOver = async () => {
  if (!startScreen.classList.contains("sketched") || matchMedia("(prefers-reduced-motion)").matches) return;
  // The app measures its view before it draws on it.
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  const timing = { duration: 250, easing: "ease-in-out", fill: "forwards" };
  startScreen.querySelectorAll("li b").forEach((sketched, index) => {
    const to = document.querySelector(`[data-testid="node-${index + 1}"] .body`)?.getBoundingClientRect();
    if (to === undefined) return;
    const from = sketched.getBoundingClientRect();
    const x = (to.left + to.right - from.left - from.right) / 2;
    const y = (to.top + to.bottom - from.top - from.bottom) / 2;
    sketched.animate({ translate: `${x}px ${y}px`, scale: to.width / from.width }, timing);
  });
  await startScreen.animate({ opacity: 0 }, { ...timing, delay: 150 }).finished;
};

const showProblem = (sentence) => {
  const words = document.getElementById("start-words");
  if (words === null) return;
  startScreen.classList.remove("sketched");
  progress.remove();
  words.parentElement.setAttribute("role", "alert");
  words.textContent = sentence;
};

const fail = (error) => {
  console.error(error);
  showProblem(`Glassraft could not start: ${error?.message ?? error}. `
    + "Try reloading the page, and check that your browser supports WebAssembly.");
};

// After one visit, the page opens without a network. A server on the user's machine is left out, because other
// programs use its address, too; under any other name, our own servers say so with a leading slash. So is the page in one file.
const isLocal = /^(localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname);
const isKept = tag.dataset.js.startsWith("./") && !isLocal;
const CACHE = isKept ? `glassraft ${address("./")}` : null;

const keepOffline = async () => {
  if (isKept) await navigator.serviceWorker?.register(address("offline.js"));
  if (!isLocal) return;
  // An earlier release may have installed its worker here.
  const installed = await navigator.serviceWorker?.getRegistration();
  if (installed?.active?.scriptURL === address("offline.js")) await installed.unregister();
};

// The service worker does not know which optional files the user needs, and does not run yet at the first visit.
const keepOptional = async (file, response) => {
  if (isKept) await (await caches.open(CACHE)).put(file, response);
};

// In the page that is one file, the program and the texts are compressed.
const get = async (file, type) => {
  const response = await fetch(file);
  if (!response.ok) throw new Error(`${file} returned HTTP ${response.status}`);
  if (!file.startsWith("data:application/gzip")) return response;
  const headers = { "Content-Type": type };
  return new Response(response.body.pipeThrough(new DecompressionStream("gzip")), { headers });
};

const LANGUAGE_KEY = "glassraft.language";
const languages = [...document.querySelectorAll('meta[name="glassraft-language"]')];
const loading = new Map();
let chosen = stored(LANGUAGE_KEY);

// `pt-PT` gets `pt-BR`, unless the page has both.
const findLanguage = (wish) => {
  const wanted = wish.toLowerCase().replace("_", "-");
  const isSame = (it) => it.lang.toLowerCase() === wanted;
  const isRelated = (it) => it.lang.split("-")[0] === wanted.split("-")[0];
  return languages.find(isSame) ?? languages.find(isRelated);
};

const wantedLanguage = () => {
  const inAddress = location.hash.match(/[#&;]lang=([\w-]+)/)?.[1];
  const wishes = [inAddress, chosen, ...navigator.languages].filter(Boolean);
  return wishes.map(findLanguage).find(Boolean) ?? findLanguage("en");
};

const loadTexts = async (language) => {
  const file = address(findLanguage(language).dataset.texts);
  const response = await get(file, "application/json");
  keepOptional(file, response.clone()).catch(console.warn);
  return response.text();
};

// For web/session/src/browser/language.rs.
globalThis.glassraftLanguages = {
  wanted: () => wantedLanguage().lang,
  load: (language) => {
    const early = loading.get(language);
    loading.delete(language);
    return early ?? loadTexts(language);
  },
  choose: (language) => {
    chosen = language;
    const all = location.hash.slice(1).split("&");
    const others = all.filter((it) => !/^(amp;)?lang=/.test(it));
    try {
      if (others.length < all.length) history.replaceState(null, "", `#${others.join("&")}`);
      localStorage.setItem(LANGUAGE_KEY, language);
    } catch {
      // Then the choice holds until the page is closed.
    }
  },
};

// For web/session/src/browser/documents.rs and trace.rs.
let documents = null;
globalThis.glassraftLoadDocuments = async () => {
  if (documents !== null) return documents;
  const { dataset } = document.querySelector('meta[name="glassraft-documents"]');
  const files = [dataset.module, dataset.script].map(address);
  // Browsers never repeat an import that has failed, so the script is fetched first.
  const responses = await Promise.all(files.map((file) => get(file, "application/wasm")));
  files.forEach((file, index) => keepOptional(file, responses[index].clone()).catch(console.warn));
  const loaded = await import(files[1]);
  await loaded.default({ module_or_path: responses[0] });
  documents = loaded;
  return loaded;
};

// For web/session/src/browser/search.rs.
globalThis.glassraftLoadIndex = async (language) => {
  const file = address(document.querySelector(`meta[name="glassraft-search"][lang="${language}"]`).dataset.index);
  const response = await get(file, "application/json");
  keepOptional(file, response.clone()).catch(console.warn);
  const index = await response.text();
  // Many results are sections of the manual, which should open without a network, too. Its pictures wait for the
  // index of the page's language, which is loaded last.
  const keepManual = async () => (await navigator.serviceWorker?.ready)?.active.postMessage("keep the manual");
  if (isKept && language === wantedLanguage().lang) keepManual().catch(console.warn);
  return index;
};

// A page may embed many figures, and only those in sight should run.
if (window.parent !== window) {
  new IntersectionObserver((changes) => {
    document.documentElement.toggleAttribute("data-out-of-sight", !changes.at(-1).isIntersecting);
    window.dispatchEvent(new Event("glassraft-sight"));
  }).observe(document.documentElement);
}

// The one place that chooses among the layouts, which the style sheets and the components read from the root. A `low` window has
// the panel beside the view and no height to spare, a `phone` has it below the view, and a `desk` has room for everything. The fourth
// layout, the projector, is the user's choice and replaces the page, whatever the size of the window.
//
// Within a layout, parts that span the window save room by its width, and by whether it is short. They cannot ask a container instead,
// because older browsers would place the fixed bars and sheets inside that container.
const chooseLayout = () => {
  const holds = (query) => matchMedia(query).matches;
  const root = document.documentElement;
  root.dataset.layout = holds("(height < 520px) and (width >= 640px)") ? "low" : holds("(width <= 1000px)") ? "phone" : "desk";
  root.dataset.width = holds("(width <= 760px)") ? "narrow" : holds("(width <= 1270px)") ? "medium" : "wide";
  root.toggleAttribute("data-short", holds("(height < 860px)"));
};
chooseLayout();
window.addEventListener("resize", chooseLayout);

document.documentElement.dataset.theme = stored("glassraft.theme") ?? "";
startScreen.classList.toggle("sketched", opensPlainCluster());
new MutationObserver((_, observer) => {
  if (document.querySelector("#app > *") === null) return;
  observer.disconnect();
  startScreen.inert = true;
  handOver().finally(() => startScreen.remove());
}).observe(document.getElementById("app"), { childList: true });

// The figures of the manual share one compiled program, which their page provides. On other sites, `frameElement` is null.
const loadProgram = async (file) => {
  const shared = window.frameElement?.glassraftCompile?.(file, CACHE);
  if (shared) return shared;
  const response = await get(file, "application/wasm");
  // If the download breaks off, starting the program reports it.
  showProgress(response).catch(console.warn);
  return response;
};

const startApp = async () => {
  const { lang, dataset } = wantedLanguage();
  if (dataset.texts) {
    document.getElementById("start-words").textContent = dataset.starting ?? "…";
    // The texts come while the program does. If they do not, the program says so.
    loading.set(lang, loadTexts(lang).catch(() => null));
  }
  const [{ default: start }, module] = await Promise.all([
    import(address(tag.dataset.js)),
    loadProgram(address(tag.dataset.wasm)),
  ]);
  await start({ module_or_path: module });
  // A frame may not be allowed to keep files.
  keepOffline().catch(console.warn);
};

// Every colour of the picture depends on this function.
if (CSS.supports("color", "light-dark(white, black)")) {
  startApp().catch(fail);
} else {
  showProblem("This browser is too old for Glassraft, which needs at least Safari or iOS 17.6, Firefox 126, or Chrome or Edge 123.");
}
