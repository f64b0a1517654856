//! The prompts that are pasted along with commands.

use std::borrow::Cow;

use glassraft_base::{MAX_NODES, NodeId};
use glassraft_world::SystemKind;

use crate::etcdctl;

use super::start::{is_command, is_program_line, program_name};
use super::variables::is_assignment;
use super::wrappers::is_wrapper;

/// The longest prompt of a shell, in characters.
const MAX_PROMPT_CHARS: usize = 120;

/// The characters with which a prompt can end.
const SIGNS: &str = "$%#>➜❯✖✗λ»";

/// The port of the first sentinel.
const FIRST_SENTINEL: u16 = 26379;

/// The prompt before a command.
#[derive(Debug, Default)]
pub(super) struct Prompt {
    pub(super) node: Option<String>,
    /// Whether the prompt is that of a real terminal, and not of this console.
    pub(super) is_pasted: bool,
}

/// Splits the prompt from a line.
pub(super) fn split_prompt(system: SystemKind, line: &str) -> (Prompt, Cow<'_, str>) {
    let start = line.trim_start();
    let is_word = |text: &str| !text.contains(char::is_whitespace);
    let pasted = |node| Prompt {
        node,
        is_pasted: true,
    };
    if let Some((name, text)) = start.split_once("$ ").filter(|(name, _)| is_word(name)) {
        let is_node = name.starts_with('{') || NodeId::parse(name).is_some();
        let prompt = Prompt {
            node: is_node.then(|| name.to_owned()),
            is_pasted: !is_node,
        };
        return (prompt, text.into());
    }
    // `[me@host ~]$ ` and `root@host:/# `, before a command that the console knows.
    for end in ["$ ", "# ", "% "] {
        if let Some((before, text)) = start.split_once(end)
            && before.contains('@')
            && !before.contains(['$', '#'])
            && (before.starts_with('[') || is_word(before))
            && is_command(system, text)
        {
            return (pasted(None), text.into());
        }
    }
    match system {
        SystemKind::Redis => {
            if let Some((prompt, rest)) = start.split_once('>')
                && is_redis_prompt(prompt)
                && let Some(text) = rest.strip_prefix(' ').or((prompt == "redis"
                    || is_word(prompt) && port_of(prompt).is_some())
                .then_some(rest))
            {
                return match port_of(prompt) {
                    Some(port @ FIRST_SENTINEL..) => {
                        let text = format!("redis-cli -p {port} {text}");
                        (pasted(None), text.into())
                    }
                    port => (pasted(node_at(port, 6379)), text.into()),
                };
            }
        }
        SystemKind::ZooKeeper if start.starts_with("[zk") => {
            if let Some((prompt, text)) = start.split_once(']') {
                return (
                    pasted(node_at(port_of(prompt), 2181)),
                    text.trim_start().into(),
                );
            }
        }
        _ => {}
    }
    match split_shell_prompt(system, start) {
        Some((name, text)) => (
            pasted(NodeId::parse(name).map(|it| it.to_string())),
            text.into(),
        ),
        None => (Prompt::default(), line.into()),
    }
}

/// The host in a line's prompt, which is `oak` for `root@oak:~#`, `[ann@oak etcd]$` and `oak $`.
pub(crate) fn prompt_host(system: SystemKind, line: &str) -> Option<String> {
    let (prompt, command) = split_prompt(system, line);
    if prompt.node.is_some() {
        return None;
    }
    let shown = line.strip_suffix(&*command)?.trim();
    let is_in_name = |it: char| it.is_ascii_alphanumeric() || "-._".contains(it);
    let host = match shown.split_once('@') {
        Some((_, rest)) => rest.split(|it| !is_in_name(it)).next()?,
        // Shells such as `bash-5.1#` show their version instead.
        None => shown
            .split([' ', ':', '$', '#', '%'])
            .next()
            .filter(|name| {
                name.chars().all(is_in_name) && !name.contains('.') && !shown.ends_with('>')
            })?,
    };
    (!host.is_empty()).then(|| host.to_owned())
}

/// Splits a line at the sign that ends the prompt of a shell. Such signs also occur in output, in values and before
/// comments, so the less the start looks like a prompt, the more the rest must look like a command.
fn split_shell_prompt(system: SystemKind, line: &str) -> Option<(&str, &str)> {
    // In `ann@oak:~$./etcdctl`, the prompt looks like a part of the program's folder.
    let has_sign = line
        .split(' ')
        .next()
        .is_some_and(|it| it.contains(['@', '#', '>']) && !is_assignment(it));
    if line.starts_with('#') || is_command(system, line) && !has_sign {
        return None;
    }
    let characters = line.char_indices().take(MAX_PROMPT_CHARS);
    let mut unquoted = characters.take_while(|(_, it)| !matches!(it, '\'' | '"'));
    unquoted.find_map(|(at, sign)| {
        let before = &line[..at];
        let after = &line[at + sign.len_utf8()..];
        if !SIGNS.contains(sign) {
            return None;
        }
        let mut text = after.trim_start();
        if at == 0
            && !sign.is_ascii()
            && text
                .split(' ')
                .next()
                .is_some_and(|it| it.contains('@') && it.contains(['[', '$', '#', '%']))
        {
            // The arrow only decorates a prompt that has a sign of its own.
            return None;
        }
        if after.starts_with(|it: char| !it.is_whitespace()) {
            return is_prompt_without_space(system, before, sign, text)
                .then_some((before.trim(), text));
        }
        if at == 0 && sign == '➜' {
            // Oh My Zsh shows the folder, the branch and its state after the arrow.
            let rests =
                std::iter::successors(Some(text), |it| Some(it.split_once(' ')?.1.trim_start()));
            if after.starts_with("  ")
                && let Some(command) = rests.skip(1).take(3).find(|it| is_program_line(system, it))
            {
                text = command;
            }
        }
        let words: Vec<&str> = before
            .split_whitespace()
            .skip_while(|it| SIGNS.contains(it))
            .collect();
        let is_attached = !before.ends_with(char::is_whitespace);
        let has_user = words.first().is_some_and(|it| it.contains('@'));
        let has_folder = words
            .last()
            .is_some_and(|it| it.starts_with('~') || *it == "/");
        // In the other systems, any first word can be a command for the client.
        let can_be_prompt =
            system == SystemKind::Etcd || has_user || is_attached && words.len() <= 1;
        let is_prompt = match sign {
            '>' => is_attached && is_program_line(system, text),
            '#' if !is_attached && !has_folder && !has_user => {
                words.len() == 1 && is_invocation(system, text)
            }
            '%' if at == 0 => true,
            '#' | '%' => has_user || is_command(system, text),
            _ => at == 0 || has_user || has_folder || is_command(system, text),
        };
        (can_be_prompt && is_prompt).then_some((before.trim(), text))
    })
}

/// Whether a sign ends a prompt although a word follows directly, as in `[root@oak ~]#ls` and `C:\etcd>etcdctl`.
fn is_prompt_without_space(system: SystemKind, before: &str, sign: char, text: &str) -> bool {
    let has_user = before.split_whitespace().take(2).any(|it| it.contains('@'));
    let has_drive = before.trim_start_matches("PS ").get(1..3) == Some(":\\");
    match sign {
        '>' if has_drive => true,
        // A request of another system may have anything in its value.
        _ if has_user
            && (system == SystemKind::Etcd || before.starts_with('[') || !before.contains(' ')) =>
        {
            before.ends_with([']', '~'])
                || "$#".contains(sign)
                    && !before.contains(' ')
                    && before
                        .rsplit('@')
                        .next()
                        .is_some_and(|it| it.contains(":/") || it.contains(":~"))
                || is_command(system, text)
        }
        _ => {
            !before.is_empty()
                && !before.contains(char::is_whitespace)
                && is_invocation(system, text)
        }
    }
}

/// Whether a command follows something that is no known prompt. Such a line is refused, rather than skipped as output.
pub(super) fn hides_command(system: SystemKind, line: &str) -> bool {
    let start = line.char_indices().take(MAX_PROMPT_CHARS);
    let mut unquoted = start.take_while(|(_, it)| !matches!(it, '\'' | '"' | '`'));
    unquoted.any(|(at, character)| {
        let rest = &line[at + character.len_utf8()..];
        if SIGNS.contains(character) {
            is_invocation(system, rest)
                || rest.trim().contains(' ') && is_program_line(system, rest)
        } else {
            // Manifests, help texts and lists of processes mention commands too.
            let before = line[..at].trim();
            let is_short = before.split_whitespace().count() <= 3
                && !before.starts_with('-')
                && !before.contains(':');
            character == ' '
                && is_short
                && rest.starts_with("etcdctl ")
                && is_invocation(system, rest)
        }
    })
}

/// Whether a comment looks like a command after root's prompt. It must not run, because scripts switch lines off in
/// the same way.
pub(crate) fn is_commented_command(system: SystemKind, line: &str) -> bool {
    let comment = line.trim_start().strip_prefix('#');
    comment.is_some_and(|text| !text.starts_with('!') && is_invocation(system, text))
}

/// Whether a text is a command, rather than a sentence that begins with the name of a program.
fn is_invocation(system: SystemKind, text: &str) -> bool {
    let mut words = text
        .split_whitespace()
        .skip_while(|it| is_assignment(it) || *it == "sudo");
    let first = words.next().unwrap_or_default();
    let second = words.next().unwrap_or_default();
    let is_argument = match program_name(system, first) {
        "etcdctl" | "etcdutl" => etcdctl::is_command(second) || second == "compact",
        "export" => is_assignment(second),
        name => is_wrapper(name) && ["exec", "compose"].contains(&second),
    };
    is_argument
        || second.starts_with(['-', '\\']) && (first == "etcd" || is_program_line(system, text))
}

/// Whether a text is what `redis-cli` shows before `> `: `127.0.0.1:6379`, maybe with a database or a transaction.
fn is_redis_prompt(text: &str) -> bool {
    let has_port = || {
        let port = text
            .rsplit_once(':')
            .map_or("", |(_, port)| port)
            .trim_end_matches("(TX)");
        port.starts_with(|first: char| first.is_ascii_digit()) && !text.contains('"')
    };
    ["", "redis", "not connected"].contains(&text) || has_port()
}

/// The port in the address of a prompt.
fn port_of(prompt: &str) -> Option<u16> {
    let address = prompt.split_once(':')?.1.trim_start();
    // `[zk: localhost:2181(CONNECTED) 0`
    let port = address.split_once(':').map_or(address, |(_, port)| port);
    let end = port.find(|letter: char| !letter.is_ascii_digit());
    port[..end.unwrap_or(port.len())].parse().ok()
}

/// The node whose server listens on a port. The `first` port gives `None`, because most examples use it for any server.
fn node_at(port: Option<u16>, first: u16) -> Option<String> {
    let place = port?.checked_sub(first)?;
    (1..u16::from(MAX_NODES))
        .contains(&place)
        .then(|| format!("n{}", place + 1))
}
