// Imitates a browser that translates the page. `translate(style)` handles all texts that are new. A translation is the original with
// an invisible mark at its end, so the layout stays the same.

(() => {
  const MARK = '\u2060';
  const translated = new WeakMap();
  const isNew = text => text.data.trim() !== '' && translated.get(text) !== text.data;

  const translation = text => {
    const result = new Text(text.data + MARK);
    translated.set(result, result.data);
    return result;
  };

  const inFont = text => {
    const font = document.createElement('font');
    font.append(translation(text));
    return font;
  };

  const textsOf = element => [...element.childNodes].filter(child => child instanceof Text && isNew(child));

  const STYLES = {
    // Merges adjacent texts, and replaces each by an element.
    replace(element) {
      element.normalize();
      for (const text of textsOf(element)) {
        element.insertBefore(inFont(text), text);
        element.removeChild(text);
      }
    },
    // Keeps the nodes, but moves all words into the first of adjacent texts.
    overwrite(element) {
      for (const text of textsOf(element)) {
        for (let next = text.nextSibling; next instanceof Text; next = next.nextSibling) {
          text.data += next.data;
          next.data = '';
        }
        text.data += MARK;
        translated.set(text, text.data);
      }
    },
    // Builds each sentence again, with copies of the elements that stress a word.
    rebuild(element) {
      element.replaceChildren(...[...element.childNodes].map(child => {
        if (child instanceof Text) return translation(child);
        return child.matches('b, code, span[data-mark]') ? child.cloneNode(true) : child;
      }));
    },
  };

  window.translate = style => {
    for (const element of document.body.querySelectorAll(':not(svg *, textarea, option)')) {
      if (element.isConnected && textsOf(element).length > 0) STYLES[style](element);
    }
  };
})();
