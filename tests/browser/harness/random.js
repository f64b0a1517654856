// Derives the page's random numbers, and so the seed of a new run, from the `seed` of the test's window.

/* global seed */

// Each load gets other numbers, because they also identify saved sessions.
function countLoad() {
  try {
    sessionStorage.testLoads = Number(sessionStorage.testLoads ?? 0) + 1;
    return Number(sessionStorage.testLoads);
  } catch {
    // An empty page has no storage.
    return 0;
  }
}

// A linear congruential generator with the constants of Numerical Recipes, of which only the best eight bits are used.
let state = seed + countLoad();
function nextByte() {
  state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  return state >>> 24;
}

crypto.getRandomValues = array => {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  bytes.set(bytes.map(nextByte));
  return array;
};
