// A function that says what keeps a mouse from clicking the element with a selector, or returns null if nothing does.
async selector => {
  // How many paints a transition may take before the element is reported as moving.
  const MAX_PAINTS = 60;
  const paint = window.testClock?.paint ?? (() => new Promise(resume => setTimeout(resume, 25)));
  const found = document.querySelector(selector);
  if (!found) return 'it does not exist';
  const element = found.closest('select') ?? found;
  const box = () => [...element.getClientRects()].find(it => it.width > 0 && it.height > 0);
  if (!box()) return 'it is hidden';

  // WebDriver clicks the middle of the part that is in the window.
  const middle = (start, end, size) => (Math.max(start, 0) + Math.min(end, size)) / 2;
  const elementAt = ({ left, right, top, bottom }) =>
    document.elementFromPoint(middle(left, right, innerWidth), middle(top, bottom, innerHeight));
  for (const block of ['nearest', 'center']) {
    if (!element.contains(elementAt(box()))) element.scrollIntoView({ block, inline: 'nearest', behavior: 'instant' });
  }

  for (let paints = 0; paints < MAX_PAINTS; paints++) {
    const before = JSON.stringify(box());
    await paint();
    if (!box()) return 'it has disappeared';
    if (JSON.stringify(box()) !== before) continue;
    const hit = elementAt(box());
    return element.contains(hit) ? null : `it is covered by ${hit?.cloneNode().outerHTML ?? 'the edge of the window'}`;
  }
  return 'it keeps moving';
}
