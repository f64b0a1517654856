//! The page of a student's program: `glassraft live --program`.

use anyhow::{Result, ensure};
use glassraft_tests::live_process::LiveProcess;

use crate::live::program;
use crate::page::{Page, with_real_time_at};

/// A node that gets a write confirms it at once, and sends it to the others. These keep only the newest write.
const PROGRAM: &str = r#"
import json, sys
log = []
def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)
def report():
    entries = [[1, f"write {value}"] for key, value in log]
    print(json.dumps({"role": "follower", "term": 1, "log": entries}), file=sys.stderr, flush=True)
for line in sys.stdin:
    message = json.loads(line)
    body, reply = message["body"], {"in_reply_to": message["body"].get("msg_id")}
    if body["type"] == "init":
        me, nodes = body["node_id"], body["node_ids"]
        send(message["src"], {"type": "init_ok", **reply})
    elif body["type"] == "write":
        log.append([body["key"], body["value"]])
        report()
        for node in nodes:
            if node != me:
                send(node, {"type": "sync_log", "log": log[-1:]})
        send(message["src"], {"type": "write_ok", **reply})
    elif body["type"] == "sync_log":
        log = body["log"]
        report()
        for _ in range(3):
            print("a new log", file=sys.stderr, flush=True)
    elif body["type"] == "read":
        values = [value for key, value in log if key == body["key"]]
        send(message["src"], {"type": "read_ok", "value": values[-1] if values else None, **reply})
"#;

/// Writes a value at n1, and waits until the others have printed this number of lines.
fn write(page: &Page, line: &str, printed: usize) -> Result<()> {
    let put = page.command(1, line)?;
    ensure!(put.text.contains("OK"), "{line}: {put:?}");
    let output = "document.querySelector('[data-testid=\"program-output\"]').textContent";
    // Equal lines of a node are one.
    let is_there = format!("{output}.split('a new log×{printed}').length === 3");
    page.wait_for(&format!("{printed} lines of n2 and n3"), &is_there)
        .map(drop)
}

fn explain(live: &LiveProcess) -> Result<()> {
    with_real_time_at(&live.act, "program", |page| {
        page.show_tab("tab-tables")?;
        write(page, "write 1 5", 3)?;
        write(page, "write 2 7", 6)?;
        let requests = "document.querySelector('[data-testid=\"requests\"]')?.textContent";
        page.wait_for(
            "a row with what was typed",
            &format!("/you.*write 2 7|write 2 7.*you/.test({requests})"),
        )?;
        let explanation = "document.querySelector('[data-testid=\"explanation\"]')";
        ensure!(page.session().eval(&format!("{explanation} === null"))? == true);
        let read = page.command(2, "read 1")?;
        ensure!(read.text.contains("none"), "read: {read:?}");

        let title = page.wait_for(
            "an explanation",
            &format!("{explanation}?.querySelector('h2').textContent"),
        )?;
        ensure!(title == "How 5 was lost", "the title: {title}");
        let sentence = "document.querySelector('[data-testid=\"sentence\"]').textContent";
        page.wait_for(
            "what the clients have seen",
            &format!(
                "/^The write of 5 by c\\d+ was acknowledged, yet c\\d+ later found no value.$/.test({sentence})"
            ),
        )?;

        // The chart has the same moments as the list.
        let count = |selector: &str| format!("document.querySelectorAll('{selector}').length");
        let listed = count("[data-testid=\"explaining-moment\"]");
        let drawn = count("[data-testid=\"story-moment\"]");
        ensure!(page.session().eval(&format!("{listed} > 2"))? == true);
        page.click("to-explaining-moment")?;
        page.wait_for("the chart", &format!("{drawn} === {listed}"))?;
        page.wait_for(
            "the moment of the loss",
            &format!("/^n[23] receives sync_log from n1 and discards write 5.$/.test({sentence})"),
        )?;
        // The first moment is the confirmation. The write is still on its way to the others.
        let first = format!("{explanation}.querySelector('li button')");
        page.session().run(&format!("{first}.click()"), &[])?;
        page.wait_for(
            "the confirmation",
            &format!("/^c\\d+ receives OK.$/.test({sentence})"),
        )?;
        page.wait_for(
            "the program's own type at a message",
            "[...document.querySelectorAll('.message text')].some(label => label.textContent === 'sync_log')",
        )?;

        // The programs cannot be rewound to this moment.
        page.click("try-put")?;
        page.wait_for(
            "a refusal",
            "document.querySelector('[data-testid=\"notice\"]')?.textContent.includes('programs cannot be rewound')",
        )?;

        // The program has not changed, so the same requests break it again.
        page.click("repeat-run")?;
        let repeated = "document.querySelector('[data-testid=\"repeated\"]').textContent";
        page.wait_for(
            "the repetition",
            &format!("/^[1-4] of 4 runs failed\\./.test({repeated})"),
        )
        .map(drop)
    })
}

#[test]
fn a_lost_write_is_explained() -> Result<()> {
    let file = std::env::temp_dir().join(format!("glassraft-page-{}.py", std::process::id()));
    std::fs::write(&file, PROGRAM)?;
    let command = format!("python3 '{}'", file.display());
    let options = ["--nodes", "3", "--program", &command];
    let live = LiveProcess::start(program()?, &options);
    let explained = live
        .map_err(anyhow::Error::from)
        .and_then(|live| explain(&live));
    let _left_behind = std::fs::remove_file(&file);
    explained
}

/// The guide's first node prints only a report to standard error, which the page must not deny.
#[test]
fn an_empty_list_of_output_allows_for_reports() -> Result<()> {
    let command = concat!(
        "python3 '",
        env!("CARGO_MANIFEST_DIR"),
        "/../../docs/programs/node.py'"
    );
    let live = LiveProcess::start(program()?, &["--nodes", "3", "--program", command])?;
    with_real_time_at(&live.act, "only-reports", |page| {
        page.show_tab("tab-tables")?;
        let echo = page.command(1, "echo hello")?;
        ensure!(echo.exit == 0, "{echo:?}");
        page.wait_for_text("program-output", "not counting reports")?;
        // The filter is not the reason why this list is empty.
        hide_lines(page, "n9")?;
        page.wait_for_text("program-output", "not counting reports")
    })
}

fn hide_lines(page: &Page, text: &str) -> Result<()> {
    page.session().type_into("[data-testid=hide-lines]", text)?;
    page.two_frames()
}

/// A node that answers `init`, and sends something to a node that the test has not started.
const STRAY: &str = r#"
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    reply = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"]}
    for dest, body in [("n9", {"type": "gossip"}), (message["src"], reply)]:
        print(json.dumps({"src": message["dest"], "dest": dest, "body": body}), flush=True)
"#;

#[test]
fn a_message_to_nobody_ends_at_a_cross() -> Result<()> {
    let file = std::env::temp_dir().join(format!("glassraft-stray-{}.py", std::process::id()));
    std::fs::write(&file, STRAY)?;
    let command = format!("python3 '{}'", file.display());
    let live = LiveProcess::start(program()?, &["--nodes", "3", "--program", &command])?;
    let shown = with_real_time_at(&live.act, "stray", |page| {
        page.show_tab("tab-tables")?;
        let line = "document.querySelector('[data-testid=\"program-mistake\"] button')";
        page.wait_for("the line about it", &format!("{line} !== null"))?;
        page.session().run(&format!("{line}.click()"), &[])?;
        page.wait_for(
            "the cross, with the name",
            "document.querySelector('[data-testid^=\"stray-\"] text')?.textContent === 'n9?'",
        )?;
        let sentence = "document.querySelector('[data-testid=\"sentence\"]').textContent";
        let says =
            format!("/^n[123] sends gossip to n9, but there is no such node.$/.test({sentence})");
        page.wait_for("the sentence", &says)?;
        hide_lines(page, "n9")?;
        page.wait_for_text("program-output", "The filter hides every line")
    });
    let _left_behind = std::fs::remove_file(&file);
    shown
}

/// Shows the page of `challenges.py` with these arguments on so many nodes.
fn with_challenge(arguments: &str, nodes: &str, test: impl Fn(&Page) -> Result<()>) -> Result<()> {
    let file = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../cli/tests/programs/challenges.py"
    );
    let command = format!("python3 '{file}' {arguments}");
    let options = [
        "--node-count",
        nodes,
        "--network",
        "fast",
        "--program",
        &command,
    ];
    let live = LiveProcess::start(program()?, &options)?;
    with_real_time_at(&live.act, &arguments.replace(' ', "-"), |page| {
        page.show_tab("tab-tables")?;
        test(page)
    })
}

fn wait_for_match(page: &Page, test_id: &str, pattern: &str) -> Result<()> {
    let text = format!("document.querySelector('[data-testid=\"{test_id}\"]')?.textContent ?? ''");
    page.wait_for(pattern, &format!("/{pattern}/.test({text})"))
        .map(drop)
}

#[test]
fn a_broadcast_on_25_nodes_has_figures_and_can_be_followed() -> Result<()> {
    with_challenge("3d uses-the-grid", "25", |page| {
        page.command(
            1,
            "clients 25 workload broadcast topology grid rate 10/s timeout 30s strict",
        )?;
        page.wait_for_text("figures", "Maximum latency")?;
        page.command(1, "clients finish")?;
        page.wait_for_attribute("figures", "data-finished", "true")?;
        wait_for_match(page, "sentence", r"^n\d+ was the last to receive \d+, ")?;
        wait_for_match(page, "tried", "grid[✓✕] ")?;
        ensure!(
            page.session()
                .eval("document.querySelectorAll('.mesh-link').length")?
                == 40
        );
        page.click("follow-slowest")?;
        page.wait_for_text("inspected-title", "has reached 24 other nodes")?;
        ensure!(page.count("telling")? > 0 && page.count("spread-n25")? == 1);
        page.click("back-to-stage")?;
        page.click("try-broadcast")?;
        wait_for_match(page, "sentence", "^The client at n1 receives OK")?;
        page.click("mesh-n25")?;
        page.wait_for_attribute("mesh-n25", "data-state", "down")
    })
}

#[test]
fn two_messages_at_one_offset_lead_to_their_requests() -> Result<()> {
    with_challenge("5b writes-blindly", "2", |page| {
        page.command(1, "link all latency 50ms")?;
        // One client for each node. Messages are matched to a request by their order, which is ambiguous if a busy
        // program gets a second request before it has acted on the first.
        page.command(
            1,
            "clients 2 workload kafka keys 1 reads 0% think 1ms..99ms",
        )?;
        page.wait_for_text("inspected-title", "Two messages were given offset")?;
        page.wait_for_text("inspected", "inconsistent-offsets")?;
        let messages = "document.querySelectorAll('[data-testid=\"wrong-offset\"] button')";
        ensure!(page.session().eval(&format!("{messages}.length"))? == 2);
        page.session().run(&format!("{messages}[1].click()"), &[])?;
        wait_for_match(page, "inspected", "Messages to lin-kv.*read.*write")?;
        page.click("back-to-stage")?;
        page.wait_for_text("service-lin-kv", "lin-kv")
    })
}

#[test]
fn events_have_the_types_of_the_program() -> Result<()> {
    with_challenge("3b", "2", |page| {
        page.command(1, "clients 1 workload broadcast topology line")?;
        page.show_tab("tab-events")?;
        wait_for_match(page, "filter-type", "telltold$")?;
        page.session()
            .click("[data-testid=\"filter-type\"] option:nth-child(2)")?;
        let cells = "[...document.querySelectorAll('[data-testid=\"event-row\"] .what')]";
        let tells = format!(
            "{cells}.length > 1 && {cells}.every(cell => / tell[ .]/.test(cell.textContent))"
        );
        page.wait_for("only messages of the type tell", &tells)
            .map(drop)
    })
}

#[test]
fn a_cycle_of_transactions_has_its_keys_and_values() -> Result<()> {
    with_challenge("6b keeps-writes", "2", |page| {
        page.command(1, "clients 0 workload txn-rw-register model serializable")?;
        page.command(1, "txn r 1 w 2 7")?;
        page.command(2, "txn r 2 w 1 8")?;
        wait_for_match(
            page,
            "inspected-title",
            "^G2-item: these 2 transactions form a cycle",
        )?;
        wait_for_match(page, "cycle", r"T\d reads key 1 before T\d writes 8")?;
        wait_for_match(page, "cycle", r"T\d reads key 2 before T\d writes 7")
    })
}
