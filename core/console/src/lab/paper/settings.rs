//! `set` for the paper's Raft.

use glassraft_raft::{Order, Setting, Settings};

use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
use crate::lab::nodes::on_off;

const NAMES: [&str; 6] = [
    "no-op",
    "fast-back-up",
    "max-entries",
    "timers",
    "sending",
    "manual",
];

/// The highest limit for the entries of one message.
const MAX_ENTRIES: u32 = 1_000;

/// Whether a word names a setting of the paper's Raft.
pub(crate) fn is_setting(word: &str) -> bool {
    NAMES.contains(&word)
}

/// `set [SETTING VALUE …]`. Without arguments, it prints the settings.
pub(crate) fn set(args: &mut Arguments<'_>) -> LabResult {
    // etcd's `set` begins with nodes.
    args.take("all");
    if args.is_empty() {
        return Ok(LabCommand::Print(listed(args.frame().raft_settings())));
    }
    if args.clone().node().is_ok() {
        let message = "these settings apply to the whole cluster, so leave out the nodes";
        return Err(LabError::usage(message));
    }
    let mut settings = Vec::new();
    while !args.is_empty() {
        settings.extend(read_setting(args)?);
    }
    let orders = settings.into_iter().map(Order::Set);
    Ok(LabCommand::act(orders.map(|order| order.action())))
}

/// `SETTING VALUE`.
pub(crate) fn read_setting(args: &mut Arguments<'_>) -> Result<Vec<Setting>, LabError> {
    let expected =
        "a setting of Raft (no-op, fast-back-up, max-entries, timers, sending or manual)";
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
        other => return Err(LabError::invalid(other, expected)),
    })
}

fn listed(settings: Settings) -> String {
    let switch = |is_on: bool| if is_on { "on" } else { "off" };
    let most = settings.max_entries();
    format!(
        "no-op {}\nfast-back-up {}\nmax-entries {}\ntimers {}\nsending {}\n",
        switch(settings.no_op()),
        switch(settings.fast_back_up()),
        most.map_or("unlimited".to_owned(), |count| count.to_string()),
        switch(settings.timers()),
        switch(settings.sending()),
    )
}
