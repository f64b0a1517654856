//! What a click on a catalog offers: to read, write or delete a key at that node.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::Key;
use glassraft_base::kubernetes::is_own_key;
use glassraft_explanation::narration::recent_keys;
use glassraft_run::NodeState;
use yew::prelude::*;

use crate::browser;
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::texts::{self, Phrase};
use crate::ui::actions::{first_key, fresh_value};
use crate::ui::widgets::{Button, Select, phrase_html};
use crate::words::ask::{Asked, KeyRequest, MAX_KEY_CHARS};
use crate::words::ending;

/// How many of the newest keys can be chosen.
const MAX_KEYS: usize = 50;

#[derive(PartialEq, Properties)]
pub(super) struct AskProps {
    pub(super) node: NodeId,
    /// Without it, the key that was written last is asked about.
    pub(super) clicked: Option<Key>,
    pub(super) on_history: Option<Callback<Key>>,
    pub(super) on_done: Callback<()>,
}

fn asked(view: &View, node: NodeId) -> Option<Asked<'_>> {
    Some(Asked {
        setup: &view.setup,
        frame: &view.frame,
        node: view.frame.node(node)?,
    })
}

/// What the node can be asked at the shown moment.
#[derive(Clone, Default, PartialEq)]
struct Offer {
    /// Each with its line and its hint.
    requests: Vec<(KeyRequest, String, Option<&'static str>)>,
    note: Option<Phrase>,
    takes_writes: bool,
    is_down: bool,
}

impl Offer {
    fn of(asked: Asked<'_>, key: &[u8]) -> Self {
        let all = [
            KeyRequest::Read,
            KeyRequest::ReadOwnCopy,
            KeyRequest::Delete,
        ];
        let offered = |request| Some((request, asked.line(request, key)?, asked.hint(request)));
        Self {
            requests: all.into_iter().filter_map(offered).collect(),
            note: asked.note(key),
            takes_writes: asked.takes_writes(),
            is_down: asked.node.state == NodeState::Down,
        }
    }
}

/// The keys to choose from, beginning with the one that was clicked.
fn keys(view: &View, clicked: Option<Key>) -> Vec<Key> {
    let first = clicked.unwrap_or_else(|| Key(first_key(view).into()));
    let mut others = recent_keys(&view.frame, MAX_KEYS);
    others.retain(|key| *key != first.0 && !is_own_key(key));
    others.sort();
    [first]
        .into_iter()
        .chain(others.into_iter().map(Key))
        .collect()
}

#[component]
pub(super) fn Ask(props: &AskProps) -> Html {
    let (store, node) = (use_store(), props.node);
    let choices = use_memo((), |()| keys(&store.view(), props.clicked.clone()));
    let chosen = use_state_eq(|| 0);
    let key = choices[*chosen].clone();
    let of = key.clone();
    let offer = use_view(move |view| {
        asked(view, node)
            .map(|it| Offer::of(it, &of.0))
            .unwrap_or_default()
    });
    let is_live =
        use_view(|view| view.live && view.throttled.cluster.as_ref().is_some_and(|it| it.may_act));
    let finish = |action: Callback<MouseEvent>| {
        let on_done = props.on_done.clone();
        Callback::from(move |click: MouseEvent| {
            on_done.emit(());
            browser::release_focus(&click);
            action.emit(click);
        })
    };
    let button = |wanted: KeyRequest, test_id: &'static str| {
        let (_, line, hint) = offer
            .requests
            .iter()
            .find(|(request, ..)| *request == wanted)?;
        let onclick = finish(store.on_click(SessionCommand::RunLine(node, line.clone())));
        Some(html! {
            <button type="button" data-testid={test_id} title={line.clone()} {onclick}>
                { wanted.label(node, &key.0).text() }
                if let Some(said) = *hint { { " " }<small>{ said }</small> }
            </button>
        })
    };
    let shown = key.clone();
    let history = props
        .on_history
        .as_ref()
        .filter(|_| props.clicked.is_some() || !recent_keys(&store.view().frame, 1).is_empty());
    let on_history = history.map(|open| finish(open.reform(move |_| shown.clone())));
    let numbered = choices.iter().enumerate();
    let options: Vec<_> = numbered
        .map(|(place, it)| (place.to_string(), ending(&it.0, MAX_KEY_CHARS)))
        .collect();
    let (selected, set) = (Some(*chosen), chosen.setter());
    html! {
        <div class="ask" data-testid="ask">
            if options.len() > 1 {
                <Select test_id="ask-key" label={texts::ask::key()} {options} {selected} on_select={move |place| set.set(place)} />
            }
            if let Some(note) = &offer.note { <p data-testid="ask-note">{ phrase_html(note) }</p> }
            if offer.is_down {
                <Button test_id="ask-restart" label={texts::menu::restart()}
                    onclick={finish(store.on_click(SessionCommand::ToggleNode(node)))} />
            }
            <>{ button(KeyRequest::Read, "ask-read") }</>
            <>{ button(KeyRequest::ReadOwnCopy, "ask-own") }</>
            if offer.takes_writes { <Write {node} of={key.clone()} on_done={props.on_done.clone()} /> }
            <>{ button(KeyRequest::Delete, "ask-delete") }</>
            if let Some(onclick) = on_history {
                <button type="button" class="to-history" data-testid="ask-history" {onclick}>{ texts::history::title() }</button>
            }
            if is_live { <small>{ texts::quick_actions::live_note() }</small> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct WriteProps {
    node: NodeId,
    of: Key,
    on_done: Callback<()>,
}

/// The command that writes what is typed, or else a fresh value.
fn write(store: &Store, node: NodeId, key: &Key) -> Result<SessionCommand, Phrase> {
    let typed = Some(browser::value_of_named("ask-value")).filter(|text| !text.trim().is_empty());
    let (view, text) = (store.view(), typed.unwrap_or_else(|| fresh_value(store)));
    let line = asked(&view, node)
        .ok_or_else(|| texts::ask::down(node))?
        .write_typed(&key.0, &text)?;
    Ok(SessionCommand::RunLine(node, line))
}

#[component]
fn Write(props: &WriteProps) -> Html {
    let store = use_store();
    let actions = use_view(|view| view.throttled.actions);
    let fresh = use_memo(actions, |_| fresh_value(&store));
    let problem = use_state_eq(|| None::<Phrase>);
    let (report, clear) = (problem.setter(), problem.setter());
    let (node, key, on_done) = (props.node, props.of.clone(), props.on_done.clone());
    // Enter in the input clicks the button, too.
    let onclick = Callback::from(move |click: MouseEvent| {
        click.prevent_default();
        match write(&store, node, &key) {
            Ok(command) => {
                on_done.emit(());
                browser::release_focus(&click);
                store.send(command);
            }
            Err(error) => report.set(Some(error)),
        }
    });
    html! {
        <form>
            <input type="text" data-testid="ask-value" placeholder={(*fresh).clone()} aria-label={texts::ask::input()}
                aria-invalid={problem.is_some().to_string()}
                autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="send" oninput={move |_| clear.set(None)} />
            <button type="submit" class="primary" data-testid="ask-write" {onclick}>{ texts::lecture::write_it() }</button>
            <small class={problem.is_some().then_some("problem")} role="status" data-testid="ask-status">
                if let Some(error) = &*problem { { phrase_html(error) } } else { { texts::ask::input() } }
            </small>
        </form>
    }
}
