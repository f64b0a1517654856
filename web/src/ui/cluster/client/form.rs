//! The form that writes, reads and deletes a key at any node.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_world::SystemKind;
use icondata_lu::{LuTrash2, LuX};
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::browser;
use crate::model::{Draft, DraftError};
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{self, Phrase, ask};
use crate::ui::cluster::actions::{Proposal, asked, recipient};
use crate::ui::shared::widgets::{Button, Dropdown, phrase_html};
use crate::words::{self, ask::KeyRequest};

use super::listeners::{focus, listen};
use super::sending::Request;

/// The maximum number of characters of a command in a tooltip, and of an error.
const MAX_CHARS: usize = 200;

#[derive(PartialEq, Properties)]
pub(crate) struct ClientFormProps {
    /// Whether the form has been opened in place of the caption, and closes after one request.
    #[prop_or_default]
    pub(crate) is_prompt: bool,
}

/// A button of the form at the shown moment.
struct Offer {
    request: Request,
    label: String,
    hint: Option<&'static str>,
    /// The line for the console; `None` if the request cannot be sent.
    line: Option<String>,
}

fn offers(view: &View, filled: &Proposal) -> Vec<Offer> {
    let Some(node) = asked(view, recipient(view)).or_else(|| asked(view, NodeId::new(1))) else {
        return Vec::new();
    };
    let offer = |request: Request| {
        let (label, hint) = match request {
            Request::Write if node.is_new(&filled.key) => (ask::add().to_owned(), None),
            Request::Write => (ask::replace().to_owned(), None),
            Request::WriteInSteps => (ask::in_steps().to_owned(), None),
            Request::OfKey(other) if !other.exists_in(view.setup.system) => return None,
            Request::OfKey(other) => (
                other
                    .label(node.node.node, filled.read_key.as_bytes())
                    .text(),
                node.hint(other),
            ),
        };
        let line = request
            .line(node, filled)
            .map(|whole| words::beginning(whole.as_bytes(), MAX_CHARS));
        Some(Offer {
            request,
            label,
            hint,
            line,
        })
    };
    Request::ALL.into_iter().filter_map(offer).collect()
}

fn button(offer: &Offer) -> Html {
    let name = offer.request.name();
    html! {
        <Button test_id={name} {name} title={offer.line.clone()} is_idle={offer.line.is_none()} label={offer.label.clone()}>
            if let Some(hint) = offer.hint { { " " }<small>{ hint }</small> }
        </Button>
    }
}

/// In the panel, where the labels of four buttons have no room in one row, the one that deletes has only an icon.
fn delete_button(offer: &Offer) -> Html {
    let name = offer.request.name();
    let title = offer.line.as_ref().map_or_else(
        || ask::cannot_delete().to_owned(),
        |line| format!("{}: {line}", offer.label),
    );
    html! {
        <Button test_id={name} {name} {title} icon={LuTrash2} is_icon_only=true is_idle={offer.line.is_none()}
            label={offer.label.clone()} />
    }
}

/// Why the next request would fail, or else why the last write has. What stands in the way now usually explains both.
fn problem(view: &View, filled: &Proposal) -> Option<Phrase> {
    // A form that the user has not touched has nothing to complain about.
    if *view.draft() == Draft::default() && !view.asks_for_request() {
        return None;
    }
    let Some(node) = asked(view, recipient(view)) else {
        return Some(words::ask::error(DraftError::NoNode));
    };
    if let Some(note) = node.note(&filled.key) {
        return Some(note);
    }
    if let Err(error) = node.write(&filled.key, &filled.value) {
        return Some(words::ask::error(error));
    }
    let (_, error) = view.failed_write()?;
    let shown = words::beginning(error.as_bytes(), MAX_CHARS);
    Some(Phrase(vec![texts::Piece::Code(shown)]))
}

/// The number and the name of each node that can be asked, after 0 for the one that the form chooses.
fn recipients(view: &View) -> Vec<(u8, String)> {
    let usual = match view.seen_by() {
        Some(node) => node.to_string(),
        None if view.frame.leader().is_none() => ask::any_node().to_owned(),
        None if view.setup.system == SystemKind::Redis => texts::nodes::primary().to_owned(),
        None => texts::nodes::leader(view.voice).to_owned(),
    };
    [(0, usual)]
        .into_iter()
        .chain(view.members().map(|node| (node.number(), node.to_string())))
        .collect()
}

/// The proposed request. Finding it reads the whole recording, so while other clients are active, only the user's own commands renew it.
#[hook]
fn use_proposal() -> Rc<Proposal> {
    let store = use_store();
    let progress = use_view(|view| {
        let run = &view.throttled;
        let is_alone = run.cluster.is_none() && run.frame.workload.clients == 0;
        let logs = run
            .frame
            .nodes
            .iter()
            .map(|node| (node.last_index(), node.applied_index()));
        let own = (
            view.entries.last().map(|entry| (entry.id, entry.exit)),
            view.frame.exchanges().back().cloned(),
        );
        (
            view.runs,
            run.branch,
            own,
            view.form.written().len(),
            is_alone.then(|| (run.actions, logs.max())),
        )
    });
    use_memo(progress, |_| Proposal::of(&store))
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    name: &'static str,
    label: &'static str,
    text: String,
    is_proposed: bool,
}

#[component]
fn Field(
    &FieldProps {
        name,
        label,
        ref text,
        is_proposed,
    }: &FieldProps,
) -> Html {
    let input = use_node_ref();
    // A proposed text is selected so that typing replaces it, even if it appears while the field has the focus, as after Enter.
    use_effect_with(
        (input.clone(), is_proposed.then(|| text.clone())),
        |(element, proposal)| {
            let focused = element
                .cast::<HtmlInputElement>()
                .filter(|field| field.matches(":focus") == Ok(true));
            if proposal.is_some()
                && let Some(field) = focused
            {
                field.select();
            }
        },
    );
    html! {
        <label>
            <b>{ label }</b>
            <input type="text" {name} data-testid={format!("own-{name}")} ref={input} value={text.clone()} dir="auto"
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" />
        </label>
    }
}

#[component]
pub(crate) fn ClientForm(&ClientFormProps { is_prompt }: &ClientFormProps) -> Html {
    let store = use_store();
    let form = use_node_ref();
    let select = use_node_ref();
    let draft = use_view(|view| view.draft().clone());
    let filled = use_proposal().amended(&draft);
    // Heartbeats change none of these, so they do not render the form.
    let _inputs = use_view(|view| {
        let nodes = view
            .throttled
            .frame
            .nodes
            .iter()
            .map(|node| (node.state, node.last_index(), node.applied_index()));
        (
            Vec::from_iter(nodes),
            view.throttled.actions,
            view.failed_write().is_some(),
            view.seen_by(),
            view.voice,
        )
    });
    let view = store.view();
    let all = offers(&view, &filled);
    let trouble = problem(&view, &filled);
    let nodes = recipients(&view);
    let is_requested = use_view(View::asks_for_request);
    let listening = store.clone();
    use_effect_with(form.clone(), move |element| {
        let listeners = element.cast::<Element>().map(|it| listen(&listening, &it));
        move || drop(listeners)
    });
    use_effect_with((form.clone(), is_requested), move |(element, is_wanted)| {
        if *is_wanted && let Some(opened) = element.cast::<Element>() {
            // On a phone, the button that opens the form can be in sight while the form's place is not.
            browser::bring_into_view(&opened);
            // On a touch screen, the keyboard would cover the picture even for a read.
            focus(
                &opened,
                if browser::is_touch_screen() {
                    "button"
                } else {
                    "[name=value]"
                },
            );
            if !is_prompt {
                store.send(SessionCommand::Ask(None));
            }
        }
    });
    use_effect_with(
        (select.clone(), recipient(&view), nodes.clone()),
        |(element, chosen, _)| {
            if let Some(list) = element.cast::<HtmlSelectElement>() {
                list.set_value(&chosen.map_or(0, NodeId::number).to_string());
            }
        },
    );
    let buttons = |wanted: &[Request]| {
        all.iter()
            .filter(|offer| wanted.contains(&offer.request))
            .map(button)
            .collect::<Html>()
    };
    let reads = buttons(&[KeyRequest::Read, KeyRequest::ReadOwnCopy].map(Request::OfKey));
    let delete = all
        .iter()
        .find(|offer| offer.request == Request::OfKey(KeyRequest::Delete))
        .map(if is_prompt { button } else { delete_button });
    let options = nodes.into_iter().map(|(number, name)| html! { <option key={number} value={number.to_string()}>{ name }</option> });
    html! {
        <div class={classes!("client-form", if is_prompt { "view-prompt" } else { "in-panel" })} data-testid="ask" ref={form} role="group"
            aria-label={ask::form()}>
            <Field name="key" label={ask::key()} text={filled.key.clone()} is_proposed={draft.key.is_none()} />
            <Field name="value" label={ask::value()} text={filled.value.clone()} is_proposed={draft.value.is_none()} />
            <label class="recipient">
                <b>{ ask::send_to() }</b><select name="node" data-testid="ask-node" ref={select}>{ for options }</select>
            </label>
            <div class="client-buttons">
                { buttons(&[Request::Write, Request::WriteInSteps]) }
                if is_prompt { { reads } } else { <Dropdown test_id="ask-reads" label={ask::reads()}>{ reads }</Dropdown> }
                { delete }
                if is_prompt {
                    <Button test_id="ask-close" name="close" icon={LuX} is_icon_only=true label={texts::lecture::close()} />
                }
            </div>
            <div class="problem" role="status" data-testid="ask-status">{ trouble.as_ref().map(phrase_html) }</div>
        </div>
    }
}
