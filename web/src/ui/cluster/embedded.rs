//! The app in a frame of another page: the view, a few buttons, and the text of a lesson or a task.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::PageView;
use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::cluster::prompt::Prompted;
use crate::ui::cluster::rules::{RuleLine, RulesPanel};
use crate::ui::cluster::views::Views;
use crate::ui::learn::lessons::LessonPanel;
use crate::ui::learn::tasks::TaskPanel;
use crate::ui::shared::widgets::Button;
use crate::{browser, texts};

#[component]
pub(crate) fn Embedded() -> Html {
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let task = use_view(|view| view.throttled.task.clone());
    let is_guided = lesson.is_some() || task.is_some();
    // A lesson or a task offers the rules in its own panel.
    let offers_rules = use_view(|view| view.setup.system.has_raft_log()) && !is_guided;
    let wants_rules = use_state_eq(|| false);
    let shows_rules = offers_rules && *wants_rules;
    let toggle_rules = Callback::from(move |_: MouseEvent| wants_rules.set(!shows_rules));
    let has_text = is_guided || shows_rules;
    html! {
        <main class={classes!("embedded", has_text.then_some("has-text"))}>
            <h1 class="unseen">{ texts::header::name() }</h1>
            <Views><Prompted />if !shows_rules { <RuleLine /> }</Views>
            if let Some(lesson) = lesson {
                <section class="card embedded-text scroller" tabindex="0"><LessonPanel {lesson} embedded=true /></section>
            } else if let Some(task) = task {
                <section class="card embedded-text scroller" tabindex="0"><TaskPanel {task} /></section>
            } else if shows_rules {
                <section class="card embedded-text scroller" tabindex="0" aria-label={texts::views::rules()}><RulesPanel /></section>
            }
            <div class="embedded-row">
                <Buttons />
                if offers_rules {
                    <Button test_id="show-rules" label={texts::views::rules()} is_expanded={shows_rules} onclick={toggle_rules} />
                }
                <OpenFull />
            </div>
        </main>
    }
}

/// The buttons that play and step through the lesson, or through the run if there is no lesson.
#[component]
fn Buttons() -> Html {
    let store = use_store();
    let (playing, has_lesson) = use_view(|view| (view.playing, view.throttled.lesson.is_some()));
    let (back, next) = if has_lesson {
        (SessionCommand::PreviousPause, SessionCommand::NextPause)
    } else {
        (SessionCommand::StepBack, SessionCommand::Step)
    };
    let toggle = store.on_click(SessionCommand::TogglePlay);
    html! {
        <>
            <Button test_id="back" repeats=true label={texts::lesson_texts::back()} onclick={store.on_click(back)} />
            <button type="button" class="primary" data-testid="play" data-repeats="true"
                data-playing={playing.to_string()} onclick={toggle}>
                { if playing { texts::playback::pause() } else { texts::playback::play() } }
            </button>
            <Button test_id="next" repeats=true label={texts::lesson_texts::next()} onclick={store.on_click(next)} />
        </>
    }
}

/// The link to the whole app at the same moment.
#[component]
fn OpenFull() -> Html {
    let store = use_store();
    let _moment = use_view(|view| {
        let lesson = view.throttled.lesson.as_ref();
        let pause = lesson.map(|lesson| lesson.current);
        (view.throttled.frame.events, view.throttled.now, pause)
    });
    let moment = store.address_of_moment(PageView::Full);
    let (page, fragment) = moment.split_once('#').unwrap_or((&moment, ""));
    let address = format!("{page}{}", browser::with_own_language(fragment));
    html! {
        <a href={address} target="_blank" rel="noopener" data-testid="open-full">{ texts::share::open_whole_page() }</a>
    }
}
