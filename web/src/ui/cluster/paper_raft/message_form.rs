//! The form for a hand-made request. It stands below the picture, so that the logs stay in sight.

use glassraft_base::{NodeId, Role};
use glassraft_component::component;
use glassraft_console::parse_actions;
use glassraft_run::{NodeState, Run};
use glassraft_world::ActionError;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::model::{Call, HandMade, Prompt};
use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::texts::{self, paper};
use crate::ui::shared::widgets::{Button, Select, Weight, callback, use_escape};

/// Opens the form for a node that is up, and that does not lead if there is a choice.
pub(crate) fn ask_for_message(view: &View) -> Option<SessionCommand> {
    let nodes = view.frame.nodes.iter();
    let receiver = nodes.min_by_key(|node| match node.state {
        NodeState::Up(Role::Leader) => 1,
        NodeState::Up(_) => 0,
        _ => 2,
    })?;
    let prompt = Prompt::Hand(receiver.node);
    Some(SessionCommand::Ask(Some(prompt)))
}

/// Why the form was not accepted, and the field that is to blame, if there is one.
type Problem = (Option<&'static str>, String);

#[derive(PartialEq, Properties)]
pub(crate) struct HandFormProps {
    /// The receiver with which the form begins.
    pub(crate) node: NodeId,
}

#[component]
pub(crate) fn HandForm(props: &HandFormProps) -> Html {
    let store = use_store();
    let typed =
        use_state_eq(|| HandMade::new(&store.view().frame, Call::AppendEntries, None, props.node));
    let problem = use_state_eq(|| None::<Problem>);
    let frame = use_view(|view| view.throttled.frame.nodes.clone());
    use_effect_with((), |()| browser::focus_named("hand-call"));
    let cancel = callback(&store, |store, ()| {
        close(store, SessionCommand::Ask(None));
    });
    let form = use_node_ref();
    use_escape(&form, true, cancel.clone());
    let Some(request) = (*typed).clone() else {
        return html! {};
    };
    let change = {
        let typed = typed.setter();
        let problem = problem.setter();
        Callback::from(move |request: Option<HandMade>| {
            typed.set(request);
            problem.set(None);
        })
    };
    let finish = {
        let store = store.clone();
        let problem = problem.setter();
        let to = request.to;
        Callback::from(move |line: Result<String, Problem>| {
            match line.and_then(|line| checked(&store, line)) {
                Ok(line) => close(&store, SessionCommand::ExplainLine(to, line)),
                Err(found) => problem.set(Some(found)),
            }
        })
    };
    let onsubmit = {
        let line = request.line().map_err(unreadable);
        finish.reform(move |event: SubmitEvent| {
            event.prevent_default();
            line.clone()
        })
    };
    let to = request.to;
    let time_out = finish.reform(move |_: MouseEvent| Ok(format!("campaign {to}")));
    let can_time_out = frame.iter().any(|node| {
        node.node == to && matches!(node.state, NodeState::Up(role) if role != Role::Leader)
    });
    let blamed = problem.as_ref().and_then(|(field, _)| *field);
    let inputs = (0..request.fields.len()).map(|place| input(&request, place, blamed, &change));
    html! {
        <form class="hand" data-testid="hand" aria-label={paper::hand_title()} autocomplete="off" novalidate=true {onsubmit} ref={form}>
            <div class="hand-route">{ route(&store, &request, &change) }</div>
            <div class="hand-fields">{ for inputs }</div>
            <div class="hand-buttons">
                <Button test_id="hand-deliver" label={paper::deliver()} submits=true weight={Weight::Primary} />
                <Button test_id="hand-time-out" is_disabled={!can_time_out} label={paper::time_out(to).text()} onclick={time_out} />
                <Button test_id="hand-close" label={texts::common::close()} onclick={cancel.reform(|_: MouseEvent| ())} />
            </div>
            if let Some((_, text)) = &*problem {
                <p class="wrong" role="alert" id="hand-wrong" data-testid="hand-wrong">{ text }</p>
            }
        </form>
    }
}

/// The lists for the call, the sender and the receiver. A choice fills in the fields anew.
fn route(store: &Store, request: &HandMade, change: &Callback<Option<HandMade>>) -> Html {
    let HandMade { call, from, to, .. } = *request;
    let nodes: Vec<NodeId> = NodeId::first(store.view().nodes()).collect();
    let others = nodes.iter().copied().filter(|node| *node != to);
    let calls = Call::ALL.map(|other| (other.name().to_owned(), other == call, (other, None, to)));
    let senders = others.map(|node| (node.to_string(), node == from, (call, Some(node), to)));
    let receivers = nodes
        .iter()
        .map(|&node| (node.to_string(), node == to, (call, Some(from), node)));
    let lists: [(_, _, Vec<_>); 3] = [
        ("hand-call", paper::message(), calls.into()),
        ("hand-from", paper::from(), senders.collect()),
        ("hand-to", paper::to(), receivers.collect()),
    ];
    let labelled = lists.map(|(test_id, label, choices)| {
        let names = choices.iter().map(|(name, ..)| (name.clone(), name.clone()));
        let options: Vec<_> = names.collect();
        let selected = choices.iter().position(|(_, is_chosen, _)| *is_chosen);
        let store = store.clone();
        let on_select = change.reform(move |index: usize| {
            let (call, from, to) = choices.get(index)?.2;
            HandMade::new(&store.view().frame, call, from, to)
        });
        html! { <label class="labelled"><span>{ label }</span><Select {test_id} {options} {selected} {on_select} /></label> }
    });
    labelled.into_iter().collect()
}

fn input(
    request: &HandMade,
    place: usize,
    blamed: Option<&str>,
    change: &Callback<Option<HandMade>>,
) -> Html {
    let (name, value) = request.fields[place].clone();
    let request = request.clone();
    let oninput = change.reform(move |event: InputEvent| {
        let mut request = request.clone();
        request.fields[place].1 = event.target_dyn_into::<HtmlInputElement>()?.value();
        Some(request)
    });
    let is_list = HandMade::is_list(name);
    let is_wrong = blamed == Some(name);
    html! {
        <label key={name} class={classes!("labelled", is_list.then_some("wide"))}>
            <span>{ if is_list { paper::entries() } else { name } }</span>
            <input type="text" inputmode={(!is_list).then_some("numeric")} data-testid={format!("hand-{name}")} {value} {oninput}
                placeholder={is_list.then(texts::raft_rules::no_entries)} spellcheck="false" autocapitalize="off"
                aria-invalid={is_wrong.then_some("true")} aria-describedby={is_wrong.then_some("hand-wrong")} />
        </label>
    }
}

fn unreadable(field: &'static str) -> Problem {
    let text = if HandMade::is_list(field) {
        paper::not_terms().to_owned()
    } else {
        paper::not_a_number(field).text()
    };
    (Some(field), text)
}

/// The line, if the cluster would accept it at the shown moment.
fn checked(store: &Store, line: String) -> Result<String, Problem> {
    let view = store.view();
    let check = |run: &Run| {
        let actions = parse_actions(run, &line).ok_or_else(|| unreadable("entries"))?;
        let refused =
            |error: ActionError| (None, texts::notice::not_possible(error.to_string()).text());
        actions
            .iter()
            .try_for_each(|action| run.check(action))
            .map_err(refused)
    };
    // The nodes of a past moment no longer exist, so the fields are checked against a fresh cluster. Errors that depend on the nodes' state
    // are left to the console.
    let past = (!view.live).then(|| Run::new((*view.setup).clone(), 0).ok());
    match past.flatten() {
        Some(run) => check(&run)?,
        None => store.query(|session| check(session.run()))?,
    }
    Ok(line)
}

fn close(store: &Store, command: SessionCommand) {
    store.send(command);
    browser::focus_named("try-hand");
}
