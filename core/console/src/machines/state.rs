//! One command's view of the machines.

use std::rc::Rc;

use glassraft_base::stdio::{CommandOutput, Files, OutputLine, StdStream};
use glassraft_base::{Change, NodeId};
use glassraft_run::{Memos, NodeFrame, NodeState, Run};
use glassraft_world::{Action, MAX_NODES};

use super::address::Address;
use super::memo_key::{Fact, Key};
use crate::context::CommandContext;

/// The maximum size of a memo with its key, in bytes. It has to fit a link.
const MAX_MEMO_BYTES: usize = 128 * 1024;

/// One command's view of the machines. Its changes take effect with the next action or at [`Self::finish`], so a command that is refused
/// leaves nothing behind.
pub(crate) struct Machines<'a> {
    pub(crate) run: &'a mut Run,
    pub(crate) files: &'a mut Files,
    /// The machine at which the command was typed.
    pub(crate) here: NodeId,
    pub(super) is_in_container: bool,
    /// Whether a prompt names `here`, as a node or as a host.
    pub(super) is_chosen: bool,
    /// The host in a pasted prompt, while it has no node.
    pub(super) new_host: Option<Address>,
    pub(super) memos: Memos,
    notes: Vec<OutputLine>,
}

/// A line from the simulation itself, which no real program would print.
pub(crate) fn note(text: impl AsRef<str>) -> OutputLine {
    OutputLine::new(StdStream::Stderr, format!("glassraft: {}", text.as_ref()))
}

impl<'a> Machines<'a> {
    pub(crate) fn of(context: &'a mut CommandContext<'_>) -> Self {
        let host = if context.is_in_container {
            None
        } else {
            context.host.as_deref()
        };
        let mut machines = Self {
            is_chosen: context.is_prompt_chosen,
            new_host: None,
            here: context.machine(),
            is_in_container: context.is_in_container,
            memos: context.run.memos().clone(),
            run: context.run,
            files: context.files,
            notes: Vec::new(),
        };
        if let Some(name) = host {
            machines.enter(name);
        }
        machines
    }

    pub(super) fn has(&self, change: Change) -> bool {
        self.run.setup().behaviour.has(change)
    }

    pub(crate) fn say(&mut self, text: impl AsRef<str>) {
        self.notes.push(note(text));
    }

    pub(crate) fn fact(&self, node: NodeId, fact: Fact) -> Option<&str> {
        self.memo(&Key::Fact(node, fact))
    }

    pub(crate) fn set(&mut self, node: NodeId, fact: Fact, value: Option<&str>) {
        self.set_memo(&Key::Fact(node, fact), value);
    }

    pub(super) fn memo(&self, key: &Key<'_>) -> Option<&str> {
        self.memos.get(&key.to_string()).map(|value| &**value)
    }

    /// Sets a memo, or deletes it if the value is `None`.
    pub(super) fn set_memo(&mut self, key: &Key<'_>, value: Option<&str>) {
        match value {
            Some(text) => self.memos.insert(key.to_string(), text.into()),
            None => self.memos.remove(&key.to_string()),
        };
    }

    /// The memos, in the order of their keys as text.
    pub(super) fn all_memos(&self) -> impl Iterator<Item = (Key<'_>, &str)> {
        let memos = self.memos.iter();
        memos.filter_map(|(key, value)| Some((Key::parse(key)?, &**value)))
    }

    pub(crate) fn has_changes(&self) -> bool {
        self.memos != *self.run.memos()
    }

    fn save(&mut self) -> Result<(), String> {
        if self
            .memos
            .iter()
            .any(|(key, value)| key.len() + value.len() > MAX_MEMO_BYTES)
        {
            return Err("a name, address or path is too long".to_owned());
        }
        let saved = self.run.memos();
        let gone = saved.keys().filter(|key| !self.memos.contains_key(*key));
        let changed = self
            .memos
            .keys()
            .filter(|key| saved.get(*key) != self.memos.get(*key));
        let memos = gone.chain(changed).map(|key| Action::Memo {
            key: key.clone(),
            value: self.memos.get(key).map(ToString::to_string),
        });
        for action in memos.collect::<Vec<_>>() {
            self.run.act(action).map_err(|error| error.to_string())?;
        }
        Ok(())
    }

    /// Applies an action. The memos are saved first, because a branch of the run that forks at one of the action's events would
    /// lack whatever is recorded after the action.
    pub(crate) fn act(&mut self, action: Action) -> Result<(), String> {
        self.run.check(&action).map_err(|error| error.to_string())?;
        self.save()?;
        self.run
            .act(action)
            .map(drop)
            .map_err(|error| error.to_string())
    }

    /// Saves the changes, and returns what there is to say about them.
    pub(crate) fn finish(mut self) -> Result<CommandOutput, String> {
        self.save()?;
        Ok(CommandOutput {
            lines: self.notes,
            exit: 0,
        })
    }

    /// The nodes that exist.
    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        NodeId::first(MAX_NODES)
            .take(self.run.frame().nodes.len())
            .collect()
    }

    pub(crate) fn frame(&self, node: NodeId) -> Option<&Rc<NodeFrame>> {
        self.run.frame().node(node)
    }

    pub(crate) fn is_running(&self, node: NodeId) -> bool {
        self.frame(node).is_some_and(|frame| frame.role().is_some())
    }

    pub(crate) fn is_removed(&self, node: NodeId) -> bool {
        self.frame(node)
            .is_some_and(|frame| frame.state == NodeState::Removed)
    }

    pub(crate) fn stop(&mut self, node: NodeId) -> Result<(), String> {
        if self.is_running(node) {
            self.act(Action::Crash { node })?;
        }
        Ok(())
    }
}
