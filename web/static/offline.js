// Keeps the files of the page, so that it opens without a network after one visit.
//
// The page itself comes from the network if there is one, so an old version never hides a new one.
// It names its other files. Most names have a hash of the content: such a file never changes, and
// comes from the cache.

const PAGE = new URL("./", self.location.href).href;

// Pages below other paths of the same host have caches of their own.
const openCache = () => caches.open(`glassraft ${PAGE}`);

const hasHash = (file) => /-[0-9a-f]{8,}[._]/.test(file);

// Keeps a version of the page with its files, and deletes the files of others. If a file cannot be
// loaded, the version before stays complete.
const keep = async (page) => {
  const cache = await openCache();
  const html = await page.clone().text();
  const named = (pattern) => [...html.matchAll(pattern)].map(([, name]) => new URL(name, PAGE).href);
  const files = new Set(named(/(?:href|src|data-js|data-wasm)="([^"]+)"/g));
  const optional = named(/data-(?:texts|script|module)="([^"]+)"/g);
  const kept = (await cache.keys()).map((request) => request.url);
  // start.js keeps a language, or the module that opens hand-ins and traces, once it is used.
  // Its next version takes its place.
  const unhashed = (file) => file.replace(/-[0-9a-f]{8,}(?=\.\w+$)/, "");
  optional.filter((file) => kept.map(unhashed).includes(unhashed(file))).forEach((file) => files.add(file));
  const isKept = (file) => hasHash(file) && kept.includes(file);
  await cache.addAll([...files].filter((file) => !isKept(file)));
  await cache.put(PAGE, page);
  const old = kept.filter((file) => file !== PAGE && !files.has(file));
  await Promise.all(old.map((file) => cache.delete(file)));
};

const findKept = async (file) => (await openCache()).match(file, { ignoreVary: true });

const load = async (event, file) => {
  if (hasHash(file)) return (await findKept(file)) ?? fetch(event.request);
  try {
    // "no-cache" asks the host whether the file has changed.
    const response = await fetch(file, { cache: "no-cache", redirect: "manual" });
    if (file === PAGE && response.ok) event.waitUntil(keep(response.clone()));
    return response;
  } catch (error) {
    const kept = await findKept(file);
    if (kept === undefined) throw error;
    return kept;
  }
};

self.addEventListener("install", (event) => {
  self.skipWaiting();
  const page = fetch(PAGE, { cache: "no-cache" });
  event.waitUntil(page.then((response) => {
    if (!response.ok) throw new Error(`the page answers ${response.status}`);
    return keep(response);
  }));
});

self.addEventListener("fetch", (event) => {
  const address = event.request.url.split(/[?#]/)[0];
  const file = address === `${PAGE}index.html` ? PAGE : address;
  // The host may have other pages below this one.
  const isOurs = [PAGE, `${PAGE}start.js`].includes(file) || hasHash(file);
  if (isOurs && event.request.method === "GET") event.respondWith(load(event, file));
});
