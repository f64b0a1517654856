//! A program whose command line needs the standard input.

use glassraft_base::{Behaviour, NodeId};

use super::input::Stop;
use super::parse;
use super::task::{CallResult, Purpose, Steps, Task};

/// The maximum size of the text that a program reads.
const MAX_INPUT_BYTES: usize = 1 << 20;

/// A program that reads its input, and then does what its command line says.
#[derive(Clone, Debug)]
pub(super) struct Reader {
    words: Vec<String>,
    beside: NodeId,
    behaviour: Behaviour,
    lines: Vec<String>,
    /// The program with its input.
    task: Option<Box<dyn Task>>,
}

impl Reader {
    pub(super) fn new(words: &[String], beside: NodeId, behaviour: Behaviour) -> Self {
        Self {
            words: words.to_vec(),
            beside,
            behaviour,
            lines: Vec::new(),
            task: None,
        }
    }

    /// Runs the command line, now that the input has ended.
    fn run(&mut self, steps: &mut Steps) {
        let input: String = self.lines.iter().map(|line| format!("{line}\n")).collect();
        steps.typed(parse::typed(&self.words, Some(&input)));
        match parse::program(&self.words, self.beside, Some(&input), self.behaviour) {
            Ok((_, mut task)) => {
                task.start(steps);
                self.task = Some(task);
            }
            Err(Stop::Ending(output, status)) => {
                steps.print_response(output);
                steps.exit(status);
            }
            Err(Stop::NeedsInput) => steps.exit(1),
        }
    }
}

impl Task for Reader {
    fn start(&mut self, steps: &mut Steps) {
        steps.prompt();
    }

    fn read_line(&mut self, line: String, _: &mut Steps) {
        let size: usize = self.lines.iter().map(String::len).sum();
        if self.task.is_none() && size + line.len() <= MAX_INPUT_BYTES {
            self.lines.push(line);
        }
    }

    fn on_response(&mut self, purpose: Purpose, result: CallResult, steps: &mut Steps) {
        if let Some(task) = &mut self.task {
            task.on_response(purpose, result, steps);
        }
    }

    fn on_time(&mut self, steps: &mut Steps) {
        if let Some(task) = &mut self.task {
            task.on_time(steps);
        }
    }

    /// Handles an interrupt, which is also how the end of the input arrives. Without any input, it is Ctrl-C.
    fn interrupt(&mut self, steps: &mut Steps) {
        match &mut self.task {
            Some(task) => task.interrupt(steps),
            None if self.lines.is_empty() => steps.exit(130),
            None => self.run(steps),
        }
    }
}
