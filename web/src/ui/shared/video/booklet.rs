//! The handout of a whole lecture: its slides and votes as text, and a sheet for everything that plays on a cluster.

use std::cell::RefCell;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lecture::{Content, Part, Vote};
use glassraft_lessons::lesson::{Lesson, LessonSource};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::model::{CommandError, Item, Notice, Plan};
use crate::session::{RunCopies, Store, use_store};
use crate::ui::learn::lessons::{paragraphs, text_html};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::{PtrEq, phrase_html};
use crate::ui::teach::slide::SlideTexts;
use crate::words::lecture_parts::Staging;
use crate::{browser, texts, words};

use super::drawing::{Drawing, Order};
use super::picture::Look;
use super::print_form::PrintForm;
use super::sheet::Sheet;

/// A part on paper, given the address at which students find the app.
type Printed = Callback<Option<String>, Html>;

#[derive(PartialEq, Properties)]
pub(crate) struct LectureHandoutProps {
    pub(crate) plan: Plan,
}

#[component]
pub(crate) fn LectureHandout(props: &LectureHandoutProps) -> Html {
    let store = use_store();
    let update = use_force_update();
    let plan = props.plan.clone();
    let total = props.plan.lecture.parts().len();
    let results: Rc<RefCell<Vec<Result<Printed, String>>>> = use_mut_ref(Vec::new);
    // The drawing stops when the dialog closes, because that drops the results.
    let progress = Rc::downgrade(&results);
    use_effect_with((), move |()| {
        spawn_local(async move {
            for index in 0..total {
                browser::next_task().await;
                let result = print(&store, words::lecture_parts::part(&plan, index)).await;
                let Some(wanted) = progress.upgrade() else {
                    return;
                };
                wanted.borrow_mut().push(result);
                update.force_update();
            }
        });
    });
    let failure = results.borrow().iter().find_map(|it| it.clone().err());
    let parts: Vec<Printed> = results.borrow().iter().flatten().cloned().collect();
    let done = parts.len();
    let paper = Callback::from(move |page: Option<String>| {
        let printed = parts.iter().enumerate();
        html! { <div class="booklet">{ for printed.map(|(key, part)| html! { <key={key}>{ part.emit(page.clone()) }</> }) }</div> }
    });
    html! {
        <PrintForm {paper} is_ready={done == total} {failure}>
            if done < total { <progress aria-label={texts::video::preparing()} max={total.to_string()} value={done.to_string()} /> }
        </PrintForm>
    }
}

async fn print(store: &Store, part: Part) -> Result<Printed, String> {
    let text = match &part.content {
        Content::Slide(slide) => slide_html(&SlideTexts::of(slide)),
        Content::Vote(vote) if vote.table.is_none() => vote_html(vote),
        Content::Lesson(lesson) if lesson.is_for_several() => slide_html(&comparison(lesson)),
        _ => return print_lesson(store, &part).await,
    };
    Ok(Callback::from(move |_| text.clone()))
}

async fn print_lesson(store: &Store, part: &Part) -> Result<Printed, String> {
    let told = |error| dates::notice(&Notice::CommandFailed(error)).text();
    let staged = Staging::of(part).map_err(|error| told(CommandError::Lecture(error)))?;
    let Some(staging) = staged else {
        return Ok(Callback::from(|_| Html::default()));
    };
    let copies = PtrEq(Rc::new(RunCopies::of_part(store, staging).map_err(told)?));
    let video = PtrEq(Rc::clone(&copies.videos[0]));
    let order = Order {
        copies: copies.clone(),
        video: video.clone(),
        look: Look::Paper,
        file: None,
    };
    let drawing = PtrEq(Drawing::finished(&order).await?);
    // The link to any other generated lesson would be too long to scan.
    let has_link = matches!(part.content, Content::Lesson(_) | Content::Experiment(_));
    Ok(Callback::from(move |page: Option<String>| {
        html! {
            <Sheet copies={copies.clone()} video={video.clone()} drawing={drawing.clone()} drawn={drawing.total}
                page={if has_link { page } else { None }} />
        }
    }))
}

/// The title and the question of a lesson that compares systems. They stand for the lesson, because it has no pauses to draw.
fn comparison(lesson: &LessonSource) -> SlideTexts {
    let all = Lesson::parse(lesson.text()).map(|lesson| lesson.texts());
    let question = all.into_iter().flatten().nth(1).map(|mut text| {
        words::lessons::translation(Item::of_lesson(lesson)).apply(&mut text);
        (None, text)
    });
    SlideTexts {
        title: words::course::lesson_title(lesson).into(),
        lines: question.into_iter().collect(),
    }
}

fn slide_html(slide: &SlideTexts) -> Html {
    html! { <section class="handout"><h3>{ phrase_html(&slide.title) }</h3>{ slide.lines_html() }</section> }
}

fn vote_html(vote: &Vote) -> Html {
    html! {
        <section class="handout voted">
            <div class="asks">
                <h4><span>{ text_html(&vote.question) }</span></h4>
                <ul>{ for vote.answers.iter().map(|answer| html! { <li>{ text_html(answer) }</li> }) }</ul>
            </div>
            <div class="solutions"><b>{ text_html(&vote.answers[vote.right]) }</b>{ paragraphs(&vote.explanation) }</div>
        </section>
    }
}
