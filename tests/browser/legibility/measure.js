// Finds the texts of the page that cannot be read, because they lie on each other, lie under a shape, or are too small.
// Hit testing is slow, so it only decides what the boxes and the order of the elements leave open.

/* exported measure, cutTexts */

// Two texts collide if their letters share this many pixels in both directions.
const MIN_OVERLAP_PX = 2;
// A text is covered if this part of it is hidden.
const MIN_COVERED = 0.12;
// A paler text is not meant to be read, and a paler shape lets a text shine through.
const MIN_TEXT_OPACITY = 0.25;
const MIN_COVER_OPACITY = 0.8;
// Condensed letters have to keep this part of their width, as those of a condensed typeface do.
const MIN_KEPT_WIDTH = 0.75;
// The app rounds its sizes to a tenth of a pixel.
const ROUNDING_PX = 0.05;
const NEVER_PAINTED = new Set(['script', 'style', 'title', 'option', 'noscript', 'defs', 'line']);

const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });

function memoised(compute) {
  const results = new Map();
  return (...inputs) => {
    const key = inputs.join('\n');
    if (!results.has(key)) results.set(key, compute(...inputs));
    return results.get(key);
  };
}

// The canvas understands every notation of a colour. It ignores patterns and `none`, which hide nothing.
const alphaOf = memoised(paint => {
  canvas.reset();
  canvas.fillStyle = 'transparent';
  canvas.fillStyle = paint;
  canvas.fillRect(0, 0, 1, 1);
  return canvas.getImageData(0, 0, 1, 1).data[3] / 255;
});

// The parts of a line's height that these words leave empty above and below them.
const blankParts = memoised((font, words) => {
  canvas.font = font;
  const metrics = canvas.measureText(words);
  const height = metrics.fontBoundingBoxAscent + metrics.fontBoundingBoxDescent;
  return {
    above: (metrics.fontBoundingBoxAscent - metrics.actualBoundingBoxAscent) / height,
    below: (metrics.fontBoundingBoxDescent - metrics.actualBoundingBoxDescent) / height,
  };
});

function intersection(one, other) {
  const [left, right] = [Math.max(one.left, other.left), Math.min(one.right, other.right)];
  const [top, bottom] = [Math.max(one.top, other.top), Math.min(one.bottom, other.bottom)];
  return { left, right, top, bottom, width: right - left, height: bottom - top };
}

const touch = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
const isNoticeable = area => area.width >= MIN_OVERLAP_PX && area.height >= MIN_OVERLAP_PX;

// The size of an element's letters on the screen.
function fontPx(element, style) {
  const matrix = element.getScreenCTM?.();
  return parseFloat(style.fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : element.currentCSSZoom);
}

// The lines of a range. Chromium reports them as if `textLength` did not condense them, so the element's own box takes precedence.
function boxesOf(range, element) {
  const drawn = element.hasAttribute('textLength') ? element.getBoundingClientRect() : null;
  return [...range.getClientRects()].map(box => {
    const { left, right, width } = drawn ?? box;
    return { left, right, top: box.top, bottom: box.bottom, height: box.height, keptWidth: width / box.width };
  });
}

// The visible lines of a text node, each with the area of its letters.
function linesOf(node, style, { opacity, clip, drawing }) {
  const [element, words] = [node.parentElement, node.data.trim()];
  if (!words || !element.checkVisibility({ visibilityProperty: true })) return [];
  if (opacity * alphaOf(drawing ? style.fill : style.color) < MIN_TEXT_OPACITY) return [];
  const range = new Range();
  range.setStart(node, node.data.search(/\S/));
  range.setEnd(node, node.data.trimEnd().length);
  const { above, below } = blankParts(`${style.fontStyle} ${style.fontWeight} 100px ${style.fontFamily}`, words);
  const px = fontPx(element, style);
  return boxesOf(range, element)
    .map(box => ({ ...box, top: box.top + above * box.height, bottom: box.bottom - below * box.height }))
    .map(letters => ({ node, element, drawing, words, px, keptWidth: letters.keptWidth, area: intersection(letters, clip) }))
    .filter(line => isNoticeable(line.area));
}

// Collects the lines of text and the opaque shapes within an element, in the order of the document.
function collect(element, inherited, found) {
  if (NEVER_PAINTED.has(element.localName)) return;
  const style = getComputedStyle(element);
  const { display } = style;
  if (display === 'none') return;
  const own = { ...inherited, opacity: inherited.opacity * style.opacity };
  let alpha = 0;
  if (element instanceof SVGGeometryElement) {
    alpha = alphaOf(style.fill) * style.fillOpacity;
  } else if (!own.drawing) {
    // This is how the app hides what is only for screen readers.
    if (style.clipPath.startsWith('inset(50%')) return;
    if (style.position === 'fixed') own.clip = wholePage();
    if (style.overflow !== 'visible' && display !== 'inline' && display !== 'contents') {
      own.clip = intersection(own.clip, element.getBoundingClientRect());
    }
    if (element instanceof SVGSVGElement) own.drawing = element;
    alpha = alphaOf(style.backgroundColor);
  }
  if (alpha * own.opacity >= MIN_COVER_OPACITY && style.visibility === 'visible') {
    // The box of an `svg` within another one is that of its content, so its edges have to be found by hit testing.
    const isNested = own.drawing && element.ownerSVGElement !== own.drawing;
    const area = intersection(element.getBoundingClientRect(), own.clip);
    found.shapes.push({ element, drawing: own.drawing, isNested, area, linesBefore: found.lines.length });
  }
  for (let child = element.firstChild; child; child = child.nextSibling) {
    if (child.nodeType === Node.ELEMENT_NODE) collect(child, own, found);
    else if (child.nodeType === Node.TEXT_NODE) found.lines.push(...linesOf(child, style, own));
  }
}

// What the user has to scroll down to counts, too.
const wholePage = () => ({ left: 0, right: innerWidth, top: 0, bottom: Infinity });

const inSameDrawing = (shape, line) => line.drawing !== null && shape.drawing === line.drawing;

// Within a drawing, later elements are painted over earlier ones.
function mayCover(shape, line, number) {
  if (!touch(shape.area, line.area)) return false;
  if (inSameDrawing(shape, line)) return shape.linesBefore > number;
  return !shape.element.contains(line.element) && !line.element.contains(shape.element);
}

function covers(shape, line, { x, y }) {
  const { element, area } = shape;
  if (!touch(area, { left: x, right: x, top: y, bottom: y })) return false;
  if (element.isPointInFill?.(new DOMPoint(x, y).matrixTransform(element.getScreenCTM().inverse())) === false) return false;
  if (inSameDrawing(shape, line) && !shape.isNested) return true;
  const topDown = document.elementsFromPoint(x, y);
  return topDown.includes(element) && topDown.indexOf(element) < topDown.indexOf(line.element);
}

// Evenly spread points in an area, about one for each letter in each of three rows.
function probes({ left, top, width, height }) {
  const centres = count => Array.from({ length: count }, (_, place) => (place + 0.5) / count);
  const columns = Math.max(3, Math.min(Math.round(width / 5), 8));
  return centres(columns).flatMap(across => centres(3).map(down => ({ x: left + across * width, y: top + down * height })));
}

// Says where an element is in the page, by the two nearest classes.
function placeOf(element) {
  const inner = element.closest('[class]');
  return [inner?.parentElement?.closest('[class]'), inner].flatMap(it => it?.classList[0] ?? []).join(' > ');
}

const quoted = line => `“${line.words.slice(0, 40)}” (${placeOf(line.element)})`;

function coverFaults(line, number, shapes) {
  const suspects = shapes.filter(shape => mayCover(shape, line, number));
  if (suspects.length === 0) return [];
  const points = probes(line.area);
  const hits = points.flatMap(point => suspects.findLast(shape => covers(shape, line, point)) ?? []);
  if (hits.length < MIN_COVERED * points.length) return [];
  return [{ kind: 'covered', area: line.area, says: `${quoted(line)} is under a shape (${placeOf(hits[0].element)})` }];
}

function overlapFaults(line, number, lines) {
  return lines
    .filter((other, place) => place > number && other.node !== line.node && touch(line.area, other.area))
    .map(other => ({ kind: 'overlap', area: intersection(line.area, other.area), says: `${quoted(line)} overlaps ${quoted(other)}` }))
    .filter(fault => isNoticeable(fault.area));
}

function sizeFaults(line, minFontPx) {
  if (line.keptWidth < MIN_KEPT_WIDTH) {
    return [{ kind: 'small', area: line.area, says: `${quoted(line)} is condensed to ${Math.round(100 * line.keptWidth)}%` }];
  }
  if (line.px >= minFontPx - ROUNDING_PX) return [];
  return [{ kind: 'small', area: line.area, says: `${quoted(line)} has letters of ${line.px.toFixed(1)} px` }];
}

// Hit testing passes through elements that ignore the pointer, although they hide what is below them.
const hittable = new CSSStyleSheet();
hittable.replaceSync('* { pointer-events: auto !important } text, tspan { pointer-events: visible !important }');

// The faults of the page or of one of its parts as it is, and the size of its smallest letters.
function measure(minFontPx, part = document.body) {
  if (!document.adoptedStyleSheets.includes(hittable)) document.adoptedStyleSheets.push(hittable);
  const [lines, shapes] = [[], []];
  collect(part, { opacity: 1, clip: wholePage(), drawing: null }, { lines, shapes });
  if (lines.length === 0 && part === document.body) throw new Error('the page has no text');
  const faults = lines.flatMap((line, number) => [
    ...coverFaults(line, number, shapes),
    ...overlapFaults(line, number, lines),
    ...sizeFaults(line, minFontPx),
  ]);
  return { faults, smallestPx: Math.min(...lines.map(line => line.px)) };
}

// The box beyond whose sides an element is hidden. It is `null` if the user can scroll there, or if an ellipsis marks the cut.
function cuttingBox(element) {
  for (let outer = element; outer !== document.body; outer = outer.parentElement) {
    const style = getComputedStyle(outer);
    if (style.overflowX === 'visible' || style.display === 'inline' || style.display === 'contents') continue;
    const isKnown = ['auto', 'scroll'].includes(style.overflowX) || style.textOverflow === 'ellipsis';
    return isKnown ? null : outer.getBoundingClientRect();
  }
  return wholePage();
}

// The texts that lose letters at the side of the window or of an element around them, or that stick out of their button.
function cutTexts(part) {
  const lines = [];
  collect(part, { opacity: 1, clip: wholePage(), drawing: null }, { lines, shapes: [] });
  const isCut = ({ node, element }) => {
    const range = new Range();
    range.selectNode(node);
    const cut = cuttingBox(element);
    const limits = cut ? [cut, element.closest('button')?.getBoundingClientRect() ?? cut] : [];
    const isBeyond = box => limits.some(({ left, right }) => box.left < left - MIN_OVERLAP_PX || box.right > right + MIN_OVERLAP_PX);
    return boxesOf(range, element).some(isBeyond);
  };
  return lines.filter(isCut).map(line => `${quoted(line)} is cut`);
}
