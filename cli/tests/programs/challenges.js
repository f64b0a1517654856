// The challenges 1 to 6c, solved in other ways than in `challenges.py`. The first argument is the challenge, and a second
// one names a mistake.

const readline = require("node:readline");

const MISTAKES = {
  "adds-a-field": "1: the reply has a field that Maelstrom does not allow",
  "uses-the-clock": "2: an identifier is the time",
  "keeps-numbers": "3b: does not pass on what another node tells it",
  "gossips-slowly": "3d, 3e: passes numbers on every 2 seconds",
  "forgets-others": "4: a sum that arrives replaces all that the node knows",
  "counts-alone": "5b: each node has logs of its own",
  "refuses-in-a-cut": "6b, 6c: refuses while it does not hear the other node",
};
const [challenge, mistake] = process.argv.slice(2);
if (mistake && !MISTAKES[mistake]) throw new Error(`there is no mistake ${mistake}`);

let me, all, peers;
let lastId = 0;
const callbacks = new Map();

const send = (dest, body) => console.log(JSON.stringify({ src: me, dest, body }));
const call = (dest, body) =>
  new Promise((resolve) => {
    callbacks.set(++lastId, resolve);
    send(dest, { ...body, msg_id: lastId });
  });
const every = (ms, action) => setInterval(() => me && action(), ms).unref();

const simple = () => ({
  echo: ({ echo }) => (mistake === "adds-a-field" ? { echo, length: echo.length } : { echo }),
  generate: () => ({ id: mistake === "uses-the-clock" ? Date.now() : [me, ++lastId] }),
});

// Each node keeps its numbers in a list, and the first node and the others tell each other what follows the confirmed part.
function broadcast() {
  const numbers = new Set();
  const confirmed = {};
  const sent = {};
  const pause = mistake === "gossips-slowly" ? 2000 : challenge === "3d" ? 80 : 300;
  const own = [];
  every(pause, () => {
    const list = mistake === "keeps-numbers" ? own : [...numbers];
    for (const peer of me === all[0] ? peers : [all[0]]) {
      const known = confirmed[peer] ?? 0;
      const isNew = list.length > (sent[peer]?.length ?? 0);
      if (list.length > known && (isNew || Date.now() > sent[peer].at + 1000)) {
        sent[peer] = { length: list.length, at: Date.now() };
        call(peer, { type: "tell", numbers: list.slice(known) }).then(() => {
          confirmed[peer] = Math.max(confirmed[peer] ?? 0, list.length);
        });
      }
    }
  });
  return {
    topology: () => {},
    broadcast: ({ message }) => void (numbers.add(message), own.push(message)),
    tell: (body) => body.numbers.forEach((number) => numbers.add(number)),
    read: () => ({ messages: [...numbers] }),
  };
}

function counter() {
  let sums = {};
  every(500, () => peers.forEach((peer) => send(peer, { type: "merge", sums })));
  return {
    add: ({ delta }) => void (sums[me] = (sums[me] ?? 0) + delta),
    merge: (body) => {
      if (mistake === "forgets-others") sums = body.sums;
      for (const [node, sum] of Object.entries(body.sums)) sums[node] = Math.max(sum, sums[node] ?? 0);
    },
    read: () => ({ value: Object.values(sums).reduce((total, sum) => total + sum, 0) }),
  };
}

// The first node has all logs.
function logs() {
  const messages = {};
  const committed = {};
  const handlers = {
    send: ({ key, msg }) => ({ offset: (messages[key] ??= []).push(msg) - 1 }),
    poll: ({ offsets }) => {
      const from = ([key, first]) => [key, (messages[key] ?? []).slice(first).map((msg, place) => [first + place, msg])];
      return { msgs: Object.fromEntries(Object.entries(offsets).map(from)) };
    },
    commit_offsets: ({ offsets }) => void Object.assign(committed, offsets),
    list_committed_offsets: ({ keys }) => ({ offsets: Object.fromEntries(keys.map((key) => [key, committed[key]])) }),
  };
  const atOwner = (handler) => (body) => (me === all[0] || mistake === "counts-alone" ? handler(body) : call(all[0], body));
  return Object.fromEntries(Object.entries(handlers).map(([type, handler]) => [type, atOwner(handler)]));
}

function transactions() {
  const values = new Map();
  let heardAt = Date.now();
  every(300, () => peers.forEach((peer) => send(peer, { type: "replicate", writes: [] })));
  return {
    txn: ({ txn }) => {
      if (mistake === "refuses-in-a-cut" && Date.now() > heardAt + 2000) return { type: "error", code: 11, text: "alone" };
      for (const step of txn) {
        if (step[0] === "r") step[2] = values.get(step[1]) ?? null;
        else values.set(step[1], step[2]);
      }
      const writes = txn.filter(([name]) => name === "w");
      peers.forEach((peer) => send(peer, { type: "replicate", writes }));
      return { txn };
    },
    replicate: ({ writes }) => {
      heardAt = Date.now();
      writes.forEach(([, key, value]) => values.set(key, value));
    },
  };
}

const handlers = ({ 3: broadcast, 4: counter, 5: logs, 6: transactions }[challenge[0]] ?? simple)();
handlers.init = (body) => {
  [me, all] = [body.node_id, body.node_ids];
  peers = all.filter((name) => name !== me);
};

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
  const { src, body } = JSON.parse(line);
  if (body.in_reply_to) {
    callbacks.get(body.in_reply_to)?.(body);
    callbacks.delete(body.in_reply_to);
  } else {
    const fields = await handlers[body.type](body);
    if (body.msg_id) send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
  }
});
