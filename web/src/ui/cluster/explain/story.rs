//! A story, with one line for each phase, whose parts lead to their moments.

use glassraft_component::component;
use glassraft_explanation::narration::{Subject, writes_need_keys};
use glassraft_explanation::stop::{Stop, stop_of};
use glassraft_explanation::story::{Course, Line, OutlineItem, Story, Topic};
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{Phrase, Voice, outcomes, story_lines};
use crate::ui::shared::widgets::{phrase_html, terms_html, words_html};
use crate::words::{self, kubernetes::why_condition};

use super::coming::ComingPhases;
use super::scrolling::show_latest;

#[derive(PartialEq, Properties)]
pub(super) struct StoryProps {
    pub(super) story: Option<Story>,
    /// Whether this is the story of the shown moment, rather than an earlier one.
    pub(super) is_current: bool,
    /// The rule that has decided the shown step. It stands between the phases so far and those that are still to come.
    pub(super) rule: Option<Html>,
}

/// The name of a story in a link.
pub(super) fn short_name(topic: &Topic, names_keys: bool) -> String {
    keyed(words::story_lines::heading(topic), topic, names_keys)
}

fn heading(topic: &Topic, names_keys: bool) -> String {
    let plain = words::story_lines::heading(topic);
    match topic {
        Topic::Write(subject, _) if names_keys => {
            words::keyed_writes::introduced(plain, subject).text()
        }
        _ => plain.text(),
    }
}

/// A text about a story, in which the value of its write has its key if that is needed.
fn keyed(phrase: Phrase, topic: &Topic, names_keys: bool) -> String {
    match topic {
        Topic::Write(subject, _) if names_keys => {
            words::keyed_writes::writes(phrase, std::slice::from_ref(subject)).text()
        }
        _ => phrase.text(),
    }
}

#[component]
pub(super) fn StorySoFar(props: &StoryProps) -> Html {
    let store = use_store();
    let list = use_node_ref();
    let (system, voice, _) = use_view(|view| (view.setup.system, view.voice, view.language));
    let has_terms = use_view(View::explains_terms);
    let explained = move |text: &str| {
        if has_terms {
            terms_html(text)
        } else {
            text.into()
        }
    };
    let (stop, names_keys) = use_view(|view| {
        (
            view.stop().map(|stop| stop.events.clone()),
            writes_need_keys(&view.throttled.frame),
        )
    });
    let outcome = use_view(View::outcome_in_full);
    let known_course = use_view(|view| view.throttled.insight.course_of_story().cloned());
    let others = use_view(|view| view.throttled.insight.others.clone());
    let course = if props.is_current { known_course } else { None };
    let shown = props.story.as_ref();
    let ending = if props.is_current {
        outcome.map(|told| told.text())
    } else {
        None
    };
    let last_line = ending.as_ref().map(|told| {
        html! {
            <li class="outcome latest" aria-current="step" data-testid="outcome">{ explained(told) }</li>
        }
    });
    let stories = Vec::from_iter(shown.into_iter().chain(&others));
    let mut outline = match (&course, shown) {
        (Some(known), _) => known.outline(&stories),
        (None, Some(story)) => story.outline(),
        (None, None) => Vec::new(),
    };
    if ending.is_some() && course.is_none() {
        outline.retain_mut(|item| {
            item.ahead.clear();
            !item.lines.is_empty()
        });
    }
    let newest = outline
        .iter()
        .flat_map(|item| item.lines.iter().copied())
        .max_by_key(|line| line.event);
    let is_without_lines =
        course.is_some() && outline.last().is_some_and(|item| item.lines.is_empty());
    let latest = if ending.is_none() && !is_without_lines {
        newest
    } else {
        None
    };
    let present = match &course {
        _ if ending.is_some() => None,
        Some(known) => known.begun.checked_sub(1),
        None => outline
            .iter()
            .position(|item| latest.is_some_and(|line| item.lines.contains(&line))),
    };
    // The list has to scroll again whenever its room changes, which the rule below it often does.
    let height = use_size(&list).height;
    use_effect_with(
        (
            list.clone(),
            latest.cloned(),
            present,
            ending.clone(),
            height,
        ),
        |(list, ..)| {
            show_latest(list, ".latest");
        },
    );
    let past = |line: &Line| {
        let store = store.clone();
        let event = line.event;
        let topic = &stories
            .iter()
            .find(|story| story.lines.contains(line))?
            .topic;
        let is_present = stop
            .as_ref()
            .map_or(Some(line) == latest, |events| events.contains(&event.0));
        let onclick = move |_| {
            store.send(SessionCommand::GoTo(
                store.query(|session| stop_of(session.run(), event)),
            ));
        };
        Some(html! {
            <button type="button" aria-current={is_present.then_some("step")} class={(Some(line) == latest).then_some("latest")}
                data-step={format!("{:?}", line.story_event)} {onclick}>
                { explained(&keyed(words::story_lines::line(voice, system, topic, line), topic, names_keys)) }
            </button>
        })
    };
    let phases = outline.iter().enumerate().map(|(place, item)| {
        phase_line(
            voice,
            item,
            Some(place) == present,
            item.lines.iter().copied().filter_map(past).collect(),
        )
    });
    // The story of a write also tells of an election that interrupts it, but is then no longer what the class watches.
    let topic = match course.as_ref().and_then(Course::present) {
        Some(stage) if stage.is_of_election() => Some(&Topic::Election),
        _ => shown.map(|story| &story.topic),
    };
    html! {
        <div class="story" data-testid={topic.map(|_| "story-so-far")}>
            if let Some(own) = topic {
                <h2>{ heading(own, names_keys) }</h2>
            } else if ending.is_some() {
                <h2>{ outcomes::title() }</h2>
            } else if outline.is_empty() {
                <p class="part">{ story_lines::no_story() }</p>
            }
            if let Some(Topic::Write(_, Some(command))) = topic { <code class="kubectl">{ words_html(command) }</code> }
            <ol ref={list} hidden={outline.is_empty() && ending.is_none()}><>{ for phases }</>{ last_line }</ol>
            { props.rule.clone() }
            if props.is_current { <ComingPhases /> }
            if let Some(Topic::Write(Subject::Object(object), _)) = topic { <p class="part">{ phrase_html(&why_condition(object)) }</p> }
        </div>
    }
}

/// The line of the shown step alone, for a phone, on which the story itself lies below the fold.
#[component]
pub(super) fn CurrentStep() -> Html {
    let step = use_view(|view| {
        let story = view.throttled.insight.story.as_ref()?;
        let line = current_line(story, view.stop())?;
        let of_line = || {
            Some(
                story
                    .outline()
                    .iter()
                    .find(|item| item.lines.contains(&line))?
                    .stage,
            )
        };
        let stage = view
            .throttled
            .insight
            .course_of_story()
            .and_then(Course::present)
            .or_else(of_line)?;
        let plain = words::story_lines::line(view.voice, view.setup.system, &story.topic, line);
        let text = keyed(plain, &story.topic, writes_need_keys(&view.throttled.frame));
        Some((words::phases::title(stage), text))
    });
    let Some((title, text)) = step else {
        return Html::default();
    };
    // The line is hidden from screen readers, because they can read it in the story itself.
    html! { <p class="current-step" aria-hidden="true" data-testid="current-step"><b>{ title }</b>{ " · " }{ text }</p> }
}

/// The latest line of a story, or of the part of it that the shown stop covers.
fn current_line<'a>(story: &'a Story, stop: Option<&Stop>) -> Option<&'a Line> {
    let is_shown = |line: &&Line| stop.is_none_or(|shown| shown.events.contains(&line.event.0));
    story
        .lines
        .iter()
        .filter(is_shown)
        .max_by_key(|line| line.event)
}

/// The name of a phase, what has happened in it, and what it still lacks.
fn phase_line(voice: Voice, item: &OutlineItem<'_>, is_present: bool, past: Html) -> Html {
    let future = item.ahead.iter().map(|step| html! {
        <span class="ahead" data-step={format!("{step:?}")}>
            <span class="unseen">{ story_lines::ahead() }{ " " }</span>{ words::story_lines::ahead(voice, *step) }
        </span>
    });
    html! {
        <li class={classes!("phase", is_present.then_some("present"), (is_present && item.lines.is_empty()).then_some("latest"),
            (!item.ahead.is_empty()).then_some("open"))}
            data-stage={format!("{:?}", item.stage)}>
            <b>{ words::phases::title(item.stage) }</b><div>{ past }<>{ for future }</></div>
        </li>
    }
}
