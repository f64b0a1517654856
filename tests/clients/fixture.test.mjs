// The fixture for JavaScript. Failing tests are called without a test runner.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import test from "node:test";
import { Cluster, withCluster } from "glassraft";

/** Runs a test that fails, and returns what it printed. */
async function failure(t, body) {
  const print = t.mock.method(console, "error", () => {});
  await assert.rejects(withCluster("--nodes=1", body)(t), { message: "as expected" });
  return print.mock.calls[0].arguments[0];
}

/** The runs that the printed commands open. */
function saved(text) {
  return [...text.matchAll(/glassraft open "(.*)"/g)].map((command) => command[1]);
}

test("a failure shows how to open the run", async (t) => {
  const text = await failure(t, async (cluster) => {
    await cluster.lab("etcdctl put /shelf/4 dune");
    throw new Error("as expected");
  });
  const runs = saved(text);
  assert.equal(runs.length, 2);
  assert.match(runs[0], /a-failure-shows-how/);
  for (const run of runs) {
    assert.match(execFileSync("glassraft", ["run", run], { encoding: "utf8" }), /\/shelf\/4/);
  }
});

test("a run that is too large for a link is saved", async (t) => {
  const text = await failure(t, async (cluster) => {
    for (let number = 0; number < 60; number++) {
      const body = JSON.stringify({ key: "a2V5", value: randomBytes(20_000).toString("base64") });
      await fetch(`${cluster.endpoints[0]}/v3/kv/put`, { method: "POST", body });
    }
    throw new Error("as expected");
  });
  assert.equal(saved(text).length, 1);
});

test("clusters run side by side", withCluster("--nodes=1", async (one) => {
  const other = await Cluster.start("--nodes=1");
  await one.lab("etcdctl put place here");
  await other.lab("etcdctl put place there");
  assert.equal(await one.lab("etcdctl get place --print-value-only"), "here\n");
  await other.stop();
}));

test("with TLS, the certificate is named", withCluster("--nodes", "1", "--tls", async (cluster) => {
  assert.match(await readFile(cluster.tls.cacert, "utf8"), /BEGIN CERTIFICATE/);
  assert.match(cluster.endpoints.join(), /^https:[^,]+$/);
}));

test("the cluster ends with a killed process", async () => {
  const program = 'import { Cluster } from "glassraft"; console.log((await Cluster.start()).page); process.stdin.resume()';
  const tests = spawn(process.execPath, ["--input-type=module", "--eval", program]);
  const [page] = await once(tests.stdout, "data");
  const connection = connect(new URL(page).port, "127.0.0.1");
  // A connection that is still in the backlog would be reset rather than closed.
  connection.write(`HEAD / HTTP/1.1\r\nHost: ${new URL(page).host}\r\n\r\n`);
  await once(connection, "data");
  tests.kill("SIGKILL");
  await once(connection.resume(), "close");
});

test("a process can end without stopping its cluster", () => {
  const program = 'import { Cluster } from "glassraft"; await Cluster.start()';
  execFileSync(process.execPath, ["--input-type=module", "--eval", program], { timeout: 60_000 });
});

test("lines that fail or never end are errors", withCluster(async (cluster) => {
  await assert.rejects(cluster.lab("kill n9"), /`kill n9': .*there is no node n9/);
  await assert.rejects(cluster.lab("until term >= 1000", 100), /`until term >= 1000' has not ended after 100 ms/);
}));

test("a program that does not start says why", async () => {
  await assert.rejects(Cluster.start("--nodes=many"), /ended with status 2.*many/);
});
