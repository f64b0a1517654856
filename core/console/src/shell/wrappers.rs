//! The programs that run another with other variables: `sudo`, `env` and `sh -c`, and those for containers.

use glassraft_base::stdio::{CommandOutput, StdStream, lines};

use crate::context::{CommandContext, Request, Started};

use super::advice::{CHOOSE_NODE, file_name};
use super::containers::{self, Exec};
use super::error::{ShellError, not_simulated};
use super::grammar;
use super::lexer::{self, Token};
use super::list::List;
use super::options::Usage;
use super::pipeline::Start;
use super::subshell::Scope;
use super::variables::{self, is_assignment};

/// The maximum number of words after a wrapper, because each nested one copies them.
const MAX_WORDS: usize = 10_000;

const SUDO: Usage = Usage {
    program: "sudo",
    options: "-E,--preserve-env -u,--user= -g,--group= -H,--set-home -i,--login -s,--shell -n,--non-interactive \
        -k,--reset-timestamp -S,--stdin",
    ends_at_operand: true,
};

const ENV: Usage = Usage {
    program: "env",
    options: "-i,--ignore-environment -u,--unset=",
    ends_at_operand: true,
};

const SHELL: Usage = Usage {
    program: "sh",
    options: "-c -i -l,--login",
    ends_at_operand: true,
};

pub(super) fn is_wrapper(word: &str) -> bool {
    let name = file_name(word);
    ["sudo", "env", "sh", "bash"].contains(&name) || containers::PROGRAMS.contains(&name)
}

pub(super) fn start(
    context: &mut CommandContext<'_>,
    word: &str,
    words: &[String],
    start: Start,
) -> Result<Started, CommandOutput> {
    if words.len() > MAX_WORDS {
        return Err(ShellError::TooMany("arguments", MAX_WORDS).into());
    }
    match file_name(word) {
        "sudo" => sudo(context, words, start),
        "env" => env(context, words, start),
        "sh" | "bash" => shell(context, words, start),
        name => in_container(context, &containers::read(name, words)?, start),
    }
}

fn sudo(
    context: &mut CommandContext<'_>,
    words: &[String],
    start: Start,
) -> Result<Started, CommandOutput> {
    let arguments = SUDO.read(words)?;
    let is_kept = |name: &str| {
        arguments
            .values("-E")
            .any(|names| names.is_empty() || names.split(',').any(|it| it == name))
    };
    let mut scope = Scope::new(context, context.variables.environment(is_kept));
    let command = assign(&mut scope, &arguments.operands)?;
    if command.is_empty() {
        return Err(not_simulated(
            "sudo",
            "a root shell",
            "skip this step, because no command here needs root",
        ));
    }
    tell_lost(
        context,
        &scope,
        command,
        "sudo",
        "use `sudo -E' to keep your variables",
    );
    Ok(run(context, scope, command, start))
}

fn env(
    context: &mut CommandContext<'_>,
    words: &[String],
    start: Start,
) -> Result<Started, CommandOutput> {
    let arguments = ENV.read(words)?;
    let is_kept = |name: &str| !arguments.has("-i") && arguments.values("-u").all(|it| it != name);
    let mut scope = Scope::new(context, context.variables.environment(is_kept));
    Ok(match assign(&mut scope, &arguments.operands)? {
        [] => Started::Ended(variables::print_environment(&scope.variables)),
        command => run(context, scope, command, start),
    })
}

fn shell(
    context: &mut CommandContext<'_>,
    words: &[String],
    start: Start,
) -> Result<Started, CommandOutput> {
    let arguments = SHELL.read(words)?;
    let refuse = |what, instead| Err(not_simulated("sh", what, instead));
    let (script, input) = match (arguments.has("-c"), &arguments.operands[..], context.input) {
        (true, [script], input) => (script.as_str(), input),
        (false, [], Some(script)) => (script, None),
        (true, [], _) => {
            return Err(CommandOutput::failure(
                "sh: -c: option requires an argument",
                2,
            ));
        }
        (true, ..) => {
            return refuse(
                "passing arguments to a script",
                "put the whole command in quotes after -c",
            );
        }
        (false, [], None) => return refuse("a second interactive shell", CHOOSE_NODE),
        (false, ..) => return refuse("running a file", "paste its commands here"),
    };
    let list = List::new(grammar::commands(lexer::read_lines(script)?)?, input, start);
    let scope = Scope::new(context, context.variables.environment(|_| true));
    Ok(Started::Waiting(scope.start(context, |_| Box::new(list))))
}

fn in_container(
    context: &mut CommandContext<'_>,
    exec: &Exec,
    start: Start,
) -> Result<Started, CommandOutput> {
    let passed = context
        .variables
        .environment(|name| exec.variables.iter().any(|it| it == name));
    let mut scope = Scope::new(context, passed);
    for assignment in exec.variables.iter().filter(|it| it.contains('=')) {
        scope.variables.assign(assignment, true)?;
    }
    scope.node = exec.node(context)?;
    scope.is_in_container = true;
    tell_lost(
        context,
        &scope,
        &exec.command,
        "exec",
        "put `env NAME=VALUE' before the inner command",
    );
    if context.input.is_some() && !exec.has_input {
        note(
            context,
            "glassraft: without -i, exec does not pass on standard input",
        );
    }
    let input = if exec.has_input { context.input } else { None };
    let mut inner = context.with_input(input);
    inner.input_is_complete |= !exec.has_input;
    Ok(run(&mut inner, scope, &exec.command, start))
}

/// Exports the assignments before a command, and returns the command.
fn assign<'a>(scope: &mut Scope, words: &'a [String]) -> Result<&'a [String], CommandOutput> {
    let (assignments, command) =
        words.split_at(words.iter().take_while(|it| is_assignment(it)).count());
    for assignment in assignments {
        scope.variables.assign(assignment, true)?;
    }
    Ok(command)
}

/// Warns of the variables that a wrapper drops. The real programs do so silently, so a request can go to an unintended node.
fn tell_lost(
    context: &mut CommandContext<'_>,
    scope: &Scope,
    command: &[String],
    program: &str,
    instead: &str,
) {
    let prefix = match command {
        [name, ..] if name.ends_with("etcd") => "ETCD_",
        _ if command.iter().any(|word| word.contains("etcdctl")) => "ETCDCTL_",
        _ => return,
    };
    let is_set_again = |name: &str| {
        scope.variables.get(name).is_some()
            || command.iter().any(|it| it.contains(&format!("{name}=")))
    };
    let names = context.variables.exported_names();
    let lost: Vec<&str> = names
        .filter(|it| it.starts_with(prefix) && *it != "ETCDCTL_API" && !is_set_again(it))
        .collect();
    if !lost.is_empty() {
        let text = format!(
            "glassraft: {program} does not pass on {}; {instead}",
            lost.join(", ")
        );
        note(context, &text);
    }
}

fn note(context: &mut CommandContext<'_>, text: &str) {
    context
        .requests
        .push(Request::Print(lines(StdStream::Stderr, text).collect()));
}

fn run(
    context: &mut CommandContext<'_>,
    scope: Scope,
    command: &[String],
    start: Start,
) -> Started {
    let tokens: Vec<Token> = command.iter().map(|word| Token::word(word)).collect();
    Started::Waiting(scope.start(context, |inner| start(inner, &tokens).into_process(inner)))
}
