//! `timeout`, as GNU coreutils has it.

use crate::context::{CommandContext, Process};
use crate::notation::parse_gnu_time_us;
use glassraft_base::Micros;
use glassraft_base::stdio::{CommandOutput, OutputLine};

use super::signal::Signal;

/// The exit status after the time has run out.
const TIMED_OUT: i32 = 124;

/// The exit status if `timeout` itself fails.
pub(crate) const TIMEOUT_FAILED: i32 = 125;

/// The arguments of `timeout` before its command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TimeoutOptions {
    /// How long the command may run; `None` for no limit.
    pub(crate) after_us: Option<Micros>,
    /// The exit status once the time has run out.
    exit: i32,
    signal: Signal,
    /// How many words precede the command.
    pub(crate) words: usize,
}

impl TimeoutOptions {
    /// Parses the arguments of `timeout`, which include its command. Errors are in GNU's words.
    pub(crate) fn parse(arguments: &[String]) -> Result<Self, CommandOutput> {
        let fail = |what: String| {
            let message = format!("timeout: {what}\nTry 'help timeout' for more information.");
            CommandOutput::failure(message, TIMEOUT_FAILED)
        };
        let mut preserve_status = false;
        let mut signal = Signal::Terminate;
        let mut index = 0;
        while let Some(option) = arguments.get(index).filter(|word| word.starts_with('-')) {
            index += 1;
            let (name, attached) = match option.split_once('=') {
                Some((name, value)) if name.starts_with("--") => (name, Some(value)),
                _ if !option.starts_with("--") && option.len() > 2 && option.is_ascii() => {
                    (&option[..2], Some(&option[2..]))
                }
                _ => (option.as_str(), None),
            };
            match name {
                "--foreground" | "-v" | "--verbose" => continue,
                "--preserve-status" => {
                    preserve_status = true;
                    continue;
                }
                "-k" | "--kill-after" | "-s" | "--signal" => {}
                _ => return Err(fail(format!("unrecognized option '{option}'"))),
            }
            let value = attached
                .or_else(|| {
                    index += 1;
                    arguments.get(index - 1).map(String::as_str)
                })
                .ok_or_else(|| fail(format!("option requires an argument '{name}'")))?;
            if matches!(name, "-s" | "--signal") {
                signal =
                    Signal::named(value).ok_or_else(|| fail(format!("{value}: invalid signal")))?;
            } else if parse_gnu_time_us(value).is_none() {
                return Err(fail(format!("invalid time interval ‘{value}’")));
            }
        }
        let missing = || fail("missing operand".to_owned());
        let duration = arguments.get(index).ok_or_else(missing)?;
        let us = parse_gnu_time_us(duration)
            .ok_or_else(|| fail(format!("invalid time interval ‘{duration}’")))?;
        if arguments.len() == index + 1 {
            return Err(missing());
        }
        Ok(Self {
            after_us: (us > 0).then_some(us),
            exit: if signal == Signal::Kill {
                Signal::Kill.exit_status()
            } else if preserve_status {
                Signal::Terminate.exit_status()
            } else {
                TIMED_OUT
            },
            signal,
            words: index + 1,
        })
    }
}

/// Runs a command and sends it a signal when the time has run out.
#[derive(Debug)]
pub(crate) struct Timeout {
    command: Box<dyn Process>,
    /// When to send the signal; `None` once it has been sent.
    expires_at: Option<Micros>,
    exit: i32,
    signal: Signal,
}

impl Timeout {
    pub(crate) fn new(
        command: Box<dyn Process>,
        options: TimeoutOptions,
        expires_at: Micros,
    ) -> Self {
        Self {
            command,
            expires_at: Some(expires_at),
            exit: options.exit,
            signal: options.signal,
        }
    }

    /// Ends a command at a time with status 124.
    pub(crate) fn at(command: Box<dyn Process>, expires_at: Micros) -> Self {
        Self {
            command,
            expires_at: Some(expires_at),
            exit: TIMED_OUT,
            signal: Signal::Terminate,
        }
    }
}

impl Process for Timeout {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        if let Some(mut output) = self.command.poll(context, printed) {
            if self.expires_at.is_none() {
                output.exit = self.exit;
            }
            return Some(output);
        }
        if self.expires_at.is_none_or(|at| context.run.now() < at) {
            return None;
        }
        if !self.command.signal(context, self.signal) {
            return Some(CommandOutput::silent(self.exit));
        }
        self.expires_at = None;
        // The command starts to clean up at once.
        self.poll(context, printed)
    }

    fn next_deadline(&self) -> Option<Micros> {
        let deadlines = [self.command.next_deadline(), self.expires_at];
        deadlines.into_iter().flatten().min()
    }

    fn child(&self) -> Option<&dyn Process> {
        Some(&*self.command)
    }

    fn child_mut(&mut self) -> Option<&mut Box<dyn Process>> {
        Some(&mut self.command)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<TimeoutOptions, CommandOutput> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        TimeoutOptions::parse(&words)
    }

    #[test]
    fn options_are_parsed_as_gnu_does() {
        let parsed = |line| parse(line).unwrap();
        let two = |exit, words| TimeoutOptions {
            after_us: Some(2_000_000),
            exit,
            signal: Signal::Terminate,
            words,
        };
        assert_eq!(parsed("2 etcdctl get a"), two(124, 1));
        let kill = TimeoutOptions {
            signal: Signal::Kill,
            ..two(137, 3)
        };
        assert_eq!(parsed("-s KILL 2 sleep 3"), kill);
        let interrupt = TimeoutOptions {
            signal: Signal::Interrupt,
            ..two(124, 2)
        };
        assert_eq!(parsed("-sINT 2s sleep 3"), interrupt);
        assert_eq!(parsed("--preserve-status -k 1 2 sleep 3"), two(143, 4));
        assert_eq!(parsed("0 sleep 3").after_us, None);
        for (line, says) in [
            ("", "missing operand"),
            ("2", "missing operand"),
            ("x sleep 1", "invalid time interval ‘x’"),
            ("--nonsense 2 sleep 1", "unrecognized option '--nonsense'"),
            ("-k x 2 sleep 1", "invalid time interval ‘x’"),
            ("-s", "option requires an argument '-s'"),
        ] {
            let output = parse(line).unwrap_err();
            assert_eq!(output.exit, 125);
            assert!(output.lines[0].text.contains(says), "{line}");
        }
    }
}
