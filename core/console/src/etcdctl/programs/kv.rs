//! Keys and values (`put_command.go`, `get_command.go`, `del_command.go`,
//! `compaction_command.go`).

use std::fmt::Display;
use std::ops::ControlFlow;

use bytes::Bytes;

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, bad_args};
use crate::etcdctl::exit::{BAD_FEATURE, ERROR};
use crate::etcdctl::flags::FlagSet;
use crate::etcdctl::go::raw::to_bytes;
use crate::etcdctl::go::strconv::{parse_int, quote};
use crate::etcdctl::login::Login;
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{LateError, Program, ProgramResult, SingleRequest};
use glassraft_base::Micros;
use glassraft_base::etcd_api::{
    CompactionRequest, DeleteRangeRequest, PutRequest, RangeRequest, Request, SortOrder,
    SortTarget, prefix_range_end,
};
use glassraft_base::stdio::CommandOutput;

/// The key and the range end that together mean all keys.
const ALL: &[u8] = b"\0";

/// `etcdctl put KEY VALUE`: sends one request, and prints `OK` when the response arrives.
pub(crate) fn put(command: &ParsedCommand<'_>) -> ProgramResult {
    let request = put_request(&command.flags, command.input)?;
    SingleRequest::new(Request::Put(request)).boxed()
}

/// The request for the arguments and flags of `put`. Without a second argument, the value is the standard input.
pub(crate) fn put_request(
    flags: &FlagSet,
    input: Option<&str>,
) -> Result<PutRequest, CommandOutput> {
    const MISSING_ARGUMENTS: &str =
        "put command needs 1 argument and input from stdin or 2 arguments";
    let ignore_value = flags.is_set("ignore-value");
    let (key, value) = match flags.arguments.as_slice() {
        [key] if ignore_value => (key, ""),
        [] => return Err(bad_args(MISSING_ARGUMENTS)),
        [key] => match input.filter(|input| !input.is_empty()) {
            Some(input) => (key, input),
            None => return Err(bad_args(MISSING_ARGUMENTS)),
        },
        _ if ignore_value => {
            return Err(bad_args(
                "put command needs only 1 argument when 'ignore-value' is set",
            ));
        }
        [key, value, ..] => (key, value.as_str()),
    };
    let lease = parse_int(flags.get("lease").unwrap_or("0"), 16)
        .map_err(|why| bad_args(format!("bad lease ID ({why}), expecting ID in Hex")))?;
    Ok(PutRequest {
        key: bytes(key),
        value: bytes(value),
        lease,
        prev_kv: flags.is_set("prev-kv"),
        ignore_value,
        ignore_lease: flags.is_set("ignore-lease"),
    })
}

pub(crate) fn get(command: &ParsedCommand<'_>) -> ProgramResult {
    let request = range_request(&command.flags)?;
    if command.flags.is_set("stream")
        && let Some(what) = request.unsupported_in_stream()
    {
        let message = format!(
            "Error: rpc error: code = Unimplemented desc = RangeStream does not support {what}"
        );
        let output = CommandOutput::failure(message, ERROR);
        return Ok(Box::new(LateError(output)));
    }
    SingleRequest::new(Request::Range(request)).boxed()
}

/// How long `del` waits before it deletes a range, so that the user can interrupt it.
pub(crate) const DELETION_DELAY_US: Micros = 2_000_000;

/// The warning before a range is deleted without `--range`.
pub(crate) fn deletion_warning(flags: &FlagSet) -> Option<String> {
    let [key, end] = flags.arguments.as_slice() else {
        return None;
    };
    let key = quote(&to_bytes(key));
    let end = quote(&to_bytes(end));
    let warning = format!(
        "Warning: Keys between {key} and {end} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay."
    );
    (!flags.is_set("range")).then_some(warning)
}

pub(crate) fn del(command: &ParsedCommand<'_>) -> ProgramResult {
    let request = delete_request(&command.flags)?;
    let request = Box::new(SingleRequest::new(Request::DeleteRange(request)));
    let program = Login::before(request, command.credentials());
    Ok(match deletion_warning(&command.flags) {
        Some(warning) => Box::new(DelayedDeletion { warning, program }),
        None => program,
    })
}

/// Warns, and waits before it deletes a range.
#[derive(Debug)]
struct DelayedDeletion {
    warning: String,
    program: Box<dyn Program>,
}

impl Program for DelayedDeletion {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => {
                client.print_error(&self.warning);
                client.wait_until(client.now() + DELETION_DELAY_US)
            }
            ClientEvent::TimerExpired => self.program.next(ClientEvent::Started, client),
            event => self.program.next(event, client),
        }
    }
}

/// Whether a command is a `put` that reads all of its standard input as the value.
pub(crate) fn reads_value(command: &ParsedCommand<'_>) -> bool {
    command.spec.path == "put"
        && command.arguments().len() == 1
        && !command.flags.is_set("ignore-value")
}

pub(crate) fn range_request(flags: &FlagSet) -> Result<RangeRequest, CommandOutput> {
    if flags.arguments.is_empty() {
        return Err(bad_args(
            "get command needs one argument as key and an optional argument as range_end",
        ));
    }
    check_exclusive(flags)?;
    if flags.is_set("keys-only") && flags.is_set("count-only") {
        return Err(bad_args(
            "`--keys-only` and `--count-only` cannot be set at the same time, choose one",
        ));
    }
    let serializable = match flags.get("consistency").unwrap_or("l") {
        "s" => true,
        "l" => false,
        other => {
            let other = quote(other.as_bytes());
            return Err(bad_feature(format!("unknown consistency flag {other}")));
        }
    };
    let (key, range_end) = key_range(flags)?;
    let (sort_target, sort_order) = sorting(flags)?;
    let (min_create_revision, max_create_revision) = revision_filter(flags, "create", "Create")?;
    let (min_mod_revision, max_mod_revision) = revision_filter(flags, "mod", "Mod")?;
    Ok(RangeRequest {
        key,
        range_end,
        limit: flags.int("limit"),
        revision: flags.int("rev").max(0),
        sort_order: sort_order as i32,
        sort_target: sort_target as i32,
        serializable,
        keys_only: flags.is_set("keys-only"),
        count_only: flags.is_set("count-only"),
        min_create_revision,
        max_create_revision,
        min_mod_revision,
        max_mod_revision,
    })
}

/// The least and the greatest revision of `--min-KIND-rev` and `--max-KIND-rev`; 0 for no limit.
fn revision_filter(
    flags: &FlagSet,
    kind: &str,
    in_error: &str,
) -> Result<(i64, i64), CommandOutput> {
    let revision = |end| flags.int(&format!("{end}-{kind}-rev")).max(0);
    let min = revision("min");
    let max = revision("max");
    if max > 0 && min > max {
        return Err(bad_feature(format!(
            "getMin{in_error}Rev(={min}) > getMax{in_error}Rev(={max})"
        )));
    }
    Ok((min, max))
}

fn sorting(flags: &FlagSet) -> Result<(SortTarget, SortOrder), CommandOutput> {
    let order = flags.text("order");
    let sort_order = match order.to_ascii_uppercase().as_str() {
        "" => SortOrder::None,
        "ASCEND" => SortOrder::Ascend,
        "DESCEND" => SortOrder::Descend,
        _ => return Err(bad_feature(format!("bad sort order {order}"))),
    };
    let target = flags.text("sort-by");
    let sort_target = match target.to_ascii_uppercase().as_str() {
        "" | "KEY" => SortTarget::Key,
        "CREATE" => SortTarget::Create,
        "MODIFY" => SortTarget::Mod,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return Err(bad_feature(format!("bad sort target {target}"))),
    };
    // The server returns keys in ascending order anyway, so the client does not ask for it.
    match (sort_target, sort_order) {
        (SortTarget::Key, SortOrder::Ascend) => Ok((sort_target, SortOrder::None)),
        _ => Ok((sort_target, sort_order)),
    }
}

pub(crate) fn delete_request(flags: &FlagSet) -> Result<DeleteRangeRequest, CommandOutput> {
    if !(1..=2).contains(&flags.arguments.len()) {
        return Err(bad_args(
            "del command needs one argument as key and an optional argument as range_end",
        ));
    }
    let (key, range_end) = key_range(flags)?;
    Ok(DeleteRangeRequest {
        key,
        range_end,
        prev_kv: flags.is_set("prev-kv"),
    })
}

fn check_exclusive(flags: &FlagSet) -> Result<(), CommandOutput> {
    if flags.is_set("prefix") && flags.is_set("from-key") {
        Err(bad_args(
            "`--prefix` and `--from-key` cannot be set at the same time, choose one",
        ))
    } else {
        Ok(())
    }
}

/// The key and the range end in the arguments, `--prefix` and `--from-key`.
fn key_range(flags: &FlagSet) -> Result<(Bytes, Bytes), CommandOutput> {
    check_exclusive(flags)?;
    let prefix = flags.is_set("prefix");
    let from_key = flags.is_set("from-key");
    let key = flags.arguments.first().map_or("", String::as_str);
    Ok(match flags.arguments.get(1) {
        Some(_) if prefix || from_key => {
            return Err(bad_args(
                "too many arguments, only accept one argument when `--prefix` or `--from-key` is set",
            ));
        }
        Some(range_end) => (bytes(key), bytes(range_end)),
        None if prefix => prefix_range(key),
        None if from_key && key.is_empty() => (ALL.into(), ALL.into()),
        None if from_key => (bytes(key), ALL.into()),
        None => (bytes(key), Bytes::new()),
    })
}

/// All keys with a prefix (`client/v3/op.go`, `WithPrefix`).
pub(crate) fn prefix_range(prefix: &str) -> (Bytes, Bytes) {
    if prefix.is_empty() {
        return (ALL.into(), ALL.into());
    }
    let key = bytes(prefix);
    let end = prefix_range_end(&key);
    (key, end)
}

pub(crate) fn bytes(text: &str) -> Bytes {
    Bytes::from(to_bytes(text))
}

fn bad_feature(text: impl Display) -> CommandOutput {
    CommandOutput::failure(format!("Error: {text}"), BAD_FEATURE)
}

pub(crate) fn compaction(command: &ParsedCommand<'_>) -> ProgramResult {
    let revision = command.only_argument("compaction command needs 1 argument")?;
    let revision = parse_int(revision, 10)
        .map_err(|error| CommandOutput::failure(format!("Error: {error}"), ERROR))?;
    let physical = command.flags.is_set("physical");
    let request = SingleRequest::new(Request::Compaction(CompactionRequest {
        revision,
        physical,
    }))
    .print_as(ResponseText::Always(format!(
        "compacted revision {revision}"
    )));
    if physical {
        request.without_timeout().boxed()
    } else {
        request.boxed()
    }
}
