// Keeps the files of the page, so that it opens without a network after one visit.
//
// The page itself comes from the network if the host answers in time, so that it is up to date.
// It names its other files. Most names have a hash of the content: such a file never changes, and
// comes from the cache.

const PAGE = new URL("./", self.location.href).href;

// How long the host may take to send a file of which there is a copy.
const MAX_WAIT_MS = 3000;

// How long a host that has failed to send the page may take to begin a file of which there is none.
const MAX_RETRY_MS = 10000;

// Pages below other paths of the same host have caches of their own.
const openCache = () => caches.open(`glassraft ${PAGE}`);

// Only the name of a file beside the page counts, because the name of a host or a folder can look like a hash, too.
const hasHash = (file) => file.startsWith(PAGE) && /^[^/]*-[0-9a-f]{8,}[._][^/]*$/.test(file.slice(PAGE.length));

// Keeps a version of the page with its files, and deletes the files of others. If a file cannot be
// loaded, the version before stays complete.
const keep = async (page) => {
  const cache = await openCache();
  const html = await page.clone().text();
  const named = (pattern) => [...html.matchAll(pattern)].map(([, name]) => new URL(name, PAGE).href);
  const files = new Set(named(/(?:href|src|data-js|data-wasm)="([^"]+)"/g));
  const optional = named(/data-(?:texts|script|module)="([^"]+)"/g);
  const indexes = named(/data-index="([^"]+)"/g);
  const kept = (await cache.keys()).map((request) => request.url);
  // start.js keeps a language, or the module that opens hand-ins and traces, once it is used.
  // Its next version takes its place.
  const unhashed = (file) => file.replace(/-[0-9a-f]{8,}(?=\.\w+$)/, "");
  optional.filter((file) => kept.map(unhashed).includes(unhashed(file))).forEach((file) => files.add(file));
  const isKept = (file) => hasHash(file) && kept.includes(file);
  await cache.addAll([...files].filter((file) => !isKept(file)));
  await cache.put(PAGE, page);
  const old = kept.filter((file) => file !== PAGE && !files.has(file) && !indexes.includes(file));
  await Promise.all(old.map((file) => cache.delete(file)));
  // Even the first search works without a network, in English and in each language that is kept.
  const isSearched = (file) => file.endsWith("/search-en.json")
    || kept.map(unhashed).includes(file.replace(/search-(?=[^/]*$)/, "texts-"));
  const searched = indexes.filter((file) => isSearched(unhashed(file)) && !isKept(file));
  // The app works without the search and the manual, so they come last, and it neither fails nor waits long for them.
  await within(MAX_RETRY_MS, Promise.allSettled([cache.addAll(searched), keepManual(false)])).catch(() => {});
};

const findKept = async (file) => (await openCache()).match(file, { ignoreVary: true });

// Whether the page last came from the copy. Its other files then do not wait for the host again.
let usesCopy = false;

const within = (ms, promise) => new Promise((resolve, reject) => {
  const timer = setTimeout(() => reject(new Error("the host does not answer")), ms);
  promise.then(resolve, reject).finally(() => clearTimeout(timer));
});

// A redirect or a missing page is the host's real answer, and so is a demand to log in.
const isOutage = ({ status }) => status >= 500 || status === 408 || status === 429;

const fetchWhole = async (file) => {
  // "no-cache" asks the host whether the file has changed.
  const response = await fetch(file, { cache: "no-cache", redirect: "manual" });
  // A connection can also stall after the headers.
  await response.clone().arrayBuffer();
  return response;
};

const MANUAL = `${PAGE}manual/`;
const openManual = () => caches.open(`glassraft ${MANUAL}`);

// Every visitor keeps the manual's text. Its pictures and source files are larger, and wait until it is opened.
const keepManual = async (isOpened) => {
  const [cache, listAddress] = [await openManual(), `${MANUAL}files.txt`];
  const response = await fetch(listAddress, { cache: "no-cache" });
  if (!response.ok) return;
  const list = await response.clone().text();
  const [version, ...names] = list.split("\n");
  // Some hosts answer every address with a page.
  if (!/^[0-9a-f]+$/.test(version)) return;
  const isCurrent = list === await (await cache.match(listAddress))?.text();
  const kept = (await cache.keys()).map((request) => request.url.slice(MANUAL.length));
  const isText = (name) => !/^source\/|^print\.|\.(png|gif)$/.test(name);
  const missing = names.filter((name) => (kept.includes(name) ? !isCurrent : isOpened || isText(name)));
  await cache.addAll(missing.map((name) => new Request(MANUAL + name, { cache: "no-cache" })));
  await Promise.all(kept.filter((name) => !names.includes(name)).map((name) => cache.delete(MANUAL + name)));
  await cache.put(listAddress, response);
};

const loadManual = async (request, address) => {
  const file = address.replace(/\/$/, "/index.html");
  const kept = await openManual().then((cache) => cache.match(file, { ignoreVary: true })).catch(() => undefined);
  if (!kept) return fetch(request);
  // A browser refuses to show a kept response that came by a redirect.
  const copy = new Response(kept.body, kept);
  return within(MAX_WAIT_MS, fetchWhole(address)).then((answer) => (isOutage(answer) ? copy : answer), () => copy);
};

const load = async (event, file) => {
  // Without its storage, the page still has to open from the network.
  const kept = await findKept(file).catch(() => undefined);
  if (hasHash(file)) return kept ?? (usesCopy ? within(MAX_RETRY_MS, fetch(event.request)) : fetch(event.request));
  if (kept && usesCopy && file !== PAGE) return kept;
  const fresh = fetchWhole(file);
  // A page that comes too late for this visit is kept for the next.
  if (file === PAGE) event.waitUntil(fresh.then((page) => page.ok && keep(page.clone())).catch(() => {}));
  if (!kept) return fresh;
  const response = await within(MAX_WAIT_MS, fresh).then((answer) => (isOutage(answer) ? kept : answer), () => kept);
  if (file === PAGE) usesCopy = response === kept;
  return response;
};

self.addEventListener("install", (event) => {
  self.skipWaiting();
  const page = fetch(PAGE, { cache: "no-cache" });
  event.waitUntil(page.then((response) => {
    if (!response.ok) throw new Error(`the page answers ${response.status}`);
    return keep(response);
  }));
});

self.addEventListener("message", (event) => {
  if (event.data === "keep the manual") event.waitUntil(keepManual(true).catch(() => {}));
});

self.addEventListener("fetch", (event) => {
  const address = event.request.url.split(/[?#]/)[0];
  const file = address === `${PAGE}index.html` ? PAGE : address;
  // The host may have other pages below this one.
  const isOurs = [PAGE, `${PAGE}start.js`].includes(file) || hasHash(file);
  if (event.request.method !== "GET") return;
  if (file.startsWith(MANUAL)) event.respondWith(loadManual(event.request, file));
  else if (isOurs) event.respondWith(load(event, file));
});
