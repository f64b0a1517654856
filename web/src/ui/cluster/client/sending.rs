//! What the buttons of the client's form do.

use crate::browser;
use crate::model::{CommandError, Draft, Notice};
use crate::session::{FormCommand, SentWrite, SessionCommand, Store, View};
use crate::ui::cluster::actions::{OPEN_FORM, Proposal, asked, recipient};
use crate::words::ask::{Asked, KeyRequest};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Request {
    Write,
    WriteInSteps,
    OfKey(KeyRequest),
}

impl Request {
    pub(super) const ALL: [Self; 5] = [
        Self::Write,
        Self::WriteInSteps,
        Self::OfKey(KeyRequest::Read),
        Self::OfKey(KeyRequest::ReadOwnCopy),
        Self::OfKey(KeyRequest::Delete),
    ];

    /// The name of the request's button.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Write => "try-put",
            Self::WriteInSteps => "step-write",
            Self::OfKey(KeyRequest::Read) => "ask-read",
            Self::OfKey(KeyRequest::ReadOwnCopy) => "ask-own",
            Self::OfKey(KeyRequest::Delete) => "ask-delete",
        }
    }

    /// The request's line for the console; `None` if it cannot be sent now.
    pub(super) fn line(self, node: Asked<'_>, filled: &Proposal) -> Option<String> {
        node.node.role()?;
        match self {
            Self::Write | Self::WriteInSteps => node.write(&filled.key, &filled.value).ok(),
            Self::OfKey(KeyRequest::Delete) => node.line(KeyRequest::Delete, &filled.key),
            Self::OfKey(read) => node.line(read, &filled.read_key),
        }
    }
}

/// Drops what has been typed, and closes a form that was opened on request.
pub(crate) fn close_form(store: &Store) {
    let view = store.view();
    // A form that stays in sight keeps its node.
    let node = if view.asks_for_request() {
        None
    } else {
        view.draft().node
    };
    store.send(
        FormCommand::Edit(Draft {
            node,
            ..Draft::default()
        })
        .into(),
    );
    store.send(SessionCommand::Ask(None));
}

/// Sends what the form holds, if that is possible.
pub(crate) fn send(store: &Store, request: Request) {
    let view = store.view();
    let draft = view.draft();
    let is_prompt = view.asks_for_request();
    let filled = Proposal::of(store).amended(draft);
    let Some((node, line)) = asked(&view, recipient(&view))
        .and_then(|it| Some((it.node.node, request.line(it, &filled)?)))
    else {
        return;
    };
    let events = store.clock().frame.events;
    store.send(match request {
        Request::Write => SessionCommand::Write(filled.write(&view, recipient(&view))),
        Request::WriteInSteps => SessionCommand::StepThrough(filled.write(&view, recipient(&view))),
        Request::OfKey(_) => SessionCommand::RunLine(node, line),
    });
    let after = store.view();
    if after.entries == view.entries
        && matches!(after.notice.as_deref(), Some(Notice::CommandFailed(_)))
    {
        return;
    }
    if let Some(error) = refusal_by_console(&view, events, &after) {
        store.send(SessionCommand::ShowNotice(Notice::CommandFailed(error)));
        return;
    }
    // A form that stays in sight keeps its node, and after a read also its key, so that the class can ask again.
    let next = match request {
        _ if is_prompt => Draft::default(),
        Request::OfKey(KeyRequest::Read | KeyRequest::ReadOwnCopy) => draft.clone(),
        _ => Draft {
            node: draft.node,
            ..Draft::default()
        },
    };
    store.send(FormCommand::Edit(next).into());
    if draft.has_text() && !matches!(request, Request::OfKey(_)) {
        let sent = SentWrite {
            draft: Draft {
                key: Some(filled.key),
                value: Some(filled.value),
                node: draft.node,
            },
            after_events: events,
            after_line: view.entries.last().map(|entry| entry.id),
        };
        store.send(FormCommand::Written(sent).into());
        if is_prompt && store.view().failed_write().is_some() {
            store.send(OPEN_FORM);
        }
    }
}

/// Why the console has refused the line between two views, so that the run has no request that could carry the error. `events` is
/// the number of shown events before the line.
fn refusal_by_console(before: &View, events: u64, after: &View) -> Option<CommandError> {
    let line = after.entries.last()?;
    let is_new = before
        .entries
        .last()
        .is_none_or(|earlier| earlier.id < line.id);
    if !is_new || line.exit? == 0 || after.frame.events != events {
        return None;
    }
    Some(CommandError::Line(line.output.last()?.text.clone()))
}

/// Writes what the form holds after a clean start.
pub(super) fn write_in_new_run(store: &Store) {
    let view = store.view();
    let filled = Proposal::of(store).amended(view.draft());
    let is_valid = asked(&view, None).is_none_or(|it| it.write(&filled.key, &filled.value).is_ok());
    if is_valid && !browser::is_served_live() {
        store.send(SessionCommand::StartFresh);
        store.send(
            FormCommand::Edit(Draft {
                node: None,
                ..view.draft().clone()
            })
            .into(),
        );
    }
    send(store, Request::Write);
}
