// The part of a random walk that runs in the page. This script has to run before those of the app.

/* global testClock */

(() => {
  const CONTROLS = 'button, a[href], input, select, textarea, summary, [tabindex="0"], [role=button], [role=option]';
  const FIELDS = 'textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])';
  // What opens over the page or in place of the caption, and so must close by Escape.
  const OPENED = 'select:open, dialog[open], .dropdown-panel, .menu, .view-prompt, .hand, .answer-buttons, .notice, '
    + '[data-testid=mark-card], [data-testid=futures], [data-testid=no-return][aria-expanded=true], [data-testid=blank]';
  const CHOSEN = 'main :is(.question, .part) [aria-pressed=true]';
  // After so many frames, the address has caught up with the screen.
  const ADDRESS_FRAMES = 6;
  // How many targets are compared to find one that the walk has rarely visited.
  const CANDIDATES = 3;
  // How many points are tried to find a part of a picture that reacts to the pointer.
  const MAX_PROBES = 40;

  // The walk stays in its tab and in the app. Only the speaker's window, which has no address, may open.
  const open = window.open;
  window.open = (address, ...rest) => address ? null : open(address, ...rest);
  addEventListener('click', event => {
    const link = event.target.closest?.('a[href]:not([download])');
    if (link && (link.target || !link.getAttribute('href').startsWith('#'))) event.preventDefault();
  });

  let hasDrawn = false;
  new MutationObserver(changes => {
    // Unlike an attribute, which the browser may set, only the app changes nodes and texts.
    hasDrawn ||= changes.length > 0;
  }).observe(document, { subtree: true, childList: true, characterData: true });

  // Controls that differ only in a number, such as the nodes, have the same name.
  const nameOf = element => {
    const holder = element.closest('[data-testid]');
    const own = holder === element ? '' : ` ${element.localName}.${element.classList[0] ?? element.textContent.slice(0, 24).toWellFormed()}`;
    return `${holder?.dataset.testid ?? ''}${own}`.replace(/\d+/g, 'N');
  };

  const isShown = element => element.checkVisibility({ visibilityProperty: true });

  const frontmost = () => [...document.querySelectorAll('dialog:modal')].at(-1) ?? document;

  const shownFields = () => [...frontmost().querySelectorAll(FIELDS)].filter(it => !it.disabled && !it.readOnly && isShown(it));

  const named = name => document.querySelector(`[data-testid=${name}]`);

  const targetAt = (x, y, element) => {
    const kind = element.matches('select') ? 'list' : element.matches(FIELDS) ? 'field' : 'other';
    return { name: nameOf(element), kind, at: { x: Math.round(x), y: Math.round(y) } };
  };

  // A random point of a control, after scrolling to it. Returns null if something covers it there.
  const aimAt = (control, random) => {
    control.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
    const box = control.getClientRects()[0];
    if (!box) return null;
    const x = Math.round(box.left + box.width * (0.1 + 0.8 * random()));
    const y = Math.round(box.top + box.height * (0.1 + 0.8 * random()));
    return control.contains(document.elementFromPoint(x, y)) ? targetAt(x, y, control) : null;
  };

  const pickControl = (random, visits) => {
    const all = [...frontmost().querySelectorAll(CONTROLS)].filter(it => !it.disabled && isShown(it));
    const left = [...Map.groupBy(all, nameOf)];
    while (left.length > 0) {
      const places = Array.from({ length: CANDIDATES }, () => Math.floor(random() * left.length));
      const [rarest] = places.sort((one, other) => (visits[left[one][0]] ?? 0) - (visits[left[other][0]] ?? 0));
      const [[, controls]] = left.splice(rarest, 1);
      const target = aimAt(controls[Math.floor(random() * controls.length)], random);
      if (target) return target;
    }
    return null;
  };

  // A point at which the cursor promises a reaction, or else any point.
  const pickPoint = random => {
    for (let probe = 1; ; probe++) {
      const x = Math.floor(random() * document.documentElement.clientWidth);
      const y = Math.floor(random() * document.documentElement.clientHeight);
      const element = document.elementFromPoint(x, y) ?? document.body;
      const reacts = !['auto', 'default'].includes(getComputedStyle(element).cursor) && !element.closest('button');
      if (reacts || probe === MAX_PROBES) return targetAt(x, y, element);
    }
  };

  window.walk = {
    // `visits` says how often the walk has picked each name.
    pick(seed, visits) {
      // A linear congruential generator with the constants of Numerical Recipes.
      let state = seed;
      const random = () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
      return (random() < 0.75 && pickControl(random, visits)) || pickPoint(random);
    },

    // A headless browser shows no options to click on.
    choose(x, y, place) {
      const list = document.elementFromPoint(x, y);
      const options = [...list.options].filter(option => !option.disabled);
      if (list.disabled || options.length === 0) return;
      list.focus();
      options[place % options.length].selected = true;
      for (const name of ['input', 'change']) list.dispatchEvent(new Event(name, { bubbles: true }));
    },

    // Selects the text of a field, so that typing replaces it. Returns whether there are so many fields.
    selectField(place) {
      const field = shownFields()[place];
      field?.focus();
      field?.select();
      return !!field;
    },

    // What a student is working on, with the chosen answers, or null on any other screen.
    work() {
      const chosen = [...document.querySelectorAll(CHOSEN)].map(it => it.dataset.testid);
      const [quiz, lesson, exercise, task] = ['quiz', 'lesson', 'exercise', 'task'].map(named);
      if (quiz) return `question ${quiz.dataset.number} of a quiz, from ${quiz.dataset.lesson}: ${chosen}`;
      if (exercise) return `${exercise.dataset.question}: ${chosen}, ${named('feedback')?.dataset.right}`;
      if (task) return `the task ${location.hash.split('&')[0]}`;
      // The pauses of a lecture or of a generated question's lesson are not in a lesson's address.
      if (lesson && /^#(scene|lesson)=/.test(location.hash)) return `${lesson.ariaLabel}, pause ${lesson.dataset.pause}: ${chosen}`;
      return null;
    },

    async settledWork() {
      await testClock.pass(ADDRESS_FRAMES);
      return this.work();
    },

    async look(frames) {
      await testClock.pass(frames);
      const opened = [...document.querySelectorAll(OPENED)].filter(isShown);
      const state = { hasDrawn, open: opened.map(nameOf), hasFields: shownFields().length > 0 };
      hasDrawn = false;
      return state;
    },
  };
})();
