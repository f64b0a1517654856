//! Transactions (`txn_command.go`).
//!
//! The lines of standard input are in three parts, each ended by an empty line: comparisons, the
//! operations if all of them succeed, and the operations otherwise.

use std::fmt::Display;
use std::ops::ControlFlow::{self, Break, Continue};

use bytes::Bytes;

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{ParsedCommand, find_command};
use crate::etcdctl::commands::Tool;
use crate::etcdctl::exit::{INVALID_INPUT, PANIC};
use crate::etcdctl::flags::{Flag, FlagSet};
use crate::etcdctl::go::argify::argify;
use crate::etcdctl::go::strconv::{parse_int, quote, scan_quoted};
use crate::etcdctl::help::usage_in_txn;
use crate::etcdctl::print::ResponseText;
use crate::etcdctl::program::{Program, ProgramResult};
use glassraft_base::etcd_api::{
    Compare, CompareResult, CompareTarget, Request, RequestOp, RequestUnion, TargetUnion,
    TxnRequest,
};
use glassraft_base::stdio::CommandOutput;

use super::kv::{DELETION_DELAY_US, delete_request, deletion_warning, put_request, range_request};

/// The maximum number of lines of a transaction. etcd accepts 128 operations.
const MAX_LINES: usize = 1_000;

pub(crate) fn txn(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("txn command does not accept argument")?;
    Ok(Box::new(Txn {
        interactive: command.flags.is_set("interactive"),
        part: Part::Comparisons,
        request: TxnRequest::default(),
    }))
}

/// The part of the input that is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Comparisons,
    Success,
    Failure,
}

#[derive(Debug)]
struct Txn {
    /// Whether to print prompts.
    interactive: bool,
    part: Part,
    request: TxnRequest,
}

impl Program for Txn {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        match event {
            ClientEvent::Started => self.read_part(Part::Comparisons, client),
            ClientEvent::InputLine(None) => client.fail("EOF", INVALID_INPUT),
            ClientEvent::InputLine(Some(line)) => match (line.trim(), self.part) {
                ("", Part::Comparisons) => self.read_part(Part::Success, client),
                ("", Part::Success) => self.read_part(Part::Failure, client),
                ("", Part::Failure) => {
                    client.disable_timeout();
                    client.send(Request::Txn(std::mem::take(&mut self.request)))
                }
                (line, _) => match self.add_line(line) {
                    Ok(None) => client.read_line(),
                    Ok(Some(warning)) => {
                        client.print_error(&warning);
                        client.wait_until(client.now() + DELETION_DELAY_US)
                    }
                    Err(output) => client.exit_with(output),
                },
            },
            ClientEvent::TimerExpired => client.read_line(),
            ClientEvent::Response(result, _) => {
                let response = client.response(&result)?;
                client.print_response(response, &ResponseText::Response)?;
                Break(0)
            }
            _ => Continue(()),
        }
    }
}

impl Txn {
    fn read_part(&mut self, part: Part, client: &mut Client<'_>) -> ControlFlow<i32> {
        self.part = part;
        if self.interactive {
            client.print(match part {
                Part::Comparisons => "compares:",
                Part::Success => "success requests (get, put, del):",
                Part::Failure => "failure requests (get, put, del):",
            });
        }
        client.read_line()
    }

    /// Adds a line. Returns the warning before a deletion.
    fn add_line(&mut self, line: &str) -> Result<Option<String>, CommandOutput> {
        let TxnRequest {
            compare,
            success,
            failure,
        } = &mut self.request;
        if compare.len() + success.len() + failure.len() >= MAX_LINES {
            return Err(invalid(format!(
                "the transaction has more than {MAX_LINES} lines"
            )));
        }
        let operations = match self.part {
            Part::Comparisons => {
                compare.push(parse_comparison(line)?);
                return Ok(None);
            }
            Part::Success => success,
            Part::Failure => failure,
        };
        let (operation, warning) = parse_operation(line)?;
        operations.push(operation);
        Ok(warning)
    }
}

fn invalid(text: impl Display) -> CommandOutput {
    CommandOutput::failure(format!("Error: {text}"), INVALID_INPUT)
}

/// Parses `put`, `get` or `del` with arguments and flags. Returns the warning before a deletion, too.
fn parse_operation(line: &str) -> Result<(RequestOp, Option<String>), CommandOutput> {
    let words = argify(line)?;
    if words.len() < 2 {
        return Err(invalid(format!("invalid txn compare request: {line}")));
    }
    let error = format!("invalid txn request: {line}");
    let (command, rest) = find_command(Tool::Etcdctl, &words);
    // Global flags are invalid here.
    let flags: Vec<&'static Flag> = command.own_flags().collect();
    let flags = FlagSet::parse(&flags, &rest).map_err(|_| {
        let usage = usage_in_txn(command);
        CommandOutput::failure(format!("{usage}\nError: {error}"), INVALID_INPUT)
    });
    let mut warning = None;
    let request = match command.path {
        "put" => RequestUnion::Put(put_request(&flags?, None)?),
        "get" => RequestUnion::Range(range_request(&flags?)?),
        "del" => {
            let flags = flags?;
            warning = deletion_warning(&flags);
            RequestUnion::DeleteRange(delete_request(&flags)?)
        }
        _ => return Err(invalid(error)),
    };
    let request = Some(request);
    Ok((RequestOp { request }, warning))
}

/// Parses a comparison such as `mod("key") > "0"`.
fn parse_comparison(line: &str) -> Result<Compare, CommandOutput> {
    let (target, rest) = line
        .split_once('(')
        .ok_or_else(|| invalid(format!("malformed comparison: {line}")))?;
    let scanned = Scanned::new(rest);
    let Scanned {
        key: Some(key),
        operator: Some(operator),
        value: Some(value),
    } = &scanned
    else {
        let got = scanned.got(target);
        return Err(invalid(format!("malformed comparison: {line}; got {got}")));
    };
    let (target, target_union) = parse_target(target, value, line)?;
    let result = match operator.as_str() {
        "=" => CompareResult::Equal,
        "!=" => CompareResult::NotEqual,
        ">" => CompareResult::Greater,
        "<" => CompareResult::Less,
        _ => return Err(CommandOutput::failure("panic: Unknown result op", PANIC)),
    };
    Ok(Compare {
        result: result as i32,
        target: target as i32,
        key: Bytes::copy_from_slice(key),
        target_union: Some(target_union),
        range_end: Bytes::new(),
    })
}

/// The target of a comparison, and the value to compare it with.
fn parse_target(
    target: &str,
    value: &[u8],
    line: &str,
) -> Result<(CompareTarget, TargetUnion), CommandOutput> {
    let number = |base| {
        let text = String::from_utf8_lossy(value);
        let error = |_| invalid(format!("invalid txn compare request: {line}"));
        parse_int(&text, base).map_err(error)
    };
    Ok(match target {
        "ver" | "version" => (CompareTarget::Version, TargetUnion::Version(number(10)?)),
        "c" | "create" => (
            CompareTarget::Create,
            TargetUnion::CreateRevision(number(10)?),
        ),
        "m" | "mod" => (CompareTarget::Mod, TargetUnion::ModRevision(number(10)?)),
        "val" | "value" => {
            let value = Bytes::copy_from_slice(value);
            (CompareTarget::Value, TargetUnion::Value(value))
        }
        // etcdctl panics for every comparison of a lease.
        "lease" => (CompareTarget::Lease, TargetUnion::Lease(number(16)?)),
        _ => {
            let message = format!("malformed comparison: {line} (unknown target {target})");
            return Err(invalid(message));
        }
    })
}

/// The valid start of the text after the parenthesis, as Go's `Sscanf` reads it with
/// `%q) %s %q`.
#[derive(Debug, Default)]
struct Scanned {
    key: Option<Vec<u8>>,
    operator: Option<String>,
    value: Option<Vec<u8>>,
}

impl Scanned {
    fn new(text: &str) -> Self {
        let mut scanned = Self::default();
        let Some((key, rest)) = scan_quoted(text.trim_start()) else {
            return scanned;
        };
        scanned.key = Some(key);
        // A blank in the format needs one in the text.
        let Some(rest) = rest.strip_prefix(") ").map(str::trim_start) else {
            return scanned;
        };
        let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
        let (operator, rest) = rest.split_at(end);
        if operator.is_empty() {
            return scanned;
        }
        scanned.operator = Some(operator.to_owned());
        scanned.value = scan_quoted(rest.trim_start()).map(|(value, _)| value);
        scanned
    }

    /// The parsed parts as an error message repeats them.
    fn got(&self, target: &str) -> String {
        let part = |part: &Option<Vec<u8>>| quote(part.as_deref().unwrap_or_default());
        let operator = self.operator.as_deref().unwrap_or_default();
        let key = part(&self.key);
        let value = part(&self.value);
        format!("{target}({key}) {operator} {value}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(finished: &CommandOutput) -> String {
        finished
            .lines
            .last()
            .expect("it says something")
            .text
            .clone()
    }

    #[test]
    fn conditions_are_read() {
        let compare = parse_comparison(r#"val("a\n") != "2" junk"#).unwrap();
        assert_eq!(&compare.key[..], b"a\n");
        assert_eq!(compare.result, CompareResult::NotEqual as i32);
        let value = Bytes::from_static(b"2");
        assert_eq!(compare.target_union, Some(TargetUnion::Value(value)));
        let lease = parse_comparison(r#"lease("a") = "1f""#).unwrap();
        assert_eq!(lease.target_union, Some(TargetUnion::Lease(31)));
    }

    #[test]
    fn an_invalid_condition_is_named() {
        for (line, says) in [
            ("bad", "malformed comparison: bad"),
            (
                r#"ver(a) > "1""#,
                r#"malformed comparison: ver(a) > "1"; got ver("")  """#,
            ),
            (
                r#"ver("a" > "1""#,
                r#"malformed comparison: ver("a" > "1"; got ver("a")  """#,
            ),
            (
                r#"val("a")="2""#,
                r#"malformed comparison: val("a")="2"; got val("a")  """#,
            ),
            (
                r#"foo("a") > "1""#,
                r#"malformed comparison: foo("a") > "1" (unknown target foo)"#,
            ),
            (
                r#"ver("a") > "x""#,
                r#"invalid txn compare request: ver("a") > "x""#,
            ),
        ] {
            let finished = parse_comparison(line).unwrap_err();
            assert_eq!(finished.exit, 3);
            assert_eq!(said(&finished), format!("Error: {says}"));
        }
    }

    #[test]
    fn operations_are_lines_of_their_own() {
        let (put, _) = parse_operation(r#"put "x y" "a\nb" --prev-kv"#).unwrap();
        let Some(RequestUnion::Put(put)) = put.request else {
            panic!("{put:?}");
        };
        assert_eq!(
            (&put.key[..], &put.value[..], put.prev_kv),
            (&b"x y"[..], &b"a\nb"[..], true)
        );
        for (line, exit, says) in [
            ("put", 3, "invalid txn compare request: put"),
            ("foo a b", 3, "invalid txn request: foo a b"),
            ("get a --bogus", 3, "invalid txn request: get a --bogus"),
            ("get a -w json", 3, "invalid txn request: get a -w json"),
            (
                "put a",
                128,
                "put command needs 1 argument and input from stdin or 2 arguments",
            ),
        ] {
            let finished = parse_operation(line).unwrap_err();
            assert_eq!(finished.exit, exit, "{line}");
            assert_eq!(said(&finished), format!("Error: {says}"));
        }
    }
}
