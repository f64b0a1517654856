//! Text that is piped into a client program, as in `echo ruok | nc localhost 2181`. The client reads it like a here-document.

use glassraft_base::stdio::CommandOutput;
use glassraft_run::systems;
use glassraft_world::SystemKind;

use super::echo::echo;
use super::lexer::Token;

/// The programs that pass their standard input on to a command among their arguments.
const PASS_INPUT_ON: [&str; 5] = ["docker", "env", "kubectl", "sudo", "timeout"];

/// If a pipeline begins by printing a text for a client, returns that output and the pipeline from the client on.
pub(super) fn split(system: SystemKind, tokens: &[Token]) -> Option<(CommandOutput, &[Token])> {
    let pipe = tokens.iter().position(|it| it.operator.is_some())?;
    let rest = &tokens[pipe + 1..];
    if tokens[pipe].operator != Some('|') || !starts_client(system, rest) {
        return None;
    }
    let words: Vec<String> = tokens[..pipe].iter().map(|it| it.text.clone()).collect();
    let output = match &words[..] {
        [name, arguments @ ..] if name == "echo" => echo(arguments),
        [name, text] if name == "printf" && !text.contains('%') => {
            echo(&["-e".to_owned(), text.clone()])
        }
        _ => return None,
    };
    Some((output, rest))
}

fn starts_client(system: SystemKind, tokens: &[Token]) -> bool {
    let info = systems::info(system);
    let is_client = |name: &str| info.split_line.is_some() && info.programs.contains(&name);
    let words = tokens.iter().take_while(|it| it.operator.is_none());
    let mut names = words.filter_map(|it| it.text.rsplit('/').next());
    match names.next() {
        Some(first) if PASS_INPUT_ON.contains(&first) => names.any(is_client),
        first => first.is_some_and(is_client),
    }
}
