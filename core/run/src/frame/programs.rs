//! Client programs, as their users see them.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::{Micros, NodeId, RequestId};
use glassraft_world::{Output, ProgramEvent};

/// A client program that runs.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgramFrame {
    /// The node beside which the program runs.
    pub node: NodeId,
    /// When the program started.
    pub started_at: Micros,
    /// The program's command line, including its name.
    pub words: Rc<[String]>,
    /// The last line that the program read.
    pub typed: Option<Rc<[String]>>,
    /// What the program shows while it waits for a line; `None` while it does something else.
    pub prompt: Option<Rc<str>>,
    /// Whether the process is paused.
    pub is_paused: bool,
    /// The program's latest output since it last read a line.
    pub printed: Option<Rc<Output>>,
}

/// All client programs that run.
pub type ProgramFrames = BTreeMap<RequestId, Rc<ProgramFrame>>;

impl ProgramFrame {
    pub(super) fn new(started_at: Micros, node: NodeId, words: Rc<[String]>) -> Self {
        Self {
            node,
            started_at,
            words,
            typed: None,
            prompt: None,
            is_paused: false,
            printed: None,
        }
    }

    pub(super) fn apply(&mut self, event: &ProgramEvent) {
        match event {
            ProgramEvent::Started(_) | ProgramEvent::Moved(_) | ProgramEvent::Ended(_) => {}
            ProgramEvent::Typed(line) => {
                self.typed = Some(Rc::clone(line));
                self.prompt = None;
                self.printed = None;
            }
            ProgramEvent::Prompted(prompt) => self.prompt = Some(Rc::clone(prompt)),
            ProgramEvent::Printed(output) => self.printed = Some(Rc::clone(output)),
            ProgramEvent::Paused => self.is_paused = true,
            ProgramEvent::Resumed => self.is_paused = false,
        }
    }
}
