// Leads the app through a lesson, and measures each view at each pause. This script has to run before those of the app.
//
// Painting a pause takes far longer than measuring it. This script therefore delivers the animation frames and the
// changes of size itself, so that a whole lesson passes without the browser painting anything.

/* global cutTexts, measure, testClock, touch */

// The longest waits for the page, in frames and in real time.
const MAX_FRAMES = 20000;
const MAX_WAIT_MS = 20000;
// A screen takes fewer frames than this to prepare its run and learn its sizes.
const FRAMES_TO_APPEAR = 6;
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

async function finishLayout() {
  for (const animation of document.getAnimations()) {
    if (animation.effect.getComputedTiming().endTime < Infinity) animation.finish();
  }
  for (const listener of sizeListeners.values()) listener([]);
  await rendered();
}

// Lets the app work until it wants no further frame, and all of its parts know their sizes.
async function settle() {
  await rendered();
  let seen;
  await repeatUntil('a still page', () => seen === changes, async () => {
    await repeatUntil('the last frame', () => !testClock.wantsFrame());
    seen = changes;
    await finishLayout();
  });
}

// Lets a screen appear. It need not come to rest, because a task plays for ever.
async function appear() {
  await rendered();
  for (let frame = 0; frame < FRAMES_TO_APPEAR; frame++) {
    await testClock.tick();
    await finishLayout();
  }
}

async function openAddress(address, wait = settle) {
  history.replaceState(null, '', address);
  dispatchEvent(new Event('hashchange'));
  await wait();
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

// A page scrolls beneath the bars that stay in their places, so each of those is measured by itself.
function faultsBesideBars(part, minFontPx) {
  const staysInPlace = element => element.checkVisibility() && ['fixed', 'sticky'].includes(getComputedStyle(element).position);
  const bars = [...part.querySelectorAll('*')].filter(staysInPlace);
  const isBeside = ({ area }) => bars.every(bar => !touch(area, bar.getBoundingClientRect()));
  const own = bars.flatMap(bar => measure(minFontPx, bar).faults);
  return [...measure(minFontPx, part).faults.filter(isBeside), ...own];
}

async function dropFile(text) {
  const before = document.querySelector('main').textContent;
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], 'file'));
  named('app').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
  await testClock.until(() => document.querySelector('main').textContent !== before, MAX_WAIT_MS);
  await appear();
}

// Opens an address, drops a file there, clicks the named elements in turn, and returns the faults of what is then on top.
async function measureScreen(address, file, clicks, minFontPx) {
  for (const dialog of document.querySelectorAll('dialog[open]')) dialog.close();
  await openAddress(address, appear);
  if (file) await dropFile(file);
  for (const name of clicks) {
    if (!await testClock.until(() => named(name), MAX_WAIT_MS)) throw new Error(`there is no ${name}`);
    named(name).click();
    await appear();
  }
  const top = document.querySelector('dialog[open]') ?? document.body;
  const isTooWide = top.scrollWidth > top.clientWidth + 1;
  return [...faultsBesideBars(top, minFontPx).map(fault => fault.says), ...cutTexts(top), ...(isTooWide ? ['it scrolls sideways'] : [])];
}

window.legibility = { measure, measureLesson, measureScreen, screens };
