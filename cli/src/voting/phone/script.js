// The page of a phone. It is written for old browsers, too: without modules, promises or arrow functions.
(function () {
  "use strict";

  var KEY = "glassraft.phone";
  // How long to wait before the next try to connect, in ms.
  var FIRST_WAIT = 500, LONGEST_WAIT = 5000;
  // A connection that has said nothing for so long after a tap is broken, in ms.
  var NO_REPLY = 4000;
  // The WebSocket code that tells the server to stop counting this phone.
  var PAGE_CLOSED = 4000;
  // The WebSocket code for "going away", with which the server ends the class.
  var CLASS_ENDED = 1001;

  // The messages of web/texts/*/phone.ftl, by language.
  var WORDS = {/*words*/};

  var socket = null, wait = FIRST_WAIT, retry = 0, silence = 0;
  // The last message, and the texts of the screen, which come less often.
  var now = {}, texts = {};
  // The answer that has not arrived yet.
  var tapped = null;
  // What the phone has to say until something new happens.
  var note = "", lost = "", made = "";
  // Whether the class has ended. The phone keeps trying to connect, because the lecturer may open another.
  var has_ended = false;
  var id = ownNumber(), language = ownLanguage();

  function $(name) { return document.getElementById(name); }

  // Returns the language in the address, or else the phone's first language that WORDS has. If it returns "", the
  // server sends the projector's texts.
  function ownLanguage() {
    var inAddress = /[#&]lang=([\w-]+)/.exec(location.hash), known = Object.keys(WORDS);
    var wishes = (inAddress ? [inAddress[1]] : []).concat(navigator.languages || navigator.language);
    for (var i = 0; i < wishes.length; i++) {
      var wish = String(wishes[i]).toLowerCase();
      var same = known.filter(function (tag) { return tag.toLowerCase() === wish; });
      var related = known.filter(function (tag) { return tag.split("-")[0] === wish.split("-")[0]; });
      if (related.length) { return same[0] || related[0]; }
    }
    return "";
  }

  function word(name, given) {
    var text = (WORDS[language] || {})[name] || WORDS.en[name];
    return text.replace(/\{([a-z]+)\}/g, function (all, argument) { return given[argument]; });
  }

  // Says why the server closed the connection. WebSocket code 1013 means "try again later".
  function refusal(event) {
    var name = event.code === 1013 ? "class-full" : "refused";
    return word(name, { reason: event.reason, phones: event.reason.replace(/\D/g, "") });
  }

  // A phone counts once, so its number is shared by its tabs and outlasts them.
  function ownNumber() {
    var number = null;
    try { number = localStorage.getItem(KEY); } catch (ignored) { /* Private tabs may have no storage. */ }
    if (!number) {
      var bytes = new Uint8Array(16);
      crypto.getRandomValues(bytes);
      number = "";
      for (var i = 0; i < bytes.length; i++) { number += (256 + bytes[i]).toString(16).slice(1); }
      try { localStorage.setItem(KEY, number); } catch (ignored) { /* A reload is another phone then. */ }
    }
    return number;
  }

  function connect() {
    clearTimeout(retry);
    if (socket) { socket.onclose = null; socket.close(); }
    var opened = socket = new WebSocket((location.protocol === "https:" ? "wss://" : "ws://") + location.host + "/vote?" + id + "&" + language);
    opened.onopen = send;
    opened.onmessage = function (event) { clearTimeout(silence); receive(JSON.parse(event.data)); };
    opened.onclose = function (event) {
      socket = null;
      clearTimeout(silence);
      has_ended = has_ended || event.code === CLASS_ENDED && Boolean(event.reason);
      if (has_ended) { now = {}; tapped = null; texts = { dark: texts.dark, sentence: [[word("class-ended")]] }; showPicture(null); }
      note = has_ended ? "" : event.reason ? refusal(event) : word(tapped ? "answer-kept" : "reconnecting");
      show();
      retry = setTimeout(connect, wait * (0.5 + Math.random()));
      wait = Math.min(wait * 2, LONGEST_WAIT);
    };
  }

  // A phone that wakes up does not know that its connection has ended.
  function wake() {
    if (document.visibilityState !== "hidden") { connect(); }
  }

  // Sends the answer, also one that was tapped without a network.
  function send() {
    if (tapped && socket && socket.readyState === 1) {
      socket.send(JSON.stringify(tapped));
      clearTimeout(silence);
      silence = setTimeout(connect, NO_REPLY);
    }
  }

  function receive(message) {
    if (has_ended) { texts = {}; }
    has_ended = false;
    note = "";
    wait = FIRST_WAIT;
    if (message.ballot !== now.ballot || message.open !== now.open) { lost = ""; }
    if (message.screen) { texts = message.screen; }
    if (message.picture !== undefined) { showPicture(message.picture); }
    now = message;
    if (tapped) {
      var is_counted = message.ballot === tapped.ballot && message.yours[tapped.vote] === tapped.answer;
      var is_open = message.ballot === tapped.ballot && message.open === tapped.vote;
      if (is_counted) { tapped = null; }
      else if (!is_open || message.late) { tapped = null; lost = word("too-late"); }
    }
    if (typeof now.open === "number") { stopExploring(); }
    show();
  }

  function showPicture(number) {
    $("picture").hidden = number === null;
    if (number !== null) { $("picture").src = "/picture/" + number + "?" + language; }
  }

  function say(element, text) {
    if (element.textContent !== text) { element.textContent = text; }
    element.hidden = !text;
  }

  // Texts come as pairs: the letters, and what they are. Screen readers read what is written again.
  function write(element, spans) {
    var text = JSON.stringify(spans || []);
    if (element.written === text) { return; }
    element.written = text;
    element.textContent = "";
    (spans || []).forEach(function (span) {
      var tag = { code: "code", strong: "b", node: "b", heading: "b", line: "span", rule: "span", broken: "s", values: "code" }[span[1]];
      var part = tag ? document.createElement(tag) : document.createTextNode(span[0]);
      if (tag) { part.textContent = span[0]; part.className = span[1]; }
      element.appendChild(part);
    });
    element.hidden = !spans || !spans.length;
  }

  function show() {
    var is_open = typeof now.open === "number", result = now.result, again = now.open === 1;
    document.documentElement.className = texts.dark ? "dark" : "";
    document.body.className = is_open ? "voting" : "";
    $("title").textContent = texts.title || "Glassraft";
    $("step").textContent = texts.step || "";
    write($("sentence"), texts.sentence || [[word(now.of === undefined ? "connecting" : "joined")]]);
    $("ask").hidden = !texts.question;
    write($("topic"), again ? [[word("convince")]] : null);
    write($("question"), texts.question);
    showAnswers(is_open, result);
    write($("reason"), result && result.reason);
    $("explore").hidden = !(result && result.run);
    var yours = tapped || now.yours && (typeof now.yours[now.open] === "number");
    $("tap").hidden = !is_open || Boolean(yours);
    say($("notice"), note || lost || (tapped ? word("sending") : ""));
    say($("foot"), footnote(is_open, again, yours));
  }

  function footnote(is_open, again, yours) {
    if (!is_open) { return now.closed && !now.result ? word("closed") : ""; }
    var count = word(again ? "answered-again" : "answered", { answered: now.answered, phones: now.of });
    return yours ? word("may-change", { count: count }) : count;
  }

  // The buttons stay the same while texts do: a finger may be on one of them.
  function makeAnswers() {
    var list = $("answers"), text = JSON.stringify(texts.answers);
    if (text === made) { return; }
    made = text;
    list.textContent = "";
    (texts.answers || []).forEach(function (answer, index) {
      var item = document.createElement("li"), button = document.createElement("button");
      var letter = document.createElement("b"), text = document.createElement("span");
      button.type = "button";
      letter.textContent = String.fromCharCode(65 + index);
      write(text, answer);
      [letter, text, document.createElement("small")].forEach(function (part) { button.appendChild(part); });
      button.onclick = function () { tap(index); };
      item.appendChild(button);
      list.appendChild(item);
    });
  }

  function showAnswers(is_open, result) {
    makeAnswers();
    var list = $("answers"), yours = now.yours || [], chosen = tapped ? tapped.answer : yours[now.open];
    list.className = is_open ? "" : "closed";
    for (var index = 0; index < list.children.length; index++) {
      var button = list.children[index].firstChild, marks = [], classes = [];
      var is_yours = is_open && chosen === index;
      if (is_yours) { classes.push("yours"); marks.push(word("yours")); }
      else if (yours[0] === index && now.open !== 0) { classes.push("first"); marks.push(word("first")); }
      if (!is_open && yours[1] === index) { classes.push("yours"); marks.push(word("then")); }
      if (result && result.right.indexOf(index) >= 0) { classes.push("right"); marks.push("✓"); }
      button.className = classes.join(" ");
      button.disabled = !is_open;
      button.setAttribute("aria-pressed", String(is_yours));
      button.lastChild.textContent = marks.join(", ");
    }
  }

  function tap(index) {
    tapped = { ballot: now.ballot, vote: now.open, answer: index };
    lost = "";
    if (!socket) { connect(); }
    send();
    show();
  }

  // The whole page, with the run up to what the class has seen.
  function explore() {
    stopExploring();
    var page = document.createElement("iframe"), back = document.createElement("button");
    page.id = "run";
    page.title = word("run");
    page.src = "/run#" + now.result.run + "&lang=" + (language || "en");
    back.id = "back";
    back.type = "button";
    back.textContent = word("back");
    back.onclick = stopExploring;
    document.body.appendChild(page);
    document.body.appendChild(back);
  }

  function stopExploring() {
    ["run", "back"].forEach(function (name) {
      var element = $(name);
      if (element) { element.parentNode.removeChild(element); }
    });
  }

  document.documentElement.lang = language || "en";
  document.title = word("title");
  $("sentence").textContent = word("connecting");
  $("tap").textContent = word("tap");
  $("explore").firstChild.textContent = word("explore");
  $("explore").firstChild.onclick = explore;
  document.addEventListener("visibilitychange", wake);
  window.addEventListener("online", wake);
  window.addEventListener("pagehide", function (event) { if (socket && !event.persisted) { socket.close(PAGE_CLOSED); } });
  window.addEventListener("pageshow", function (event) { if (event.persisted) { wake(); } });
  connect();
})();
