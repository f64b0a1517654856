// Leads the app through a lesson, and measures each view at each pause. This script has to run before those of the app.
//
// Painting a pause takes far longer than measuring it. This script therefore delivers the animation frames and the
// changes of size itself, so that a whole lesson passes without the browser painting anything.

/* global measure, testClock */

// The longest wait for the page.
const MAX_FRAMES = 20000;
// Yew renders in a chain of microtasks that is shorter than this.
const MAX_MICROTASKS = 20;

const sizeListeners = new Map();
window.ResizeObserver = class extends ResizeObserver {
  constructor(listener) {
    super(listener);
    sizeListeners.set(this, listener);
  }

  disconnect() {
    super.disconnect();
    sizeListeners.delete(this);
  }
};

let changes = 0;
new MutationObserver(() => changes++).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });

const named = name => document.querySelector(`[data-testid="${name}"]`);
const pressNext = () => dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', cancelable: true }));

async function rendered() {
  for (let turn = 0; turn < MAX_MICROTASKS; turn++) await null;
}

async function repeatUntil(what, isMet, step = testClock.tick) {
  for (let frame = 0; !isMet(); frame++) {
    if (frame === MAX_FRAMES) throw new Error(`waited in vain for ${what} at ${location.hash}`);
    await step();
  }
}

// Lets the app work until it wants no further frame, and all of its parts know their sizes.
async function settle() {
  await rendered();
  let seen;
  await repeatUntil('a still page', () => seen === changes, async () => {
    await repeatUntil('the last frame', () => !testClock.wantsFrame());
    seen = changes;
    for (const animation of document.getAnimations()) {
      if (animation.effect.getComputedTiming().endTime < Infinity) animation.finish();
    }
    for (const listener of sizeListeners.values()) listener([]);
    await rendered();
  });
}

async function openAddress(address) {
  history.replaceState(null, '', address);
  dispatchEvent(new Event('hashchange'));
  await settle();
}

// Shows the views of the current pause one after the other. A pause whose question has a figure has only that.
async function* views() {
  const first = named('picture').dataset.picture;
  yield first;
  for (const name of ['cluster', 'logs', 'sequence'].filter(it => it !== first && named(`picture-${it}`))) {
    named(`picture-${name}`).click();
    await settle();
    if (named('picture').dataset.picture !== name) throw new Error(`the view ${name} does not open`);
    yield name;
  }
}

// Waits for the trials of a chart. Together they can outlast a script, so this yields `null` whenever the chart has grown.
async function* trials() {
  while (named('chart').dataset.done !== 'true') {
    const drawn = named('chart').textContent;
    await repeatUntil('more trials', () => named('chart').textContent !== drawn);
    yield null;
  }
  await settle();
}

// Shows everything of a lesson in turn, and yields its address. `suffix` is the end of each address.
async function* screens({ name, pauses, isTable }, suffix) {
  if (isTable) {
    const address = `#scene=${name}${suffix}`;
    await openAddress(address);
    await repeatUntil('all systems', () => named('side-by-side')?.dataset.done === 'true');
    await settle();
    yield address;
    pressNext();
    await settle();
    if (named('side-by-side').dataset.covered !== 'false') throw new Error('the verdicts are not shown');
    yield `${address} with its verdicts`;
    return;
  }
  await openAddress(`#scene=${name}&pause=1${suffix}`);
  for (let pause = 1; pause <= pauses; pause++) {
    if (pause > 1) {
      // The first press plays towards the pause, and the second skips to it.
      pressNext();
      pressNext();
      await settle();
    }
    if (!document.querySelector(`[data-pause="${pause}"]`)) throw new Error(`pause ${pause} is not shown`);
    if (named('chart')) yield* trials();
    for await (const view of views()) yield `#scene=${name}&pause=${pause}&picture=${view}${suffix}`;
  }
  if (named('stop-presenting')) {
    pressNext();
    await settle();
    if (!named('slide')) throw new Error('the takeaway is not shown');
    yield `#scene=${name}&pause=${pauses}${suffix} with its takeaway`;
  }
}

let unfinished = null;

// Returns `null` while a chart is growing, and the next call continues from there.
async function measureLesson(lesson, suffix, minFontPx) {
  const { walk, results } = (unfinished ??= { walk: screens(lesson, suffix), results: [] });
  for (let step = await walk.next(); !step.done; step = await walk.next()) {
    if (step.value === null) return null;
    results.push({ address: step.value, ...measure(minFontPx) });
  }
  unfinished = null;
  return results;
}

window.legibility = { measure, measureLesson, screens };
