// Gives the app its animation frames in a test. This script has to run before those of the app.
//
// Painting is most of what the browser does, and a test needs no 60 pictures a second, so the browser's own frames come
// late. While a test waits for a condition, it does not even wait for those: it delivers the frames at once, and moves
// the app's clock on as if they had taken their time. The app thus passes through the same states without painting them.

const DELAY_MS = 64;
// The delay, and the wait for the browser's next frame after it.
const FRAME_MS = 80;
// After this many frames the browser gets a turn, because the test may be waiting for a timer, a file or the network.
const MAX_HURRIED_FRAMES = 8;
// Yew renders in a chain of microtasks that is shorter than this.
const MAX_MICROTASKS = 20;

const request = window.requestAnimationFrame.bind(window);
const realNow = performance.now.bind(performance);
const requested = new Map();
let skippedMs = 0;

function deliver(id) {
  const draw = requested.get(id);
  cancel(id);
  draw?.(performance.now());
}

function cancel(id) {
  clearTimeout(id);
  requested.delete(id);
}

async function hurryFrame() {
  // Yew interrupts its work for the browser to paint whenever this clock has advanced by 16 ms.
  const [clock, startMs] = [Date.now, Date.now()];
  Date.now = () => startMs;
  skippedMs += FRAME_MS;
  try {
    [...requested.keys()].forEach(deliver);
    for (let turn = 0; turn < MAX_MICROTASKS; turn++) await null;
  } finally {
    Date.now = clock;
  }
}

performance.now = () => realNow() + skippedMs;
window.cancelAnimationFrame = cancel;
window.requestAnimationFrame = draw => {
  const id = setTimeout(() => request(() => deliver(id)), DELAY_MS);
  requested.set(id, draw);
  return id;
};

// For `Session::wait_for` in tests/support/webdriver/. Returns whether the condition was met.
window.hurryUntil = async isMet => {
  for (let frame = 0; frame < MAX_HURRIED_FRAMES && requested.size > 0; frame++) {
    await hurryFrame();
    if (await isMet()) return true;
  }
  return false;
};
