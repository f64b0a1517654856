//! The option `--break`, which names rules of etcd or of the paper's Raft.

use anyhow::{Context as _, bail, ensure};
use clap::{Arg, ArgMatches};
use glassraft_base::{BrokenRule, BrokenRules};
use glassraft_lessons::harm::{ChangeVerdict, Searched, conditions};
use glassraft_raft::RuleChanges;
use glassraft_world::SystemKind;
use glassraft_world::orders::RuleChange;

use super::declare::{option, repeatable};
use super::values::{suggesting, values};

/// The value of `--break` that lists the names of the rules.
const LIST: &str = "list";

/// The value of `--break` that lists the changes that real projects have reported as bugs.
const REAL_BUGS: &str = "real-bugs";

const HELP: &str = "\
Make every node break this rule, with --system etcd or raft. You can repeat the option or separate several rules with \
commas, and `--break list' lists the rules of the system. For the paper's Raft, `--break real-bugs' lists the mistakes \
of real projects, with their reports.";

/// The rules to break. Only those of the chosen system are set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ToBreak {
    pub(crate) of_etcd: BrokenRules,
    pub(crate) of_raft: RuleChanges,
}

/// The names of the rules that a system can break.
fn names(system: SystemKind) -> Vec<&'static str> {
    match system {
        SystemKind::Etcd => BrokenRule::ALL.map(BrokenRule::name).into(),
        SystemKind::Raft => RuleChange::ALL.iter().map(|it| it.name()).collect(),
        _ => Vec::new(),
    }
}

fn all_values() -> Vec<&'static str> {
    let mut all = [
        names(SystemKind::Etcd),
        names(SystemKind::Raft),
        vec![LIST, REAL_BUGS],
    ]
    .concat();
    all.sort_unstable();
    all.dedup();
    all
}

fn parse(text: &str) -> anyhow::Result<&'static str> {
    let known = all_values().into_iter().find(|name| *name == text.trim());
    known.with_context(|| format!("there is no rule `{text}'; `--break list' lists them"))
}

impl ToBreak {
    pub(crate) fn option() -> Arg {
        repeatable(option("break", "RULE"))
            .value_delimiter(',')
            .value_parser(suggesting(all_values(), parse))
            .hide_possible_values(true)
            .help(HELP)
    }

    pub(crate) fn is_given(matches: &ArgMatches) -> bool {
        matches.contains_id("break")
    }

    /// The text for `--break list`, with one name a line, and for the paper's Raft its verdict; `None` if the command
    /// line asks neither for it nor for the real bugs.
    ///
    /// # Errors
    /// The system has no rules to break.
    pub(crate) fn list(matches: &ArgMatches, system: SystemKind) -> anyhow::Result<Option<String>> {
        let typed: Vec<&str> = values(matches, "break");
        let only_real = typed.contains(&REAL_BUGS);
        if !only_real && !typed.contains(&LIST) {
            return Ok(None);
        }
        ensure!(
            !only_real || system == SystemKind::Raft,
            "`--break real-bugs' can only be used with --system raft"
        );
        let mut all = checked_names(system)?;
        if only_real {
            all.retain(|name| {
                RuleChange::from_name(name).is_some_and(|change| !change.reports().is_empty())
            });
        }
        if system == SystemKind::Raft {
            all.sort_by_key(|name| {
                RuleChange::INSTRUCTIVE
                    .iter()
                    .take_while(|change| change.name() != *name)
                    .count()
            });
        }
        let width = all.iter().map(|name| name.len()).max().unwrap_or(0);
        let line = |name: &&str| match RuleChange::from_name(name) {
            Some(change) if only_real => format!("{name:width$}  {}\n", reports(change)),
            Some(change) if system == SystemKind::Raft => {
                format!("{name:width$}  {}", verdict(change))
            }
            _ => format!("{name}\n"),
        };
        Ok(Some(all.iter().map(line).collect()))
    }

    /// Reads the names of the rules to break.
    ///
    /// # Errors
    /// A rule belongs to another system.
    pub(crate) fn read(matches: &ArgMatches, system: SystemKind) -> anyhow::Result<Self> {
        let typed: Vec<&str> = values(matches, "break");
        let is_etcd = system == SystemKind::Etcd;
        for name in &typed {
            if !checked_names(system)?.contains(name) {
                let other = if is_etcd { "raft" } else { "etcd" };
                bail!("`{name}' can be broken only with --system {other}");
            }
        }
        let (of_etcd, of_raft): (Vec<&str>, Vec<&str>) = typed.iter().partition(|_| is_etcd);
        Ok(Self {
            of_etcd: of_etcd
                .into_iter()
                .filter_map(BrokenRule::from_name)
                .collect(),
            of_raft: of_raft
                .into_iter()
                .filter_map(RuleChange::from_name)
                .collect(),
        })
    }
}

/// The verdict on a change, and what qualifies it. It is one line, so that each line of the list begins with a name.
fn verdict(change: RuleChange) -> String {
    let safety =
        Searched::of(change).map(|searched| searched.sentences(|number| number.to_string()));
    let sentences = [conditions(change), safety.unwrap_or_default()].concat();
    let details = Vec::from_iter(sentences.iter().map(ToString::to_string)).join(" ");
    let harm = ChangeVerdict::of(change);
    if details.is_empty() {
        format!("{harm}\n")
    } else {
        format!("{harm}  {details}\n")
    }
}

/// The verdict on a change, and its reports.
fn reports(change: RuleChange) -> String {
    let mut parts = vec![ChangeVerdict::of(change).to_string()];
    parts.extend(
        change
            .reports()
            .iter()
            .map(|report| format!("{}: {}", report.project, report.url)),
    );
    parts.join("  ")
}

fn checked_names(system: SystemKind) -> anyhow::Result<Vec<&'static str>> {
    let all = names(system);
    ensure!(
        !all.is_empty(),
        "--break can only be used with --system etcd or --system raft"
    );
    Ok(all)
}
