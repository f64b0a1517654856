//! What phones show: the stage as a picture, and the texts. Phones need no simulation for that.

use glassraft_core::scene::{SpanStyle, Text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use crate::browser;
use crate::model::{ClassOrder, PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, Pieces};
use crate::session::{SceneView, Store, use_store, use_view};
use crate::texts::{self, Phrase, Piece};
use crate::ui::headline::headline;
use crate::ui::stage::Stage;

/// How long the stage has to stand still before phones get it, in ms.
const SETTLED_MS: u32 = 120;

/// The drawing, and the buttons in it.
const DRAWING: &str = ".for-phones .picture > svg";
const CONTROLS: &str = ".dots";

/// Sends what phones show whenever the run stands still.
#[component]
pub(crate) fn ForPhones() -> Html {
    let store = use_store();
    let shown = use_view(|view| {
        let scene = view.throttled.scene.clone();
        let moment = (view.runs, view.throttled.frame.events, view.playing);
        (scene, moment, view.theme, headline(view))
    });
    use_effect_with(shown, move |(.., (_, _, is_playing), _, _)| {
        let send = move || {
            let picture = browser::svg_file(DRAWING, CONTROLS, "", "").unwrap_or_default();
            if let Some(screen) = screen(&store, picture) {
                store.order(&ClassOrder::Show(Box::new(screen)));
            }
        };
        let timer = (!is_playing).then(|| Timeout::new(SETTLED_MS, send));
        move || drop(timer)
    });
    html! { <div class="for-phones" aria-hidden="true" inert=true><Stage /></div> }
}

/// `None` without a scene.
fn screen(store: &Store, picture: String) -> Option<PhoneScreen> {
    let view = store.view();
    let scene = view.throttled.scene.as_ref()?;
    let pause = scene.pauses[scene.current];
    let step = &scene.played.steps[pause.step];
    let has_come = scene.arrived && !scene.left;
    let question = step.question.as_ref().filter(|_| has_come);
    let result = question
        .filter(|_| pause.answered)
        .map(|question| PhoneResult {
            right: vec![question.right],
            reason: question.reveal.text.first().map(pieces).unwrap_or_default(),
            run: store.run_so_far(),
        });
    Some(PhoneScreen {
        scene: scene.played.title.clone(),
        texts: PhoneTexts {
            title: scene.played.title.clone(),
            step: texts::scenes::step(pause.step + 1, scene.played.steps.len()).text(),
            dark: view.is_dark(),
            sentence: headline(&view)
                .as_ref()
                .map(pieces_of_phrase)
                .unwrap_or_default(),
            question: question
                .map(|question| pieces(&question.text))
                .unwrap_or_default(),
            answers: question.map_or_else(Vec::new, |question| {
                question.answers.iter().map(pieces).collect()
            }),
        },
        picture,
        question: question.and_then(|question| phone_question(scene, question.answers.len())),
        result,
    })
}

fn phone_question(scene: &SceneView, answers: usize) -> Option<PhoneQuestion> {
    let name = scene.question_name()?;
    Some(PhoneQuestion { name, answers })
}

pub(super) fn pieces(text: &Text) -> Pieces {
    let spans = text.0.iter().map(|span| {
        let kind = match span.style {
            SpanStyle::Plain => "",
            SpanStyle::Strong => "strong",
            SpanStyle::Code => "code",
        };
        (span.text.clone(), kind)
    });
    spans.collect()
}

fn pieces_of_phrase(phrase: &Phrase) -> Pieces {
    let pieces = phrase.0.iter().map(|piece| match piece {
        Piece::Text(text) => (text.clone(), ""),
        Piece::Node(node) => (node.to_string(), "node"),
        Piece::Code(text) => (text.clone(), "code"),
        Piece::Strong(text) => (text.clone(), "strong"),
        Piece::Scene(term, _) => ((*term).to_owned(), ""),
    });
    pieces.collect()
}
