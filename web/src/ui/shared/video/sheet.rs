//! A handout: a picture and a text for each step, questions, the sentence to remember, and the way to the app.
//!
//! A question stands where the lesson asks it, because the steps after it give its answer away.

use glassraft_component::component;
use glassraft_lessons::lesson::{PlayedLesson, ViewKind};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::{StepName, VideoSubject};
use crate::session::{LessonView, RunCopies, Video, View, use_store};
use crate::texts::{Phrase, handout, phrase};
use crate::ui::learn::lessons::{paragraphs, text_html};
use crate::ui::shared::widgets::{PtrEq, QrCode, fits_qr_code, phrase_html};
use crate::words::{self, video::phrase};

use super::drawing::Drawing;
use super::preview::Image;
use super::run_copies::title;

/// The handout prints addresses up to this length as text. Students scan longer ones.
const MAX_TYPED_CHARS: usize = 120;

/// What a handout says.
struct Content {
    intro: Html,
    steps: Vec<Step>,
    questions: Vec<SheetQuestion>,
    remember: Option<Phrase>,
    /// The step that the code opens: its number, and the index of its picture in the video.
    opens: (usize, usize),
}

struct Step {
    number: usize,
    /// The index of the step's picture in the video.
    picture: usize,
    /// Whether the sheet asks about this step's moment, so that the deciding rule could give the answer away.
    is_asked: bool,
    /// Whether the picture is the chart that answers the question of its step.
    is_answer: bool,
    heading: Html,
    text: Html,
}

struct SheetQuestion {
    /// The number of the question's step.
    number: usize,
    /// What has to be known, if the step has no picture.
    context: Html,
    text: Phrase,
    answers: Vec<Phrase>,
    right: usize,
    explanation: Option<Phrase>,
}

fn lesson(video: &Video, drawing: &Drawing, lesson: &LessonView) -> Content {
    let PlayedLesson {
        intro,
        steps,
        remember,
        ..
    } = &*lesson.played;
    let mut content = Content {
        intro: paragraphs(intro),
        steps: Vec::new(),
        questions: Vec::new(),
        remember: remember.as_ref().map(phrase),
        opens: (1, video.steps().next().map_or(0, |(picture, _)| picture)),
    };
    let asking = lesson
        .pauses
        .iter()
        .filter(|pause| steps[pause.step].question.is_some());
    let asked: Vec<_> = asking
        .map(|pause| Some((pause.run, pause.position)))
        .collect();
    let mut before = None;
    let paused = video
        .steps()
        .filter(|(_, name)| matches!(name, StepName::Lesson(_)));
    for ((picture, _), (index, pause)) in paused.zip(lesson.pauses.iter().enumerate()) {
        let step = &steps[pause.step];
        let number = pause.step + 1;
        let place = Some((pause.run, pause.position));
        let chart = &lesson.charts[index];
        if pause.answered {
            // A chart is the evidence for its answer, so it is printed unless the next step has it anyway.
            if chart.is_some() && lesson.charts.get(index + 1) != Some(chart) {
                content.steps.push(Step {
                    number,
                    picture,
                    is_asked: true,
                    is_answer: true,
                    heading: text_html(&step.heading),
                    text: html! {},
                });
            }
            continue;
        }
        // A question needs no picture of its own if the last one shows the same moment in the same view.
        let shown = (
            place,
            chart,
            drawing.picture(picture).map(|drawn| drawn.view),
        );
        let is_repeated = before.replace(shown) == Some(shown) && step.question.is_some();
        let text = paragraphs(&step.part.text);
        if let Some(question) = &step.question {
            if content.questions.is_empty() {
                content.opens = (number, picture);
            }
            content.questions.push(SheetQuestion {
                number,
                context: if is_repeated {
                    text.clone()
                } else {
                    html! {}
                },
                text: phrase(&question.text),
                answers: question.answers.iter().map(phrase).collect(),
                right: question.right,
                explanation: question.reveal.text.iter().map(phrase).reduce(Phrase::then),
            });
        }
        if !is_repeated {
            content.steps.push(Step {
                number,
                picture,
                is_asked: asked.contains(&place),
                is_answer: false,
                heading: text_html(&step.heading),
                text,
            });
        }
    }
    content
}

/// The content of a handout about the user's own run.
fn own_run(video: &Video, drawing: &Drawing, view: &View) -> Content {
    let system = view.setup.system;
    let step = |(number, (picture, name))| Step {
        number,
        picture,
        is_asked: false,
        is_answer: false,
        heading: phrase_html(&words::video::step(name)),
        text: html! { <p>{ for drawing.picture(picture).map(|drawn| phrase_html(&drawn.text)) }</p> },
    };
    let steps: Vec<Step> = (1..).zip(video.steps()).map(step).collect();
    let keeps_rules = view.modifications().is_empty();
    let is_write = video.subject == VideoSubject::Write;
    let is_known = is_write && keeps_rules && system != SystemKind::Maelstrom;
    let intro = phrase!(
        handout::WriteIntro,
        system = system.name(),
        nodes = view.cluster_size()
    );
    Content {
        intro: html! { if is_write { <p>{ intro.text() }</p> } },
        opens: (1, steps[0].picture),
        steps,
        questions: Vec::new(),
        remember: is_known.then(|| handout::remember(system)),
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct SheetProps {
    pub(super) copies: PtrEq<RunCopies>,
    pub(super) video: PtrEq<Video>,
    pub(super) drawing: PtrEq<Drawing>,
    /// The number of the handout's pictures that have been drawn so far.
    pub(super) drawn: usize,
    /// Where students find the app, if that is known.
    pub(super) page: Option<String>,
}

/// The sheet of a handout. A lesson's sheet depends only on its copies of the run, so several lessons can be printed one after the other.
#[component]
pub(super) fn Sheet(props: &SheetProps) -> Html {
    let SheetProps {
        copies,
        video,
        drawing,
        page,
        ..
    } = props;
    let view = use_store().view();
    let content = match copies.lesson() {
        Some(shown) if video.subject == VideoSubject::Lesson => lesson(video, drawing, &shown),
        _ => own_run(video, drawing, &view),
    };
    let (opened, picture) = content.opens;
    let fragment = use_memo(video.clone(), |_| copies.fragment(&video.shots[picture]));
    let link = page.as_ref().zip(fragment.as_ref().as_ref());
    let address = link.map(|(page, fragment)| format!("{page}#{fragment}"));
    let step = |step: Step| {
        let drawn = drawing.picture(step.picture);
        let rule = if step.is_asked {
            None
        } else {
            drawn.as_ref().and_then(|drawn| drawn.rule.clone())
        };
        html! {
            <li data-testid="handout-step">
                <Image picture={drawn.map(PtrEq)} />
                if let Some(rule) = rule { <p class="decided" data-testid="handout-rule">{ rule.html() }</p> }
                <h4><b class="number">{ step.number }</b><span>{ step.heading }</span></h4>
                { step.text }
            </li>
        }
    };
    let told = content
        .steps
        .into_iter()
        .map(|each| ((each.number, each.is_answer), step(each)));
    let asked = content
        .questions
        .iter()
        .map(|each| ((each.number, false), question(each)));
    let mut cells: Vec<_> = told.chain(asked).collect();
    cells.sort_by_key(|(place, _)| *place);
    // The other views have their legends in the picture.
    let legend = drawing
        .pictures
        .borrow()
        .iter()
        .find_map(|(_, drawn)| (drawn.view == Some(ViewKind::Cluster)).then_some(drawn.system));
    let key =
        |class: &'static str, name: &'static str| html! { <span><i {class} />{ name }</span> };
    html! {
        <article class="handout">
            <header><h3>{ phrase_html(&title(copies, video)) }</h3>{ content.intro }</header>
            <ol class="pictures">{ for cells.into_iter().map(|(_, cell)| cell) }</ol>
            if let Some(system) = legend {
                <p class="legend">
                    <span>{ handout::legend() }</span>
                    { key("committed", if system == SystemKind::Redis { handout::executed() } else { handout::committed() }) }
                    { key("uncommitted", handout::uncommitted()) }

                </p>
            }
            <footer>
                if let Some(remember) = &content.remember { <p class="to-remember">{ phrase_html(remember) }</p> }
                { for address.map(|address| way_to_page(address, opened)) }
                <p class="solutions">{ for content.questions.iter().map(solution) }</p>
            </footer>
        </article>
    }
}

fn question(question: &SheetQuestion) -> Html {
    let answer = |answer: &Phrase| html! { <li>{ phrase_html(answer) }</li> };
    html! {
        <li class="asks" data-testid="handout-question">
            { question.context.clone() }
            <h4>
                <b class="number">{ question.number }</b>
                <span>{ phrase_html(&question.text) }</span>
            </h4>
            <ul>{ for question.answers.iter().map(answer) }</ul>
        </li>
    }
}

fn solution(question: &SheetQuestion) -> Html {
    let why = question
        .explanation
        .iter()
        .map(|text| html! { <>{ " – " }{ phrase_html(text) }</> });
    html! { <span><b>{ question.number }</b>{ " " }{ phrase_html(&question.answers[question.right]) }{ for why }</span> }
}

fn way_to_page(address: String, step: usize) -> Html {
    if !fits_qr_code(&address) {
        return html! { <p class="too-long">{ handout::too_long() }</p> };
    }
    let typed = address.split_once("://").map_or("", |(_, rest)| rest);
    let short = (typed.chars().count() <= MAX_TYPED_CHARS).then(|| typed.to_owned());
    html! {
        <div class="way-to-page" data-testid="handout-link" data-address={address.clone()} data-long={short.is_none().to_string()}>
            <QrCode text={address} label={handout::qr_code()} />
            <p>{ phrase_html(&handout::play(step)) }<code>{ short }</code></p>
        </div>
    }
}
