//! Splits a text into commands, line by line.
//!
//! The app's console, `glassraft exec`, `POST /lab` and lessons all read a text in this way. A command ends with its
//! line, unless it leaves something open or has a here-document. A line for the session of a client
//! program, such as `redis-cli`, is always complete, because that program has quotes of its own.
//!
//! A pasted example may have a prompt before each command: that of a shell or of a client program. Then lines without one
//! are what the commands printed, and are left out.

use glassraft_base::NodeId;
use glassraft_base::stdio::{MAX_LINE_BYTES, clean_text};
use glassraft_world::SystemKind;

use crate::lab;

use super::continuation::Continuation;
use super::prompt::split_prompt;
use super::sample_output::{Reading, SampleOutput};
use super::session::is_session_line;
use super::start::{is_command, program_name};

/// After this number of quotes that nothing closes, the rest of a text is read line by line.
const MAX_MISTAKES: usize = 8;

/// A command of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextCommand {
    /// The number of lines before the command.
    pub offset: usize,
    /// The node whose prompt stood before the command, as in `n2$ etcdctl get /k`. A lesson can have a name in braces.
    pub prompt: Option<String>,
    /// The command, followed by the lines of its here-document.
    pub text: String,
    /// The length of the command without its here-document.
    pub command_len: usize,
}

impl TextCommand {
    /// The node that the prompt names.
    #[must_use]
    pub fn prompt_node(&self) -> Option<NodeId> {
        self.prompt.as_deref().and_then(NodeId::parse)
    }

    /// The node that the prompt names, or else this one.
    #[must_use]
    pub fn node_or(&self, node: NodeId) -> NodeId {
        self.prompt_node().unwrap_or(node)
    }
}

/// Reads commands from the lines of a text.
#[derive(Debug)]
pub(crate) struct CommandReader {
    system: SystemKind,
    lines: usize,
    open: Option<OpenCommand>,
    output: SampleOutput,
    /// Whether a command was pasted with the prompt of a terminal.
    has_prompts: bool,
    /// Whether quotes end with their line, because too many were not closed.
    ends_quotes: bool,
}

/// A command that continues on the next line.
#[derive(Debug)]
struct OpenCommand {
    command: TextCommand,
    /// Whether the command's lines may begin with `> `, which a shell shows before such lines.
    has_prompt: bool,
    /// Whether a final `|` continues the command, unlike a row of a table or an incomplete `partition`.
    takes_pipes: bool,
    system: SystemKind,
    awaited: Box<Continuation>,
}

/// The commands of a text.
#[must_use]
pub fn text_commands(system: SystemKind, text: &str) -> Vec<TextCommand> {
    let mut reader = CommandReader::new(system);
    let mut commands: Vec<_> = clean_text(text)
        .lines()
        .filter_map(|line| reader.read_line(line))
        .collect();
    commands.extend(reader.finish());
    commands
}

/// Turns `.\etcdctl.exe` into `etcdctl.exe`, before the shell takes the backslash for an escape.
fn without_windows_folder(system: SystemKind, line: &str) -> &str {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_program =
        program_name(system, word) != word && !word.contains(['#', '=', '"', '\'', '>', ';', '&']);
    match word.rfind('\\') {
        Some(at) if is_program => &line.trim_start()[at + 1..],
        _ => line,
    }
}

impl CommandReader {
    pub(crate) fn new(system: SystemKind) -> Self {
        Self {
            system,
            lines: 0,
            open: None,
            output: SampleOutput::default(),
            has_prompts: false,
            ends_quotes: false,
        }
    }

    /// Whether the next line belongs to the last command.
    pub(crate) fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// Reads a line. Returns the command that ends with it.
    pub(crate) fn read_line(&mut self, line: &str) -> Option<TextCommand> {
        self.lines += 1;
        let read = match self.open.take() {
            Some(open) => open.continued(line),
            None => self.begin(line)?,
        };
        let read = match read {
            Err(open) if self.ends_quotes && open.is_unclosed() => open.cut_short(),
            read => read,
        };
        match read {
            Ok(command) => Some(command),
            Err(open) => {
                self.open = Some(open);
                None
            }
        }
    }

    /// Begins a command, which may end with its line. Returns `None` for the output of a pasted command.
    fn begin(&mut self, line: &str) -> Option<Result<TextCommand, OpenCommand>> {
        let (prompt, text) = split_prompt(self.system, line);
        let text = without_windows_folder(self.system, &text);
        let has_prompt = prompt.is_pasted;
        self.has_prompts |= has_prompt;
        let is_bare = !has_prompt && prompt.node.is_none();
        let command = |typed: String| TextCommand {
            offset: self.lines - 1,
            prompt: prompt.node,
            command_len: typed.len(),
            text: typed,
        };
        if self.has_prompts && is_bare {
            match self.output.read(self.system, text) {
                Reading::Command => {}
                Reading::Output => return None,
                Reading::Unclear(note) => return Some(Ok(command(note))),
            }
        }
        self.output = SampleOutput::default();
        if is_session_line(self.system, text) {
            return Some(Ok(command(text.to_owned())));
        }
        let open = OpenCommand {
            command: command(text.to_owned()),
            has_prompt,
            takes_pipes: !text.trim_start().starts_with('|')
                && lab::find_command(self.system, lab::command_name(text)).is_none(),
            system: self.system,
            awaited: Box::default(),
        };
        Some(open.after(text))
    }

    /// Ends the text. Returns the commands of an incomplete rest: a quote that nothing closes is the mistake of its own
    /// line, and the lines after it are commands.
    pub(crate) fn finish(&mut self) -> Vec<TextCommand> {
        let mut commands = Vec::new();
        let mut mistakes = 0;
        while let Some(open) = self.open.take() {
            let end = if open.is_unclosed() {
                open.command.text.find('\n')
            } else {
                None
            };
            let mut command = open.command;
            let Some(end) = end else {
                commands.push(command);
                break;
            };
            let rest = command.text.split_off(end);
            command.command_len = end;
            self.lines = command.offset + 1;
            // The line can still have a here-document.
            let mut awaited = Box::<Continuation>::default();
            awaited.read(&command.text, &|_| false);
            let first = OpenCommand {
                command,
                awaited,
                ..open
            };
            match first.cut_short() {
                Ok(complete) => commands.push(complete),
                Err(with_document) => self.open = Some(with_document),
            }
            mistakes += 1;
            self.ends_quotes = mistakes == MAX_MISTAKES;
            commands.extend(rest[1..].lines().filter_map(|line| self.read_line(line)));
        }
        commands
    }
}

impl OpenCommand {
    /// Adds a line. Returns the command if it ends with it.
    fn continued(mut self, line: &str) -> Result<TextCommand, Self> {
        let line = if self.has_prompt {
            line.strip_prefix("> ").unwrap_or(line)
        } else {
            line
        };
        self.add(line);
        self.after(line)
    }

    /// Ends the command, unless its newest line leaves something open.
    fn after(mut self, line: &str) -> Result<TextCommand, Self> {
        if !self.awaited.is_in_document() {
            self.command.command_len = self.command.text.len();
        }
        self.awaited
            .read(line, &|text| is_command(self.system, text));
        let open = &self.awaited;
        if open.is_unclosed()
            || open.holds_back_rest()
            || open.is_joined()
            || open.ends_with_pipe && self.takes_pipes
        {
            Err(self)
        } else {
            Ok(self.command)
        }
    }

    /// Whether the later lines are commands if nothing ends this one, as after an open quote. A block that nothing closes
    /// takes the rest of the text instead, so that its body never runs.
    fn is_unclosed(&self) -> bool {
        let open = &self.awaited;
        open.is_unclosed() && !open.holds_back_rest()
    }

    fn add(&mut self, line: &str) {
        let text = &mut self.command.text;
        if text.len() + line.len() < MAX_LINE_BYTES {
            text.push('\n');
            text.push_str(line);
        } else {
            // Exceed the limit by one byte, so that the console refuses the whole.
            let missing = (MAX_LINE_BYTES + 1).saturating_sub(text.len());
            text.push_str(&"\n".repeat(missing));
        }
    }

    /// Ends the command, unless it asks for a here-document.
    fn cut_short(mut self) -> Result<TextCommand, Self> {
        self.awaited.close_all();
        if self.awaited.is_in_document() {
            Err(self)
        } else {
            Ok(self.command)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{TextCommand, text_commands};
    use glassraft_world::SystemKind;

    fn commands(system: SystemKind, text: &str) -> Vec<String> {
        let commands = text_commands(system, text).into_iter();
        commands.map(|command| command.text).collect()
    }

    fn etcd(text: &str) -> Vec<String> {
        commands(SystemKind::Etcd, text)
    }

    #[test]
    fn a_command_goes_on_as_in_a_shell() {
        assert_eq!(etcd("a\nb"), ["a", "b"]);
        assert_eq!(etcd("\u{feff}a\r\nb\rc"), ["a", "b", "c"]);
        assert_eq!(etcd("a \\\n  b\nc"), ["a \\\n  b", "c"]);
        assert_eq!(etcd("a 'x\ny' z\nc"), ["a 'x\ny' z", "c"]);
        assert_eq!(etcd("a \"x\\\"\ny\"\nc"), ["a \"x\\\"\ny\"", "c"]);
        assert_eq!(etcd("a # it's\nb"), ["a # it's", "b"]);
        assert_eq!(etcd("a <<E\nit's\nE\nb"), ["a <<E\nit's\nE", "b"]);
        assert_eq!(etcd("a \\\n <<E\nx\nE\nb"), ["a \\\n <<E\nx\nE", "b"]);
    }

    #[test]
    fn only_its_delimiter_ends_a_here_document() {
        for command in [
            "put k <<EOF\nx\nEOF",
            "put k <<A <<B\nB\nA\nx\nB",
            "put k <<A 'b\nA\nc'\nx\nA",
            "put k '((' <<A\nx\nA",
            "put k $((1 << 2)) <<A\nx\nA",
            "put k << \\\nA\nx\nA",
            "put k $(((1 + (2)) +\n2 << 3))",
            "put k '<<EOF'",
            "put k <<<EOF",
            "put k $((1 << 2))",
            "put k # <<EOF",
        ] {
            assert_eq!(etcd(&format!("{command}\nnext")), [command, "next"]);
        }
        // The here-document of an invalid line must not run as commands either.
        assert_eq!(
            etcd("put k <<A 'b\nx\nA\nnext"),
            ["put k <<A 'b\nx\nA", "next"]
        );
    }

    #[test]
    fn a_quote_that_nothing_closes_belongs_to_its_line() {
        let commands = text_commands(SystemKind::Etcd, "a\nb 'c\nd \"e\nf");
        let found: Vec<_> = commands
            .iter()
            .map(|one| (one.offset, &*one.text))
            .collect();
        assert_eq!(found, [(0, "a"), (1, "b 'c"), (2, "d \"e"), (3, "f")]);
    }

    #[test]
    fn a_pasted_example_has_prompts_and_output() {
        assert_eq!(
            etcd("$ etcdctl put foo \\\n> bar\nOK\n\n$ etcdctl get foo\nfoo\nbar\nkill n1"),
            ["etcdctl put foo \\\nbar", "etcdctl get foo", "kill n1"]
        );
        let redis = "127.0.0.1:6379> SET a 1\nOK\n> GET a\n\"1\"";
        assert_eq!(commands(SystemKind::Redis, redis), ["SET a 1", "GET a"]);
        let zookeeper =
            "[zk: localhost:2181(CONNECTED) 0] ls /\n[zookeeper]\n[zkshell: 9] get /a\n";
        assert_eq!(
            commands(SystemKind::ZooKeeper, zookeeper),
            ["ls /", "get /a"]
        );
    }

    #[test]
    fn the_address_in_a_prompt_is_that_of_a_node() {
        let found = |system, line: &str| {
            let command = text_commands(system, line).remove(0);
            (command.prompt, command.text)
        };
        let n2 = Some("n2".to_owned());
        let redis = |line| found(SystemKind::Redis, line);
        assert_eq!(
            redis("127.0.0.1:6380> GET a"),
            (n2.clone(), "GET a".to_owned())
        );
        assert_eq!(redis("127.0.0.1:6379(TX)> EXEC"), (None, "EXEC".to_owned()));
        let sentinel = "redis-cli -p 26379 SENTINEL masters".to_owned();
        assert_eq!(redis("127.0.0.1:26379> SENTINEL masters"), (None, sentinel));
        let ls = "[zk: localhost:2182(CONNECTED) 0] ls /";
        assert_eq!(found(SystemKind::ZooKeeper, ls), (n2, "ls /".to_owned()));
        for line in [
            "[root@n1 ~]# etcdctl get a",
            "root@abc:/# etcdctl get a",
            "[me@n1 ~]$ etcdctl get a",
            "me@n1:~$ etcdctl get a",
        ] {
            assert_eq!(found(SystemKind::Etcd, line).1, "etcdctl get a");
        }
        // The output of a command is no prompt.
        assert_eq!(redis("\"a> b\"").1, "\"a> b\"");
    }

    #[test]
    fn after_many_open_quotes_each_line_is_a_command() {
        assert_eq!(etcd(&"a \\''\n".repeat(100_000)).len(), 100_000);
        assert!(etcd(&"a \\\nb \\''\n".repeat(10_000)).len() > 10_000);
    }

    #[test]
    fn a_node_before_a_command_is_kept() {
        let found = text_commands(SystemKind::Etcd, "n2$ etcdctl get a\n{leader}$ show\nshow");
        let prompts: Vec<_> = found.iter().map(|one| one.prompt.as_deref()).collect();
        assert_eq!(prompts, [Some("n2"), Some("{leader}"), None]);
    }

    #[test]
    fn a_session_has_quotes_of_its_own() {
        let found = commands(SystemKind::ZooKeeper, "create /a it's\nget /a");
        assert_eq!(found, ["create /a it's", "get /a"]);
        let [TextCommand { offset: 0, .. }] = &text_commands(SystemKind::Redis, "SET a \"b")[..]
        else {
            panic!("one command");
        };
    }
}
