//! Systems side by side: one question, one fault, and a real run for each system.

mod cells;
mod column;

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::{Lesson, LessonSource, built_in_lessons};
use glassraft_world::SystemKind;
use gloo::events::EventListener;
use gloo::timers::callback::Interval;
use gloo::utils::window;
use icondata_lu::LuX;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::model::{ClassOrder, Item, PageView};
use crate::session::{
    Lane, LanePlayer, LaneStep, LearnCommand, LectureCommand, SessionCommand, use_class, use_store,
    use_view,
};
use crate::ui::learn::lessons::text_html;
use crate::ui::shared::widgets::{Button, Weight};
use crate::ui::shared::widgets::{
    PtrEq, fits_height, set_fit, shrink_until, use_fit, use_lost_focus,
};
use crate::ui::teach::class::{SystemsVote, systems_question, votes_on_systems};
use crate::{browser, texts, words};

use cells::cell;
use column::{Column, columns};

/// How long the runs are computed at a time, in ms. In between, the app draws and takes clicks.
const BUDGET_MS: f64 = 12.0;

#[derive(PartialEq, Properties)]
pub(crate) struct SideBySideProps {
    pub(crate) source: PtrEq<LessonSource>,
}

/// What has been played so far.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Played {
    pub(crate) lanes: Vec<Rc<Lane>>,
    pub(crate) is_done: bool,
    error: Option<String>,
}

#[component]
pub(crate) fn SideBySide(props: &SideBySideProps) -> Html {
    let source = &props.source;
    let played = use_played(source);
    let store = use_store();
    let page = use_view(|view| view.page);
    let is_full = page == PageView::Full;
    let is_presenting = page == PageView::Presenting;
    browser::use_root_attribute("data-projected", is_presenting);
    let leave = store.on_click(SessionCommand::ShowPage(PageView::Full));
    let is_covered = use_state_eq(|| true);
    let class = use_class(|class, _| class.report().cloned()).filter(|class| {
        class.address.is_some() && class.phones > 0 && is_presenting && played.is_done
    });
    let systems = verdicts(&played.lanes);
    let is_voting = class.is_some() && *is_covered;
    let on_cover = use_callback(is_covered.setter(), |covers, set| set.set(covers));
    let card = use_fit(fit_table);
    let uncover = use_uncovering(&is_covered);
    let finished = store.clone();
    use_effect_with(played.is_done && !*is_covered, move |is_finished| {
        finished.send(SessionCommand::Lecture(LectureCommand::VerdictsShown(
            *is_finished,
        )));
        if *is_finished {
            finished.send(SessionCommand::Learn(LearnCommand::FinishSideBySide));
        }
    });
    let main = use_lost_focus();
    let columns = columns(&played.lanes);
    let intro = played.lanes.first().map(|lane| &lane.intro[..]);
    let answer = if *is_covered { None } else { columns.last() };
    let (question, notes) = intro.and_then(<[_]>::split_first).unzip();
    // A table that consists of verdicts opens with its first column, which the style sheet leaves uncovered.
    let first_covered = (1..columns.len()).find(|place| columns[*place].is_verdict());
    let head = |(number, column): (usize, &Column)| {
        html! {
            <th scope="col" class={column.class()}>
                if !column.is_verdict() { <span class="number">{ number }</span> }
                { text_html(&column.heading) }
                if Some(number - 1) == first_covered && *is_covered && !is_voting {
                    <Button test_id="show-verdicts" label={texts::lesson_texts::show_answer()} weight={Weight::Primary}
                        shortcut="ArrowRight" onclick={uncover.reform(|_: MouseEvent| ())} />
                }
                // The notes of the verdict stand below the table.
                if !column.is_verdict() { { for column.notes.iter().map(|note| html! { <small>{ text_html(note) }</small> }) } }
            </th>
        }
    };
    html! {
        <main ref={main} class={classes!("side-by-side", is_presenting.then_some("projected"))} data-testid="side-by-side"
            data-done={played.is_done.to_string()} data-covered={is_covered.to_string()}>
            <h2>{ question.map(text_html) }</h2>
            if is_voting && let Some(class) = class.as_ref() {
                <p class="asked">{ systems_question(class, &systems) }</p>
            } else {
                <p>{ for notes.unwrap_or_default().iter().map(text_html) }</p>
            }
            <section class="card scroller" ref={card}>
                <table>
                    <thead><tr><td />{ for (1..).zip(&columns).map(head) }</tr></thead>
                    <tbody>
                        { for played.lanes.iter().map(|lane| html! {
                            <Row key={lane.system as u8} lane={PtrEq(Rc::clone(lane))} columns={columns.clone()} />
                        }) }
                    </tbody>
                </table>
                if !played.is_done && played.error.is_none() { <p class="plays" role="status">{ texts::side_by_side::computing() }</p> }
                if let Some(error) = &played.error { <p class="plays" role="alert">{ error }</p> }
            </section>
            if let Some(class) = class {
                <SystemsVote {class} source={source.clone()} topic={question.cloned()} {systems} is_covered={*is_covered}
                    on_next={uncover.clone()} {on_cover} />
            }
            if is_presenting {
                <Button test_id="stop-presenting" class="leave" label={texts::header::stop_presenting()} icon={LuX} is_icon_only=true
                    weight={Weight::Quiet} onclick={leave} />
            }
            if is_full {
                <Others source={source.clone()} notes={answer.map(|column| column.notes.clone()).unwrap_or_default()} />
            }
        </main>
    }
}

/// Scales the table down a little if that brings all systems into sight. Otherwise it scrolls at its full size.
fn fit_table(card: &HtmlElement) {
    if !shrink_until(card, &["1", "0.95", "0.9", "0.85", "0.8"], fits_height) {
        set_fit(card, "1");
    }
}

/// The verdict on each system.
pub(crate) fn verdicts(lanes: &[Rc<Lane>]) -> Vec<(SystemKind, bool)> {
    let verdict = |lane: &Rc<Lane>| {
        let last = lane.steps.iter().rfind(|step| step.verdict().is_some());
        (lane.system, last.is_some_and(LaneStep::is_good))
    };
    lanes.iter().map(verdict).collect()
}

/// Shows the last column by a key: the class guesses first, or votes.
#[hook]
fn use_uncovering(is_covered: &UseStateHandle<bool>) -> Callback<()> {
    let set = is_covered.setter();
    let store = use_store();
    let lecture = store.clone();
    let uncover = use_callback((), move |(), ()| {
        let view = store.view();
        let voting = store.class();
        let class = if view.page == PageView::Presenting {
            voting.report()
        } else {
            None
        };
        if class.is_some_and(|class| votes_on_systems(class)) {
            store.order(&ClassOrder::CloseVote);
        } else {
            set.set(false);
        }
    });
    let on_key = uncover.clone();
    let cover = is_covered.setter();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "keydown", move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
                return;
            };
            // The space bar presses the button that has the focus.
            let target = event.target_dyn_into::<Element>();
            let is_pressed = target.is_some_and(|target| target.tag_name() == "BUTTON");
            let (is_onwards, turn) = match &*event.key() {
                " " if is_pressed => return,
                "ArrowRight" | "PageDown" | " " => (true, SessionCommand::NextPause),
                "ArrowLeft" | "PageUp" => (false, SessionCommand::PreviousPause),
                _ => return,
            };
            let view = lecture.view();
            let state = lecture.lecture();
            // The key that ends a blank screen does nothing else.
            if state.is_blank() || event.default_prevented() {
                return;
            }
            if state.followed_plan(&view).is_some() && state.shows_verdicts() == is_onwards {
                // The neighbouring part of the lecture must not take the same key.
                event.stop_immediate_propagation();
                lecture.send(turn);
            } else if is_onwards {
                on_key.emit(());
            } else {
                cover.set(true);
            }
        });
        move || drop(listener)
    });
    uncover
}

/// Plays the lesson a little at a time.
#[hook]
pub(crate) fn use_played(source: &PtrEq<LessonSource>) -> Played {
    let played = use_state_eq(Played::default);
    let player = use_mut_ref(|| LanePlayer::new(Rc::clone(&source.0)));
    let has_ended = played.is_done || played.error.is_some();
    let set = played.setter();
    use_effect_with(has_ended, move |has_ended| {
        let mut now = Played::default();
        let play = move || {
            let end = browser::now_ms() + BUDGET_MS;
            let mut player = player.borrow_mut();
            let lane = match &mut *player {
                Ok(player) => player.advance(|| browser::now_ms() > end),
                Err(error) => Err(error.clone()),
            };
            match lane {
                Ok(None) => return,
                Ok(Some(lane)) => now.lanes.push(Rc::new(lane)),
                Err(error) => now.error = Some(error.to_string()),
            }
            now.is_done = player.as_ref().is_ok_and(LanePlayer::is_done);
            set.set(now.clone());
        };
        let interval = (!has_ended).then(|| Interval::new(0, play));
        move || drop(interval)
    });
    (*played).clone()
}

#[derive(PartialEq, Properties)]
struct RowProps {
    lane: PtrEq<Lane>,
    columns: Vec<Column>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let store = use_store();
    let RowProps { lane, columns } = props;
    let go_on = |step: usize| {
        let shown = lane.steps[step].shown;
        store.on_click(SessionCommand::GoOnFrom(Rc::clone(&lane.recording), shown))
    };
    // A verdict leads to the whole story, from the step after the previous verdict on.
    let open = |step: usize| {
        if !columns[step].is_verdict() {
            return go_on(step);
        }
        let first = columns[..step]
            .iter()
            .rposition(Column::is_verdict)
            .map_or(0, |previous| previous + 1);
        let verdict = lane.steps[step]
            .verdict()
            .map(ToString::to_string)
            .unwrap_or_default();
        store.on_click(SessionCommand::PlayFrom(
            Rc::new(lane.recording_through(step)),
            lane.steps[first].begun,
            verdict,
        ))
    };
    // The last step before the verdict.
    let last = columns
        .iter()
        .rposition(|column| !column.is_verdict())
        .unwrap_or(0);
    let cells = lane.steps.iter().enumerate().zip(columns);
    html! {
        <tr data-testid={format!("lane-{}", lane.system.id())}>
            <th scope="row">
                <strong>{ lane.system.name() }</strong>
                <small>{ words::systems::kind(lane.system) }</small>
                <Button test_id={format!("go-on-{}", lane.system.id())} label={texts::side_by_side::open_run()} weight={Weight::Link}
                    onclick={go_on(last)} />
            </th>
            { for cells.map(|((index, step), column)| cell(lane.system, step, column, open(index))) }
        </tr>
    }
}

#[derive(PartialEq, Properties)]
struct OthersProps {
    source: PtrEq<LessonSource>,
    notes: Vec<glassraft_lessons::lesson::Text>,
}

/// What else is worth knowing, and the other questions.
#[component]
fn Others(props: &OthersProps) -> Html {
    let store = use_store();
    let lessons = use_memo((), |()| {
        let lessons = built_in_lessons()
            .filter_map(|lesson| Some((lesson, Lesson::parse(lesson.source).ok()?)));
        let several = lessons.filter(|(_, lesson)| lesson.systems().len() > 1);
        several
            .map(|(lesson, _)| (lesson, words::lessons::title(Item::Lesson(lesson))))
            .collect::<Vec<_>>()
    });
    let others = lessons
        .iter()
        .filter(|(lesson, _)| lesson.source != props.source.text());
    let button = |(lesson, title): &(&'static glassraft_lessons::lesson::BuiltInLesson, String)| {
        let open = SessionCommand::OpenLesson(Rc::new(LessonSource::BuiltIn(lesson)));
        let test_id = format!("lesson-{}", lesson.name);
        html! { <Button {test_id} label={title.clone()} weight={Weight::Link} onclick={store.on_click(open)} /> }
    };
    html! {
        <footer class="card">
            { for props.notes.iter().map(|note| html! { <p>{ text_html(note) }</p> }) }
            <nav aria-label={texts::side_by_side::other_questions()}>
                <span>{ texts::side_by_side::other_questions() }</span>{ for others.map(button) }
            </nav>
        </footer>
    }
}
