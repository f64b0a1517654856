//! Each command of `etcdctl` on three real members and in the console: without a quorum, and just after a change of leader.
//!
//! The exit statuses and the lines are compared, but not the order of the lines, nor words with digits, which are IDs, addresses,
//! sizes and times. The time that a lease has left is compared in whole minutes.

use std::process::{Command, ExitCode};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use glassraft_console::BlockingConsole;
use glassraft_tests::real_etcd::RealEtcd;
use glassraft_world::Setup;

/// `$LEASE` is a lease, `$OWN` the member that is asked, and `$DEAD` one that has crashed. The first line runs directly after
/// the election, and the later ones build on each other.
const LINES: &str = "lease timetolive $LEASE; txn <<E\n\nget k\n\n\nE; \
    lease keep-alive --once $LEASE; lease list; get k; get k --consistency=s; put a b; \
    txn <<E\n\nput a c\n\n\nE; del a; watch k; watch k --rev 1; watch none -w json; lease keep-alive $LEASE; lease grant 60; \
    lease revoke $LEASE; lock l echo held; elect -l e; elect e me; compaction 2; defrag; alarm list; alarm disarm; \
    endpoint hashkv; endpoint health; endpoint health --cluster; endpoint status; snapshot save b.db; version; \
    member list; member list --consistency=s; member add x --peer-urls=http://127.0.0.1:1; member promote $DEAD; \
    member update $DEAD --peer-urls=http://127.0.0.1:2; member remove $OWN; move-leader $OWN; member remove $DEAD; \
    role add r; role grant-permission r read k; role get r; role list; role revoke-permission r k; user add u:p; \
    user passwd u --interactive=false <<E\nq\nE; user grant-role u r; user get u; user list; user revoke-role u r; \
    user delete u; role delete r; auth status; auth enable; auth disable";

/// A command that has not ended after a member's own time limit of 7 s counts as waiting.
const ETCDCTL: &str = "timeout -s KILL 12 etcdctl";

/// How long the real cluster may take to reach a state.
const LIMIT: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    NoQuorum,
    NewLeader,
}

/// What a command has printed, and its exit status.
type Answer = (String, i32);

pub(crate) fn compare() -> Result<ExitCode> {
    let mut compared = 0;
    let mut different = 0;
    for fault in [Fault::NoQuorum, Fault::NewLeader] {
        let mut lines = Vec::from_iter(LINES.split("; "));
        // With a leader, its verdict depends on the machine.
        lines.extend((fault == Fault::NoQuorum).then_some("check perf"));
        let real = real_answers(fault, &lines)?;
        let simulated = simulated_answers(fault, &lines)?;
        for ((line, there), here) in lines.iter().zip(real).zip(simulated) {
            compared += 1;
            if (masked(&there.0), there.1) != (masked(&here.0), here.1) {
                different += 1;
                println!("{fault:?}: etcdctl {line}\n  etcd: {there:?}\n  here: {here:?}");
            }
        }
    }
    println!("{compared} commands during a fault: {different} differ");
    Ok(u8::from(different > 0).into())
}

fn masked(printed: &str) -> Vec<String> {
    let mask = |word: &str| match word
        .strip_prefix("remaining(")
        .map(|it| it.trim_end_matches("s)").parse::<u64>())
    {
        Some(Ok(seconds)) => format!("{} min", seconds / 60),
        _ if word.contains(|it: char| it.is_ascii_digit()) && !word.starts_with('{')
            || word.ends_with("B,") =>
        {
            "_".to_owned()
        }
        _ => word.to_owned(),
    };
    let is_aside = |line: &str| {
        ["{\"level\"", "glassraft:", "[exit ", "Killed"]
            .iter()
            .any(|start| line.starts_with(start))
    };
    let own = printed.lines().filter(|line| !is_aside(line));
    let mut lines =
        Vec::from_iter(own.map(|line| Vec::from_iter(line.split_whitespace().map(mask)).join(" ")));
    lines.sort();
    lines
}

/// The line that sets the variables of [`LINES`], given the numbers of the two members.
fn variables(own: usize, dead: usize) -> String {
    let id = |number| {
        format!(
            "$(etcdctl member list --consistency=s | grep ' n{number},' | grep -oE '^[0-9a-f]+')"
        )
    };
    format!(
        "OWN={} DEAD={} LEASE=$(etcdctl lease list | tail -1)",
        id(own),
        id(dead)
    )
}

fn shell(cluster: &RealEtcd, place: usize, line: &str) -> Result<Answer> {
    let output = Command::new("sh")
        .args(["-c", &format!("exec 2>&1\n{line}\nexit $?")])
        .env("ETCDCTL_ENDPOINTS", &cluster.urls[place])
        .current_dir(&cluster.folder)
        .output()?;
    Ok((
        String::from_utf8(output.stdout)?,
        output.status.code().context("the shell was killed")?,
    ))
}

/// Waits until the status of one of these members contains a text, and returns that member.
fn find(cluster: &RealEtcd, places: &[usize], text: &str) -> Result<usize> {
    let since = Instant::now();
    loop {
        for &place in places {
            if shell(cluster, place, "etcdctl endpoint status")?
                .0
                .contains(text)
            {
                return Ok(place);
            }
        }
        ensure!(since.elapsed() < LIMIT, "no member's status has {text:?}");
    }
}

fn real_answers(fault: Fault, lines: &[&str]) -> Result<Vec<Answer>> {
    const LEADS: &str = ", true, false, ";
    let mut cluster = RealEtcd::start(3)?;
    let dead = find(&cluster, &[0, 1, 2], LEADS)?;
    let others = [(dead + 1) % 3, (dead + 2) % 3];
    shell(&cluster, dead, "etcdctl lease grant 630")?;
    let mut assignments = [const { String::new() }; 3];
    for place in others {
        let line = format!(
            "etcdctl put k v >/dev/null; {}; echo OWN=$OWN DEAD=$DEAD LEASE=$LEASE",
            variables(place + 1, dead + 1)
        );
        assignments[place] = shell(&cluster, place, &line)?.0;
    }
    cluster.kill(dead)?;
    let own = if fault == Fault::NoQuorum {
        cluster.kill(others[1])?;
        find(&cluster, &others[..1], "no leader")?
    } else {
        find(&cluster, &others, LEADS)?
    };
    let ask = |line: &&str| {
        shell(
            &cluster,
            own,
            &format!("{}{ETCDCTL} {line}", assignments[own]),
        )
    };
    // Without a quorum, commands can wait side by side. Only the read-only transaction would time out later behind other reads.
    let (in_order, at_once) = lines.split_at(if fault == Fault::NoQuorum {
        2
    } else {
        lines.len()
    });
    let first = Vec::from_iter(in_order.iter().map(ask));
    thread::scope(|scope| {
        let asked = Vec::from_iter(at_once.iter().map(|line| scope.spawn(|| ask(line))));
        first
            .into_iter()
            .chain(
                asked
                    .into_iter()
                    .map(|it| it.join().expect("it does not panic")),
            )
            .collect()
    })
}

fn simulated_answers(fault: Fault, lines: &[&str]) -> Result<Vec<Answer>> {
    let mut console = BlockingConsole::new(
        Setup {
            nodes: 3,
            ..Setup::default()
        },
        1,
    )?;
    let mut ask = |typed: &str| {
        let ended = typed
            .lines()
            .filter_map(|line| console.run_line_with_status(line))
            .last();
        let (printed, status) = ended.context("the command is incomplete")?;
        Ok((
            printed.split_once('\n').unwrap_or_default().1.to_owned(),
            status,
        ))
    };
    ask(
        "transfer n3\nsleep 2\nelection-timeout n1 12\nelection-timeout n2 19\netcdctl lease grant 630\netcdctl put k v\netcdctl put k v",
    )?;
    ask(&variables(1, 3))?;
    let (printed, status) = ask(match fault {
        Fault::NoQuorum => "kill n2 n3\nsleep 5",
        Fault::NewLeader => "kill n3\nuntil leader n1",
    })?;
    ensure!(status == 0, "{printed}");
    lines
        .iter()
        .map(|line| ask(&format!("{ETCDCTL} {line}")))
        .collect()
}
