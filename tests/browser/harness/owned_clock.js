// Gives a test the page's clock. This script has to run before those of the app.
//
// The app gets its animation frames and its timers only while the test waits, and every frame takes the same time. A test
// therefore finds the app in the same state on a fast machine and on a busy one.

const FRAME_MS = 80;
// The app works in slices of some milliseconds, which would never end if reading the clock took no time.
const READING_MS = 0.5;
// Painting is most of what the browser does, and the app needs it only to learn the sizes of its elements.
const FRAMES_PER_PAINT = 16;
// A page that is hidden or still loading is not painted.
const MAX_PAINT_MS = 500;
// Yew renders in a chain of microtasks that is shorter than this.
const MAX_MICROTASKS = 20;

const real = {
  now: performance.now.bind(performance),
  date: Date.now,
  setTimeout: setTimeout.bind(window),
  requestAnimationFrame: requestAnimationFrame.bind(window),
};

let frameStartMs = 0;
let nowMs = 0;
performance.now = () => (nowMs += READING_MS);

// The date orders what several pages have saved, so it catches up with the real one whenever the test waits. It stands still in
// between, or else Yew would interrupt its rendering after 16 ms.
let date = real.date();
Date.now = () => date;
const catchUp = () => (date = Math.max(date, real.date()));

const frameRequests = new Map();
const timers = new Map();
let lastId = 0;

function add(list, item) {
  list.set(++lastId, item);
  return lastId;
}

window.requestAnimationFrame = draw => add(frameRequests, draw);
window.cancelAnimationFrame = id => frameRequests.delete(id);
window.setTimeout = (call, delayMs = 0) => add(timers, { call, dueMs: frameStartMs + delayMs });
window.setInterval = (call, periodMs = 0) => add(timers, { call, dueMs: frameStartMs + periodMs, periodMs });
window.clearTimeout = window.clearInterval = id => timers.delete(id);

// The app lets the browser move heartbeats, and says by its own clock when each movement starts. Such an animation follows that clock.
const animationStarts = new Map();
Object.defineProperty(Animation.prototype, 'startTime', {
  ...Object.getOwnPropertyDescriptor(Animation.prototype, 'startTime'),
  set(startMs) {
    animationStarts.set(this, startMs);
    this.pause();
    this.currentTime = frameStartMs - startMs;
  },
});

function moveAnimations() {
  for (const [animation, startMs] of animationStarts) {
    if (animation.playState === 'idle') animationStarts.delete(animation);
    else animation.currentTime = frameStartMs - startMs;
  }
}

// The clock stops while the browser reads or writes, so that a slow disk or network cannot run into the app's timeouts.
let transfers = 0;

function stopDuring(owner, method, ending = promise => promise) {
  const original = owner?.[method];
  if (!original) return;
  owner[method] = function (...given) {
    const result = original.apply(this, given);
    transfers++;
    Promise.allSettled([ending(result)]).then(() => transfers--);
    return result;
  };
}

const anyEvent = (...names) => target => new Promise(end => names.forEach(name => target.addEventListener(name, end)));
stopDuring(window, 'fetch');
stopDuring(WebAssembly, 'instantiateStreaming');
stopDuring(navigator.locks, 'query');
stopDuring(IDBFactory.prototype, 'open', anyEvent('success', 'error', 'blocked'));
stopDuring(IDBDatabase.prototype, 'transaction', anyEvent('complete', 'abort'));
for (const { prototype } of [Response, Blob]) {
  stopDuring(prototype, 'text');
  stopDuring(prototype, 'arrayBuffer');
}

async function finishTransfers(endMs = Infinity) {
  while (transfers > 0 && real.now() < endMs) await new Promise(resume => real.setTimeout(resume));
}

// Calls the app, and lets it render. An error reaches the console, as it would from the browser's own callbacks.
async function deliver(call) {
  try {
    call(frameStartMs);
  } catch (error) {
    reportError(error);
  }
  for (let turn = 0; turn < MAX_MICROTASKS; turn++) await null;
}

const embeddedClocks = () => [...document.getElementsByTagName('iframe')].flatMap(it => it.contentDocument?.defaultView.testClock ?? []);

const clock = {
  // How many frames have passed.
  frames: 0,
  realSetTimeout: real.setTimeout,
  wantsFrame: () => frameRequests.size > 0,
  wantsTime: () => transfers === 0 && (frameRequests.size + timers.size > 0 || embeddedClocks().some(it => it.wantsTime())),

  // Lets the browser paint and report new sizes, while no time passes for the app.
  paint: () => new Promise(done => {
    real.requestAnimationFrame(() => real.setTimeout(done));
    real.setTimeout(done, document.hidden ? 0 : MAX_PAINT_MS);
  }),

  // Lets one frame pass without painting it.
  async tick() {
    clock.frames++;
    frameStartMs = nowMs = Math.max(nowMs, frameStartMs + FRAME_MS);
    catchUp();
    const due = [...timers].filter(([, timer]) => timer.dueMs <= frameStartMs);
    for (const [id, timer] of due.sort(([, one], [, other]) => one.dueMs - other.dueMs)) {
      if (!timers.delete(id)) continue;
      if ('periodMs' in timer) timers.set(id, { ...timer, dueMs: frameStartMs + timer.periodMs });
      await deliver(timer.call);
    }
    for (const [id, draw] of [...frameRequests]) {
      if (frameRequests.delete(id)) await deliver(draw);
    }
    moveAnimations();
    for (const embedded of embeddedClocks()) {
      if (embedded.wantsTime()) await embedded.tick();
    }
  },

  async pass(frames) {
    await clock.paint();
    for (let frame = 0; frame < frames; frame++) {
      await finishTransfers();
      await clock.tick();
    }
    await clock.paint();
  },

  // Lets frames pass up to the first one in which a condition holds. Returns whether it did so within the real time given.
  async until(isMet, limitMs) {
    catchUp();
    const result = await clock.passUntil(isMet, limitMs);
    // What the test causes next is saved later than what it has waited for, even if the app is done before the next wait.
    date = Math.max(date + 1, real.date());
    return result;
  },

  async passUntil(isMet, limitMs) {
    const endMs = real.now() + limitMs;
    const isMetAtRest = async () => {
      await finishTransfers(endMs);
      if (await isMet()) return true;
      // The condition itself may have read the database.
      await finishTransfers(endMs);
      return false;
    };
    if (await isMet()) return true;
    do {
      await clock.paint();
      if (await isMetAtRest()) return true;
      for (let frame = 0; frame < FRAMES_PER_PAINT && clock.wantsTime(); frame++) {
        await clock.tick();
        if (await isMetAtRest()) return clock.paint().then(() => true);
      }
    } while (real.now() < endMs);
    return false;
  },
};

window.testClock = clock;
