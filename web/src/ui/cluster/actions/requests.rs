//! The write that the client proposes, and the node that it asks.

use glassraft_base::NodeId;
use glassraft_base::kubernetes::is_own_key;
use glassraft_explanation::narration::recent_keys;
use glassraft_lessons::automatic_writes::next_shelf;
use glassraft_lessons::fresh_values::fresh_values;
use glassraft_world::SystemKind;

use crate::model::{ClientWrite, CommandError, Draft, Notice, Prompt};
use crate::session::{FormCommand, SessionCommand, Store, View};
use crate::words::ask::{Asked, line_for};
use crate::words::systems::first_key;

pub(crate) const OPEN_FORM: SessionCommand = SessionCommand::Ask(Some(Prompt::Request));

/// Opens the client's form for a node.
pub(crate) fn open_form(store: &Store, node: NodeId) {
    let mut draft = store.view().draft().clone();
    draft.node = Some(node);

    store.send(FormCommand::Edit(draft).into());
    store.send(OPEN_FORM);
}

/// The node that the user has chosen in the form, unless it is no member at the shown moment.
pub(crate) fn recipient(view: &View) -> Option<NodeId> {
    let chosen = view.draft().node?;
    view.members().find(|member| *member == chosen)
}

/// The node that gets a request: the chosen one, the one whose view is shown, the leader, or else any that runs.
pub(crate) fn asked(view: &View, chosen: Option<NodeId>) -> Option<Asked<'_>> {
    Asked::of(&view.setup, &view.frame, chosen.or(view.seen_by()))
}

#[derive(Clone, PartialEq)]
pub(crate) struct Proposal {
    pub(crate) key: String,
    pub(crate) value: String,
    /// The key proposed for a read. It is the one that was written last, because the key for the next write may have no value yet.
    pub(crate) read_key: String,
}

impl Proposal {
    pub(crate) fn of(store: &Store) -> Self {
        let key = proposed_key(store);
        Self {
            read_key: last_key(&store.view()).unwrap_or_else(|| key.clone()),
            key,
            value: fresh_value(store),
        }
    }

    /// The proposed write for the chosen node, or else for the one whose view is shown.
    pub(crate) fn write(&self, view: &View, chosen: Option<NodeId>) -> ClientWrite {
        ClientWrite {
            key: self.key.clone(),
            value: self.value.clone(),
            node: chosen.or(view.seen_by()),
        }
    }

    /// This proposal, with whatever the user has typed in place of its key and value.
    pub(crate) fn amended(&self, draft: &Draft) -> Self {
        Self {
            read_key: draft.key.as_ref().unwrap_or(&self.read_key).clone(),
            key: draft.key.as_ref().unwrap_or(&self.key).clone(),
            value: draft.value.as_ref().unwrap_or(&self.value).clone(),
        }
    }
}

/// The key to propose, which is usually the next of the example keys `/shelf/…`. Lessons, tasks and students' programs are about a key of
/// their own, so they get the one that was written last.
fn proposed_key(store: &Store) -> String {
    let view = store.view();
    let system = view.setup.system;
    let is_typed = |key: &str| {
        view.form
            .written()
            .iter()
            .any(|draft| draft.key.as_deref() == Some(key))
    };
    if view.throttled.lesson.is_none()
        && view.throttled.task.is_none()
        && system != SystemKind::Maelstrom
    {
        return store.query(|session| {
            next_shelf(session.run(), |key| {
                is_typed(key) && asked(&view, None).is_some_and(|it| !it.is_new(key))
            })
        });
    }
    last_key(&view)
        .filter(|key| !is_typed(key))
        .unwrap_or_else(|| first_key(system).to_owned())
}

/// The key that was written last, unless it is an object of Kubernetes or cannot be typed.
fn last_key(view: &View) -> Option<String> {
    let last = recent_keys(&view.frame, 1)
        .pop()
        .filter(|key| !is_own_key(key))?;
    String::from_utf8(last.into())
        .ok()
        .filter(|key| !key.contains(char::is_control))
}

/// A value that the run has not written yet.
fn fresh_value(store: &Store) -> String {
    let view = store.view();
    // A write to the cluster of a process enters the run only when that process has answered.
    let is_followed = view.throttled.cluster.is_some();
    let is_under_way = |value: &str| is_followed && view.form.has_sent(value);
    store.query(|session| {
        fresh_values(session.run())
            .find(|value| !is_under_way(value))
            .unwrap_or_default()
    })
}

/// The proposed write, if it can be sent.
fn proposed_write(store: &Store) -> Option<ClientWrite> {
    let view = store.view();
    let write = Proposal::of(store).write(&view, None);
    line_for(&view.setup, &view.frame, &write).ok()?;
    Some(write)
}

/// Says why the proposed write cannot be sent.
pub(crate) fn refuse_write(store: &Store) -> Option<SessionCommand> {
    let view = store.view();
    let error = line_for(
        &view.setup,
        &view.frame,
        &Proposal::of(store).write(&view, None),
    )
    .err()?;
    Some(SessionCommand::ShowNotice(Notice::CommandFailed(
        CommandError::Write(error),
    )))
}

/// Sends the proposed write.
pub(crate) fn write_value(store: &Store) -> Option<SessionCommand> {
    proposed_write(store).map(SessionCommand::Write)
}

/// Sends the proposed write, and shows it one step at a time.
pub(crate) fn step_through_write(store: &Store) -> Option<SessionCommand> {
    proposed_write(store).map(SessionCommand::StepThrough)
}
