// Measures of the page for viewports.rs. The functions that it calls return a list of what is wrong.

const all = selector => [...document.querySelectorAll(selector)];
const id = name => `[data-testid="${name}"]`;
const one = name => document.querySelector(id(name));
const NAMES = '[data-testid^="node-"] > .name';
// The longest wait for the page. It is less than the browser's limit for a script.
const LIMIT_MS = 20000;
const box = it => it.getBoundingClientRect();
const unless = (isRight, fault) => (isRight ? [] : [fault]);
const overlap = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;

// How much of an element's height is in the window, and not cut by an element around it.
function heightInSight(it) {
  let { top, bottom } = box(it);
  for (let outer = it.parentElement; outer !== document.body; outer = outer.parentElement) {
    if (getComputedStyle(outer).overflowY === 'visible') continue;
    top = Math.max(top, box(outer).top);
    bottom = Math.min(bottom, box(outer).bottom);
  }
  return Math.min(bottom, innerHeight) - Math.max(top, 0);
}

const isInSight = it =>
  box(it).height > 0 && heightInSight(it) >= box(it).height - 1 && box(it).left >= -1 && box(it).right <= innerWidth + 1;

const outOfSight = selectors => selectors.flatMap(part => unless(all(part).every(isInSight), `${part} is out of sight`));

function isUncovered(it) {
  const { x, y, width, height } = box(it);
  return it.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

function unsettled(height) {
  const picture = one('picture');
  const drawn = picture?.querySelector('svg');
  const hasSize = !picture || (drawn?.clientWidth === picture.clientWidth && drawn.clientHeight === picture.clientHeight);
  // The caption learns the width of the switch only after both have been drawn.
  const hasRoom = it => one('event').style.getPropertyValue('--switch') === `${it.clientWidth}px`;
  return [
    ...unless(innerHeight === height && hasSize, 'the page has not taken the size of the window'),
    ...unless(all('.picture-switch').every(hasRoom), 'the caption has not made room for the switch'),
  ];
}

function headline() {
  const sentence = one('sentence');
  const isAbove = box(sentence).bottom <= box(one('picture')).top + 1;
  const button = [...document.querySelectorAll('.picture-switch, .next-picture')].find(it => it.offsetWidth);
  const isBeside = !button || box(sentence).right <= box(button).left + 10;
  return [
    ...unless(!sentence.textContent || (isAbove && isInSight(sentence)), 'the sentence is cut'),
    ...unless(isBeside, 'a button covers the sentence'),
  ];
}

// If the text may scroll, two of its lines are in sight.
function pause(mayScroll) {
  const explanation = one('explanation');
  const text = explanation.parentElement;
  const question = id('question');
  const buttons = all('.lesson-buttons button');
  const next = one('lesson-next') ?? one('lesson-reveal');
  const holdsFor = (selector, isRight) => all(selector).every(isRight);
  const parts = [`${question} h3`, `${question} li`, id('remember'), ...buttons.map(it => id(it.dataset.testid))];
  // Beneath a picture, the text takes none of the picture's two fifths of the height, and scrolls if the rest is too little.
  const isBeneath = innerHeight > innerWidth;
  const hasAllRoom = isBeneath && box(one('picture')).height <= 0.42 * innerHeight;
  const leastText = isBeneath ? 55 : 35;
  // A first sentence that has become the caption stays here only for screen readers.
  const isRead = mayScroll || hasAllRoom
    ? heightInSight(text) >= Math.min(text.scrollHeight, leastText)
    : !explanation.querySelector(':scope > :not(.unseen)') || holdsFor(id('explanation'), isInSight);
  return [
    ...parts.flatMap(part => unless(holdsFor(part, isInSight), `${part} is out of sight`)),
    ...unless(holdsFor(`${question} li, ${id('remember')}`, it => !overlap(box(it), box(next))), 'a button covers a text'),
    ...unless(next.scrollWidth <= next.clientWidth + 1, 'a label is cut'),
    ...unless(isRead, 'the explanation is cut'),
    ...unless(!isBeneath || box(one('picture')).height >= 0.3 * innerHeight, 'the picture is too low'),
    ...headline(),
  ];
}

// A picture of at least this height stands beside the panel, and a finger hits every button.
function low(height) {
  const picture = box(one('picture'));
  const buttons = all(`${id('lesson')} button:enabled, [data-testid^="try-"], ${id('app-menu')}`);
  const isLarge = it => box(it).height === 0 || box(it).height >= 44;
  return [
    ...outOfSight([id('picture'), NAMES, id('app-menu')]),
    ...unless(picture.height >= height && picture.width >= 350, `the picture has ${picture.width}×${picture.height}`),
    ...unless(picture.right <= box(one('panel')).left, 'the picture is not beside the panel'),
    ...unless(buttons.every(isLarge), 'a button is too low'),
    ...unless(document.documentElement.scrollWidth <= innerWidth, 'the page scrolls sideways'),
  ];
}

function firstView() {
  const begin = one('start-here');
  return [
    ...unless(isInSight(begin) && isUncovered(begin), 'the first lesson is out of sight'),
    ...outOfSight([id('try-put'), id('step-write')]),
    ...headline(),
  ];
}

function systems(isCovered) {
  const table = one('side-by-side');
  const isWithin = it => box(it).width > 0 && box(it).right <= innerWidth;
  const button = one('show-verdicts');
  return [
    ...unless(table.dataset.covered === String(isCovered), 'the verdicts have not changed'),
    ...unless(all(id('verdict')).every(isWithin), 'a verdict is beside the window'),
    ...unless(document.documentElement.scrollWidth <= innerWidth, 'the page scrolls sideways'),
    ...unless(!isCovered || (isInSight(button) && isUncovered(button)), 'the button is out of sight'),
  ];
}

function typing() {
  const parts = [id('picture'), id('console-input'), id('console-output')];
  const nodes = all(NAMES);
  return [
    ...outOfSight(parts),
    ...unless(nodes.every(node => isInSight(node) && !overlap(box(node), box(one('console-output')))), 'a node is hidden'),
    ...unless(isUncovered(one('picture')) && isUncovered(one('console-input')), 'picture or prompt is covered'),
    ...unless(box(one('picture')).height >= 240, 'the picture is too low'),
  ];
}

// Values of four letters are whole, and no word in flight covers the name of a node or what a leader counts.
function crowded() {
  const words = all('[data-testid^="message-"] text').filter(it => it.textContent.length > 4);
  const below = all('[data-testid^="head-"] text, [data-testid^="front-"] text');
  return [
    ...unless(all('[data-value]').every(it => !/^.….$/.test(it.dataset.value)), 'a value is cut'),
    ...unless(words.every(word => below.every(it => !overlap(box(word), box(it)))), 'a message covers a text'),
  ];
}

// Waits until a condition holds, and returns whether it did so in time.
async function until(isMet, limitMs) {
  return testClock.until(isMet, limitMs);
}

// What a measure finds wrong in a window of a new size, for which the page takes some frames.
async function afterResize(height, measure) {
  const SETTLED_MS = 3000;
  if (!(await until(() => unsettled(height).length === 0, LIMIT_MS))) return unsettled(height);
  let found;
  await until(() => (found = [...unsettled(height), ...measure()]).length === 0, SETTLED_MS);
  return found;
}

// Changes the language, and returns whether the page has been made anew in it.
async function showLanguage(tag, height) {
  const before = one('picture');
  const isShown = () => document.documentElement.lang === tag && !before.isConnected && unsettled(height).length === 0;
  glassraftLanguages.choose(tag);
  dispatchEvent(new Event('hashchange'));
  return until(isShown, LIMIT_MS);
}

// What a measure finds wrong in each language, in a window of a new size. A change of language is expensive, so this
// begins with the one that is shown, and leaves the page in the last one.
async function inAllLanguages(height, measure) {
  const tags = all('meta[name="glassraft-language"]').map(it => it.lang);
  const shown = tags.indexOf(document.documentElement.lang);
  const found = unless(tags.length > 1 && shown >= 0, 'the page does not name its languages');
  const add = (tag, faults) => found.push(...faults.map(fault => `${tag}: ${fault}`));
  add(tags[shown], await afterResize(height, measure));
  for (const tag of [...tags.slice(shown + 1), ...tags.slice(0, shown)]) {
    add(tag, (await showLanguage(tag, height)) ? measure() : ['the page has not changed its language']);
  }
  return found;
}

// Returns to English, in which the tests find their way through the page.
async function inEnglish() {
  const isShown = document.documentElement.lang === 'en' || (await showLanguage('en', innerHeight));
  return unless(isShown, 'the page has not returned to English');
}
