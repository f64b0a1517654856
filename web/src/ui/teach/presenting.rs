//! The screen for a projector: the sentence, the view, one line for a rule, a hint or a notice, and the timeline or the keys;
//! or what a class votes on.

use glassraft_component::component;
use icondata_lu::{LuPause, LuPlay, LuX};
use yew::prelude::*;

use crate::browser::use_root_attribute;
use crate::model::PageView;
use crate::session::{
    LectureCommand, SessionCommand, View, use_class, use_lecture, use_store, use_view,
};
use crate::texts;
use crate::ui::cluster::actions::OPEN_FORM;
use crate::ui::cluster::futures::FuturesCount;
use crate::ui::cluster::playback::ThinTimeline;
use crate::ui::cluster::prompt::Prompted;
use crate::ui::cluster::rules::RuleLine;
use crate::ui::cluster::tools::console::WhyNothingMoves;
use crate::ui::cluster::undo::{OtherEnding, UndoButtons};
use crate::ui::cluster::views::{DisplayKind, Views};
use crate::ui::cluster::what_happens_if::AskElsewhere;
use crate::ui::cluster::why::WhyButton;
use crate::ui::learn::lessons::LessonQuestion;
use crate::ui::shared::notice::NoticePlace;
use crate::ui::shared::widgets::{Button, Weight, icon, key_button, phrase_html, use_lost_focus};
use crate::ui::teach::class::{Vote, is_voting};
use crate::ui::teach::presenter_keys::{KeyLine, key_reminder};
use crate::ui::teach::slide::Slide;

#[component]
pub(crate) fn Presenting() -> Html {
    use_root_attribute("data-presenting", true);
    let store = use_store();
    let lesson = use_view(|view| view.throttled.lesson.clone());
    let leave = store.on_click(SessionCommand::ShowPage(PageView::Full));
    let class = use_class(|class, _| class.opened().cloned());
    let is_prompted = use_view(|view| view.prompt.is_some());
    let (shows_slide, is_alone) =
        use_view(|view| (view.shows_slide(), view.asks_without_picture()));
    let part = use_lecture(|lecture, view| {
        lecture
            .followed_plan(view)
            .map(|plan| (plan.place.part + 1).to_string())
    });
    let waiting = lesson.as_ref().filter(|it| it.arrived && !it.left);
    let pause = waiting.map(|it| (it.current + 1).to_string());
    let has_futures = use_view(|view| view.throttled.forecast.is_some());
    let vote = lesson
        .clone()
        .zip(class)
        .filter(|(lesson, class)| {
            is_voting(lesson, class) && !is_prompted && !shows_slide && !has_futures
        })
        .map(|(lesson, class)| html! { <Vote {lesson} {class} /> });
    let is_fresh = use_view(|view| view.is_fresh() && view.has_former) && !is_prompted;
    let on_sentence = store.on_click(OPEN_FORM);
    let keeps_rule_line = use_view(View::has_outcomes) && lesson.is_none();
    let told = use_view(View::step_text);
    let forecast = use_view(|view| view.throttled.forecast.clone());
    let main = use_lost_focus();
    let is_voting_now = vote.is_some();
    let has_picture = !(is_voting_now || shows_slide || is_alone && lesson.is_some());
    let content = vote.unwrap_or_else(|| {
        if shows_slide {
            return html! { <Slide /> };
        }
        if is_alone && let Some(asked) = lesson.clone() {
            return html! {
                <div class="alone">
                    <LessonQuestion lesson={asked} /><p data-testid="explanation">{ for told.as_ref().map(phrase_html) }</p>
                </div>
            };
        }
        html! {
            <>
                <Views kind={DisplayKind::Projected} {on_sentence}>
                    <Prompted />
                    // Beside the state of time, the style sheet shows only the first of these that has something to say.
                    <div class="presenter-line">
                        <NoticePlace />
                        <WhyNothingMoves />
                        if is_fresh { <p class="run-before">{ key_button("z", "Z", texts::lecture::run_before()) }</p> }
                        <OtherEnding />
                        <AskElsewhere />
                        <RuleLine />
                        <TimeState />
                    </div>
                </Views>
                if let Some(lesson) = lesson { <LessonQuestion {lesson} /> }
                if let Some(forecast) = forecast { <FuturesCount {forecast} /> }
                <UndoButtons />
                // The keys of a lesson have this button among them.
                if keeps_rule_line { { key_reminder() }<WhyButton /> }
                <ThinTimeline />
            </>
        }
    });
    html! {
        <>
            if !has_picture { <NoticePlace /> }
            <main class={classes!("presenting", is_voting_now.then_some("voting"), is_alone.then_some("question-alone"),
                keeps_rule_line.then_some("keeps-rule-line"))}
                ref={main}
                data-part={part} data-pause={pause}>
                <h1 class="unseen">{ texts::header::name() }</h1>
                { content }
                if !is_voting_now { <KeyLine /> }
                <Button test_id="stop-presenting" class="leave" label={texts::header::stop_presenting()} icon={LuX} is_icon_only=true
                    weight={Weight::Quiet} onclick={leave} />
            </main>
        </>
    }
}

/// Says whether time is moving, which the picture of a cluster at rest hardly shows.
#[component]
fn TimeState() -> Html {
    let (state, sign, label) = match use_view(|view| (view.playing, view.is_held)) {
        (true, _) => ("playing", LuPlay, texts::lecture::time_moves()),
        (false, true) => ("held", LuPause, texts::lecture::time_waits()),
        (false, false) => ("paused", LuPause, texts::lecture::time_is_paused()),
    };
    html! { <p class="time-state" data-testid="time-state" data-state={state}>{ icon(sign) }<span>{ label }</span></p> }
}

/// Blanks the screen, whatever it shows.
#[component]
pub(crate) fn Blank() -> Html {
    let onclick = use_store().on_click(LectureCommand::ToggleBlank);
    let is_blank = use_lecture(|lecture, _| lecture.is_blank());
    html! { if is_blank { <div class="blank" data-testid="blank" {onclick} /> } }
}
