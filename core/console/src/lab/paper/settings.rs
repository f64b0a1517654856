//! `set` for the paper's Raft.

use std::num::NonZeroU32;
use std::ops::RangeInclusive;

use glassraft_base::{BrokenRule, NodeOptions};
use glassraft_raft::{RuleChanges, Settings};
use glassraft_world::orders::{Order, RuleChange, Setting};

use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::{A_RULE, is_member, on_off, rule_names};
use crate::notation;

const NAMES: [&str; 8] = [
    "no-op",
    "fast-back-up",
    "max-entries",
    "timers",
    "sending",
    "manual",
    "members",
    "heartbeat",
];

/// The highest limit for the entries of one message.
const MAX_ENTRIES: u32 = 1_000;

/// The possible intervals between heartbeats.
const HEARTBEAT_US: RangeInclusive<u32> = 1_000..=3_600_000_000;

/// Whether a word names a setting that only the paper's Raft has.
pub(crate) fn is_setting(word: &str) -> bool {
    NAMES.contains(&word)
}

/// `set [SETTING VALUE …]`. Without arguments, it prints the settings.
pub(crate) fn set(args: &mut Arguments<'_>) -> LabResult {
    // In etcd, `set` begins with the nodes. `all` is accepted here too, because these settings apply to all nodes anyway.
    args.take("all");
    if args.is_empty() {
        return Ok(LabCommand::Print(listed(args.frame().raft_settings())));
    }
    if args.clone().node().is_ok() {
        let message = "these settings apply to the whole cluster, so leave out the nodes";
        return Err(LabError::usage(message));
    }
    let mut settings = args.frame().raft_settings();
    let mut actions = Vec::new();
    while !args.is_empty() {
        if args.take("members") {
            let mut members = args.nodes(is_member)?;
            members.sort();
            actions.push(Order::Members(members).action());
            continue;
        }
        for setting in read_setting(args)? {
            // `keep all` would otherwise record an order for every rule.
            if !matches!(setting, Setting::Keep(change) if !settings.breaks(change)) {
                actions.push(Order::Set(setting).action());
            }
            settings = settings.with(setting);
        }
    }
    Ok(LabCommand::act(actions))
}

/// `SETTING VALUE`.
pub(crate) fn read_setting(args: &mut Arguments<'_>) -> Result<Vec<Setting>, LabError> {
    let expected = "a setting of Raft (no-op, fast-back-up, max-entries, timers, sending, manual, members, \
        snapshot-entries, read-mode, heartbeat, break or keep)";
    Ok(match args.word(expected)? {
        "no-op" => vec![Setting::NoOp(on_off(args)?)],
        "fast-back-up" => vec![Setting::FastBackUp(on_off(args)?)],
        "max-entries" if args.take("unlimited") => vec![Setting::MaxEntries(None)],
        "max-entries" => {
            let most = args.parse("a number from 1 to 1000, or unlimited", |word| {
                let number = word.parse().ok();
                number.filter(|most| (1..=MAX_ENTRIES).contains(most))
            })?;
            vec![Setting::MaxEntries(Some(most))]
        }
        "timers" => vec![Setting::Timers(on_off(args)?)],
        "sending" => vec![Setting::Sending(on_off(args)?)],
        "manual" => {
            let is_automatic = !on_off(args)?;
            vec![
                Setting::Timers(is_automatic),
                Setting::Sending(is_automatic),
            ]
        }
        "members" => {
            return Err(LabError::usage(
                "name the members in the table, or with `set members' in the console",
            ));
        }
        "snapshot-entries" if args.take("off") => vec![Setting::SnapshotEntries(None)],
        "snapshot-entries" => {
            let count: NonZeroU32 = args.number("a number from 1 on, or off")?;
            vec![Setting::SnapshotEntries(Some(count.get()))]
        }
        "read-index" => vec![Setting::ReadIndex(on_off(args)?)],
        "read-mode" if args.take("log") => vec![Setting::ReadIndex(false)],
        "read-mode" if args.take("read-index") => vec![Setting::ReadIndex(true)],
        "read-mode" => return Err(args.expected("log or read-index")),
        "heartbeat" if args.take("default") => vec![Setting::Heartbeat(None)],
        "heartbeat" => {
            let interval_us = args.parse("a duration from 1ms to 1h, or default", |word| {
                let us = u32::try_from(notation::parse_time_us(word)?).ok();
                us.filter(|us| HEARTBEAT_US.contains(us))
            })?;
            vec![Setting::Heartbeat(Some(interval_us))]
        }
        "break" => read_changes(args)?.iter().map(Setting::Break).collect(),
        "keep" if args.take("all") => RuleChange::ALL.iter().copied().map(Setting::Keep).collect(),
        "keep" => read_changes(args)?.iter().map(Setting::Keep).collect(),
        other => return Err(LabError::invalid(other, expected)),
    })
}

fn read_changes(args: &mut Arguments<'_>) -> Result<RuleChanges, LabError> {
    RuleChanges::read(&rule_names(args)?.join(",")).map_err(LabError::usage)
}

/// `break RULES` or `keep RULES` for a lesson on several systems. Each rule applies to those that have it.
pub(crate) fn read_rules_of_both(
    args: &mut Arguments<'_>,
    options: &mut NodeOptions,
    settings: &mut Settings,
) -> Result<(), LabError> {
    let is_broken = args.next() == Some("break");
    for name in rule_names(args)? {
        let of_etcd = BrokenRule::from_name(name);
        let of_raft = RuleChange::from_name(name);
        if let Some(rule) = of_etcd {
            options.set_broken(rule, is_broken);
        }
        match of_raft {
            Some(change) if is_broken => *settings = settings.with(Setting::Break(change)),
            Some(change) => *settings = settings.with(Setting::Keep(change)),
            None if of_etcd.is_none() => return Err(LabError::invalid(name, A_RULE)),
            None => {}
        }
    }
    Ok(())
}

fn listed(settings: Settings) -> String {
    let switch = |is_on: bool| if is_on { "on" } else { "off" };
    let most = settings.max_entries();
    let broken = settings.broken();
    let unusual = [
        settings
            .snapshot_entries()
            .map(|count| format!("snapshot-entries {count}\n")),
        settings
            .read_index()
            .then(|| "read-mode read-index\n".to_owned()),
        settings
            .heartbeat_us()
            .map(|us| format!("heartbeat {}\n", notation::time(us.into()))),
        (!broken.is_empty()).then(|| format!("break {broken}\n")),
    ];
    let changed: String = unusual.into_iter().flatten().collect();
    format!(
        "no-op {}\nfast-back-up {}\nmax-entries {}\ntimers {}\nsending {}\n{changed}",
        switch(settings.no_op()),
        switch(settings.fast_back_up()),
        most.map_or("unlimited".to_owned(), |count| count.to_string()),
        switch(settings.timers()),
        switch(settings.sending()),
    )
}
