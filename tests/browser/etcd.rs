//! etcd's features in the page: watches, leases, the history of a key, interactive transactions,
//! snapshots, and completion.

use anyhow::{Context as _, Result, ensure};

use crate::page::{FASTEST, Page, with_page};
use crate::wait_until_playing;

const START: &str = "#nodes=5&seed=7";
const ALL: [u64; 5] = [1, 2, 3, 4, 5];
const INPUT: &str = "[data-testid=\"console-input\"]";
const ENTER: &str = "\u{E007}";
const TAB: &str = "\u{E004}";
const CTRL_C: &str = "\u{E009}c\u{E000}";
const CTRL_D: &str = "\u{E009}d\u{E000}";

/// The running commands.
const RUNNING: &str = "[...document.querySelectorAll('[data-testid=\"console-running\"]')]";

/// Types into the console.
fn keys(page: &Page, keys: &str) -> Result<()> {
    page.session().type_into(INPUT, keys)
}

/// Starts a command that keeps running.
fn start_command(page: &Page, node: u64, line: &str) -> Result<()> {
    page.open_console()?;
    page.choose("console-node", node)?;
    keys(page, &format!("{line}{ENTER}"))?;
    wait_for_running(page, 1)
}

fn wait_for_running(page: &Page, count: usize) -> Result<()> {
    let what = format!("{count} running commands");
    page.wait_for(&what, &format!("{RUNNING}.length === {count}"))
        .map(drop)
}

/// Waits until the output of the running command contains a text.
fn wait_until_printed(page: &Page, text: &str) -> Result<()> {
    let condition = format!("{RUNNING}.some(it => it.textContent.includes('{text}'))");
    page.wait_for(text, &condition).map(drop)
}

fn all_with_testid(name: &str) -> String {
    format!("[...document.querySelectorAll('[data-testid=\"{name}\"]')]")
}

/// Runs a command that must succeed.
fn succeed(page: &Page, line: &str) -> Result<String> {
    let entry = page.command(1, line)?;
    ensure!(entry.exit == 0, "{line}: {entry:?}");
    Ok(entry.text)
}

/// Waits until no node has the key.
fn wait_until_gone(page: &Page, key: &str) -> Result<()> {
    let row = format!("document.querySelector('[data-key=\"{key}\"] [data-held=true]')");
    page.wait_for(&format!("{key} to be deleted"), &format!("{row} === null"))
        .map(drop)
}

#[test]
fn a_watch_receives_a_put_and_can_be_stopped() -> Result<()> {
    with_page("watch", START, |page| {
        page.leader_after(0)?;
        start_command(page, 2, "etcdctl watch --prefix /shelf &")?;
        page.show_tab("tab-tables")?;
        let row = all_with_testid("watch-row");
        page.wait_for(
            "a watch at n2",
            &format!("{row}.length === 1 && {row}[0].dataset.node === '2'"),
        )?;
        succeed(page, "etcdctl put /shelf/4 dune")?;
        wait_until_printed(page, "dune")?;
        page.wait_for(
            "the watch to receive revision 2",
            &format!("{row}[0].dataset.seen === '2'"),
        )?;
        page.click("console-stop")?;
        wait_for_running(page, 0)?;
        page.wait_for("no watch", &format!("{row}.length === 0"))?;

        // A foreground command is stopped with Ctrl-C.
        start_command(page, 3, "etcdctl watch /shelf/4")?;
        page.wait_for("a watch", &format!("{row}.length === 1"))?;
        keys(page, CTRL_C)?;
        wait_for_running(page, 0)?;
        page.wait_for("no watch", &format!("{row}.length === 0"))
            .map(drop)
    })
}

#[test]
fn an_expired_lease_deletes_its_key() -> Result<()> {
    with_page("lease", START, |page| {
        page.leader_after(0)?;
        page.set_pace(2)?;
        let granted = succeed(page, "etcdctl lease grant 30")?;
        let lease: String = granted
            .split("lease ")
            .nth(2)
            .context("no lease")?
            .chars()
            .take_while(char::is_ascii_hexdigit)
            .collect();
        succeed(page, &format!("etcdctl put --lease={lease} /service up"))?;
        page.wait_for_key("/service", &ALL, 0)?;
        page.wait_for(
            "the bar of the lease",
            "!!document.querySelector('.leases .lease-left')",
        )?;

        page.show_tab("tab-tables")?;
        let row = format!("document.querySelector('[data-lease=\"{lease}\"]')");
        page.wait_for(
            "the lease with its key",
            &format!("{row}?.textContent.includes('/service')"),
        )?;
        let left = format!("{row}?.querySelector('progress').value");
        let before = page.wait_for("the remaining time", &left)?;
        page.wait_for(
            "the remaining time to decrease",
            &format!("{left} < {before}"),
        )?;
        page.set_pace(FASTEST)?;
        page.wait_for("the lease to expire", &format!("{row} === null"))?;
        wait_until_gone(page, "/service")?;
        page.wait_for_text("catalogs", "deleted, entry")?;
        let get = succeed(page, "etcdctl get /service")?;
        ensure!(!get.contains("up"), "the key still exists: {get}");
        Ok(())
    })
}

#[test]
fn the_history_of_a_key_leads_to_the_events_of_its_versions() -> Result<()> {
    with_page("history", START, |page| {
        page.leader_after(0)?;
        for value in ["solaris", "dune"] {
            succeed(page, &format!("etcdctl put /shelf/4 {value}"))?;
        }
        succeed(page, "etcdctl put /shelf/5 emma")?;
        page.wait_for_key("/shelf/4", &ALL, 2)?;
        page.wait_for_key("/shelf/5", &ALL, 3)?;
        page.click("key-history")?;
        let rows = all_with_testid("history-row");
        page.wait_for("two versions", &format!("{rows}.length === 2"))?;
        let history = page.session().eval(&format!(
            "{rows}.map(row => row.dataset.mod + (row.textContent.includes('dune') ? ' dune' : ' solaris')).join()"
        ))?;
        ensure!(history == "3 dune,2 solaris", "the history is {history}");

        page.session()
            .click("[data-testid=\"history-row\"]:last-of-type button")?;
        wait_until_playing(page, false)?;
        page.wait_for(
            "the state after the first put",
            "document.querySelector('[data-held=true]')?.textContent === 'solaris, entry 2'
                && document.querySelector('[data-key=\"/shelf/5\"]') === null",
        )
        .map(drop)
    })
}

#[test]
fn a_transaction_can_be_typed_interactively() -> Result<()> {
    with_page("txn", START, |page| {
        page.leader_after(0)?;
        succeed(page, "etcdctl put /shelf/4 dune")?;
        let revision = page.wait_for_key("/shelf/4", &ALL, 0)?;

        start_command(page, 1, "etcdctl txn -i")?;
        wait_until_printed(page, "compares:")?;
        keys(page, &format!("value(\"/shelf/4\") = \"dune\"{ENTER}"))?;
        // Like a terminal, the console echoes the input.
        wait_until_printed(page, "value(\"/shelf/4\") = \"dune\"")?;
        keys(page, ENTER)?;
        wait_until_printed(page, "success requests")?;
        keys(page, &format!("put /shelf/4 emma{ENTER}{ENTER}"))?;
        wait_until_printed(page, "failure requests")?;
        keys(page, &format!("put /shelf/4 lost{ENTER}{ENTER}"))?;
        wait_for_running(page, 0)?;
        page.wait_for_key("/shelf/4", &ALL, revision)?;
        let value =
            "document.querySelector('[data-key=\"/shelf/4\"] td').textContent.split(',')[0]";
        ensure!(
            page.session().eval(value)? == "emma",
            "the comparison succeeds"
        );

        start_command(page, 1, "etcdctl txn -i")?;
        keys(page, CTRL_D)?;
        wait_for_running(page, 0)?;
        let exit = format!("{}.at(-1).dataset.exit", all_with_testid("console-entry"));
        ensure!(
            page.session().eval(&exit)? != "0",
            "an incomplete transaction is an error"
        );
        Ok(())
    })
}

#[test]
fn a_snapshot_becomes_a_file_of_the_console() -> Result<()> {
    with_page("snapshot", START, |page| {
        page.leader_after(0)?;
        succeed(page, "etcdctl put /shelf/4 dune")?;
        succeed(page, "etcdctl snapshot save backup.db")?;
        page.show_tab("tab-lab")?;
        let files = all_with_testid("console-file");
        page.wait_for(
            "the file",
            &format!("{files}.length === 1 && {files}[0].textContent.includes('backup.db')"),
        )?;
        let status = succeed(page, "etcdctl snapshot status backup.db -w json")?;
        ensure!(status.contains("\"revision\":2"), "{status}");
        let missing = page.command(1, "etcdctl snapshot status other.db")?;
        ensure!(missing.exit != 0, "{missing:?}");
        Ok(())
    })
}

#[test]
fn a_snapshot_can_be_downloaded_and_restored_in_another_run() -> Result<()> {
    with_page("bring", START, |page| {
        page.leader_after(0)?;
        succeed(page, "etcdctl put /shelf/4 dune")?;
        succeed(page, "etcdctl snapshot save backup.db")?;
        let status = succeed(page, "etcdctl snapshot status backup.db")?;
        let hash = status.rsplit("backup.db").next().map(str::to_owned);
        page.show_tab("tab-lab")?;
        page.session().run(
            "const make = URL.createObjectURL;
            URL.createObjectURL = blob => { window.taken = blob.bytes().then(bytes => [...bytes]); return make.call(URL, blob); };",
            &[],
        )?;
        page.click("take-file")?;
        let taken = page.wait_for("the file's bytes", "(await window.taken) ?? null")?;
        let taken: Vec<u8> = serde_json::from_value(taken)?;
        ensure!(taken.len() > 20, "{} bytes", taken.len());
        let folder = std::env::temp_dir().join(format!("glassraft-bring-{}", std::process::id()));
        std::fs::create_dir_all(&folder)?;
        let file = folder.join("brought.db");
        std::fs::write(&file, taken)?;

        page.open("#nodes=3&seed=9")?;
        page.leader_after(0)?;
        page.show_tab("tab-lab")?;
        let input = "[data-testid=\"console-file-input\"]";
        let has_files = format!("document.querySelector('{input}') !== null");
        page.wait_for("the files of the console", &has_files)?;
        let names = format!(
            "{}.map(it => it.textContent).join()",
            all_with_testid("console-file")
        );
        ensure!(page.session().eval(&names)? == "", "a new run has no files");
        let missing = page.command(1, "etcdctl snapshot restore brought.db")?;
        ensure!(missing.exit != 0, "{missing:?}");
        page.session()
            .type_into(input, &file.display().to_string())?;
        page.wait_for("the file", &format!("{names}.includes('brought.db')"))?;
        std::fs::remove_dir_all(&folder)?;
        let again = succeed(page, "etcdctl snapshot status brought.db")?;
        let same = again.rsplit("brought.db").next().map(str::to_owned);
        ensure!(same == hash, "{again} is not {status}");
        succeed(
            page,
            "etcdctl snapshot restore brought.db --data-dir=brought",
        )?;
        let twice = page.command(1, "etcdctl snapshot restore brought.db --data-dir=brought")?;
        ensure!(
            twice.exit != 0 && twice.text.contains("not empty"),
            "{twice:?}"
        );

        // The restored cluster survives a reload of the page.
        for line in [
            "kill all",
            "restore brought.db",
            "restart all",
            "until leader within 30s",
        ] {
            succeed(page, line)?;
        }
        let check_restored_key = || -> Result<()> {
            let found = succeed(page, "etcdctl get /shelf/4 -w fields")?;
            ensure!(
                found.contains("dune") && found.contains("\"Revision\" : 2"),
                "{found}"
            );
            Ok(())
        };
        check_restored_key()?;
        page.reload()?;
        page.leader_after(0)?;
        check_restored_key()
    })
}

#[test]
fn an_interactive_watch_receives_changes_of_other_clients() -> Result<()> {
    with_page("watch-i", START, |page| {
        page.leader_after(0)?;
        start_command(page, 2, "etcdctl watch -i")?;
        keys(page, &format!("watch /k/0{ENTER}"))?;
        wait_until_printed(page, "watch /k/0")?;
        page.show_tab("tab-tables")?;
        let row = all_with_testid("watch-row");
        page.wait_for("a watch", &format!("{row}.length === 1"))?;

        // The watch uses the console's prompt, so generated clients have to write.
        page.show_tab("tab-lab")?;
        for (field, value) in [("clients", "1"), ("keys", "1"), ("reads", "0%")] {
            let field = format!("[data-testid=\"clients-{field}\"]");
            let clear = format!("document.querySelector('{field}').select()");
            page.session().run(&clear, &[])?;
            page.session().type_into(&field, value)?;
        }
        page.click("clients-apply")?;
        wait_until_printed(page, "PUT")?;
        keys(page, CTRL_C)?;
        wait_for_running(page, 0)?;
        page.show_tab("tab-tables")?;
        page.wait_for("no watch", &format!("{row}.length === 0"))?;
        // The prompt accepts commands again.
        succeed(page, "etcdctl get /k/0").map(drop)
    })
}

#[test]
fn tab_completes_commands_and_keys() -> Result<()> {
    with_page("complete", START, |page| {
        page.leader_after(0)?;
        succeed(page, "etcdctl put /shelf/4 dune")?;
        page.wait_for_key("/shelf/4", &ALL, 0)?;
        let value = format!("document.querySelector('{INPUT}').value");
        let typed = [
            ("etcdctl lea", "etcdctl lease "),
            ("g", "etcdctl lease grant "),
        ];
        for (rest, whole) in typed {
            keys(page, &format!("{rest}{TAB}"))?;
            page.wait_for(whole, &format!("{value} === '{whole}'"))?;
        }
        let clear = format!("document.querySelector('{INPUT}').value = ''");
        page.session().run(&clear, &[])?;
        keys(page, &format!("etcdctl get /sh{TAB}"))?;
        page.wait_for("the key", &format!("{value} === 'etcdctl get /shelf/4 '"))?;
        keys(page, ENTER)?;
        let last = format!(
            "{}.at(-1).textContent.includes('dune')",
            all_with_testid("console-entry")
        );
        page.wait_for("the value", &last).map(drop)
    })
}

#[test]
fn a_client_with_several_endpoints_moves_when_its_node_crashes() -> Result<()> {
    with_page("client-moves", START, |page| {
        page.leader_after(0)?;
        start_command(page, 2, "etcdctl --endpoints n2,n4 lock door &")?;
        wait_until_printed(page, "door/")?;
        page.close_drawer()?;
        page.click("node-2")?;
        page.wait_for_text(
            "sentence",
            "The client moves to n4 to renew its lease there.",
        )?;
        page.wait_for_attribute("client", "data-node", "4")?;
        ensure!(page.attribute("client", "data-from")? == "2");
        ensure!(page.count("client-trail")? == 1);
        page.wait_for_text("client", "door")
    })
}
