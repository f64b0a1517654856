//! The story of a write or an election, in which each line leads to its moment.

use glassraft_core::narration::Subject;
use glassraft_explanation::story::{Line, Story, Topic, stop_of};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::write_story;
use crate::ui::widgets::phrase_html;
use crate::words::{self, kubernetes::why_condition};

#[derive(PartialEq, Properties)]
pub(super) struct StoryProps {
    pub(super) story: Option<Story>,
}

#[component]
pub(super) fn StorySoFar(props: &StoryProps) -> Html {
    let (store, list) = (use_store(), use_node_ref());
    let (system, _) = use_view(|view| (view.setup.system_kind(), view.language));
    let latest = props
        .story
        .iter()
        .flat_map(|story| &story.lines)
        .max_by_key(|line| line.event);
    use_effect_with((list.clone(), latest.cloned()), |(list, _)| {
        show_present(list);
    });
    let Some(Story {
        topic,
        lines,
        ahead,
        ..
    }) = &props.story
    else {
        return html! { <div class="story"><p class="part">{ write_story::no_story() }</p></div> };
    };
    let past = |line: &Line| {
        let (store, event) = (store.clone(), line.event);
        let onclick = move |_| {
            store.send(SessionCommand::GoTo(
                store.query(|session| stop_of(session.run(), event)),
            ));
        };
        html! {
            <li aria-current={(Some(line) == latest).then_some("step")} data-step={format!("{:?}", line.deed)}>
                <button type="button" {onclick}>{ words::write_story::line(system, topic, line).text() }</button>
            </li>
        }
    };
    let future = ahead.iter().map(|step| html! {
        <li class="ahead" data-step={format!("{step:?}")}><span class="unseen">{ write_story::ahead() }{ " " }</span>{ words::write_story::ahead(*step) }</li>
    });
    html! {
        <div class="story" data-testid="story-so-far">
            <h2>{ words::write_story::heading(topic).text() }</h2>
            if let Topic::Write(_, Some(command)) = topic {
                <code class="kubectl">{ for command.split(' ').map(|word| html! { <><span>{ word }</span>{ " " }</> }) }</code>
            }
            <ol ref={list}><>{ for lines.iter().map(past) }</><>{ for future }</></ol>
            if let Topic::Write(Subject::Object(object), _) = topic { <p class="part">{ phrase_html(&why_condition(object)) }</p> }
        </div>
    }
}

/// Scrolls a long story, but not the page, so that its present line is in sight.
fn show_present(list: &NodeRef) -> Option<()> {
    let all = list.cast::<HtmlElement>()?;
    let present: HtmlElement = all
        .query_selector("[aria-current]")
        .ok()??
        .dyn_into()
        .ok()?;
    all.set_scroll_top(
        present.offset_top() + present.offset_height() - all.client_height() * 9 / 10,
    );
    Some(())
}
