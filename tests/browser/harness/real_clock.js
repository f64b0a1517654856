// Offers the waits of `owned_clock.js` in a page that keeps real time. This script has to run before those of the app.

// Painting is most of what the browser does, and a test needs no 60 pictures a second, so the app's frames come this late.
const FRAME_DELAY_MS = 64;
const CHECK_INTERVAL_MS = 25;

const request = requestAnimationFrame.bind(window);
const frameRequests = new Set();
const nextCheck = () => new Promise(resume => setTimeout(resume, CHECK_INTERVAL_MS));

window.cancelAnimationFrame = id => frameRequests.delete(id);
window.requestAnimationFrame = draw => {
  const id = setTimeout(() => request(nowMs => frameRequests.delete(id) && draw(nowMs)), FRAME_DELAY_MS);
  frameRequests.add(id);
  return id;
};

window.testClock = {
  realSetTimeout: setTimeout.bind(window),

  async pass(frames) {
    for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame);
  },

  async until(isMet, limitMs) {
    const endMs = performance.now() + limitMs;
    while (!await isMet()) {
      if (performance.now() > endMs) return false;
      await nextCheck();
    }
    return true;
  },
};
