//! A picture of a video or of a handout, as an SVG file with the style rules of the view in it.

use glassraft_lessons::lesson;
use glassraft_world::{EventId, SystemKind};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::browser::{self, Size};
use crate::model::Notice;
use crate::session::{RunCopies, Shot, Store, View};
use crate::texts;
use crate::texts::Phrase;
use crate::ui::cluster::rules::{DecidingRule, has_rule_line};
use crate::ui::cluster::views::{DisplayKind, brief_movements, picture_or_chart, text_em};
use crate::ui::shared::dates;
use crate::ui::shared::widgets::px;

use super::lines::{LEADING, Span, fit};

const STYLES: &str = concat!(
    include_str!("../../../../style/scales.css"),
    include_str!("../../../../style/base.css"),
    include_str!("../../../../style/controls.css"),
    include_str!("../../../../style/views.css"),
    include_str!("../../../../style/caption.css"),
    include_str!("../../../../style/figures.css"),
    include_str!("../../../../style/cards.css"),
    include_str!("../../../../style/network.css"),
    include_str!("../../../../style/catalog.css"),
    include_str!("../../../../style/logs.css"),
    include_str!("../../../../style/sequence.css"),
    include_str!("../../../../style/roles.css"),
    include_str!("../../../../style/chart.css"),
    include_str!("../../../../style/in-files.css"),
);

/// A video is laid out as a projector of this size. The text has the top of it, within a margin.
const SCREEN: (u16, u16) = (1_280, 720);
const TEXT_HEIGHT: f64 = 150.0;
const MARGIN: (f64, f64) = (36.0, 12.0);

/// The line with the deciding rule, below the view.
const RULE_HEIGHT: f64 = 48.0;

/// On paper, the view is laid out as on a phone.
const PAPER: (u16, u16) = (470, 236);

/// How a picture looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Look {
    Light,
    Dark,
    /// Black and white, without the sentence.
    Paper,
}

/// A picture without its style rules, and the text that belongs to it.
#[derive(Debug, PartialEq)]
pub(super) struct ViewKind {
    xml: String,
    look: Look,
    pub(super) text: Phrase,
    pub(super) rule: Option<DecidingRule>,
    /// The view that the picture shows; `None` for a chart.
    pub(super) view: Option<lesson::ViewKind>,
    pub(super) system: SystemKind,
    /// The events whose brief movements the picture has.
    pub(super) movements: Vec<EventId>,
}

pub(super) fn video_size(width: u16) -> (u16, u16) {
    (width, width / 16 * 9)
}

impl ViewKind {
    pub(super) async fn draw(copies: &RunCopies, shot: &Shot, look: Look) -> Result<Self, JsValue> {
        let store = copies.show(shot, look != Look::Paper).map_err(|error| {
            let notice = dates::notice(&Notice::CommandFailed(error));
            JsValue::from(notice.text())
        })?;
        let view = store.view();
        let sentence = shot.text.clone().or_else(|| view.caption());
        let rule = if leads_to_question(&view) {
            None
        } else {
            DecidingRule::of(&view)
        };
        let text = sentence.unwrap_or_default();
        let content = match look {
            Look::Paper => paper(&view),
            Look::Light | Look::Dark => screen(&view, &text, rule.as_ref()),
        };
        let movements = brief_movements(&view, &store.clock());
        let drawing = html! { <svg><ContextProvider<Store> context={store}>{ content }</ContextProvider<Store>></svg> };
        let xml = browser::xml(drawing).await?;
        Ok(Self {
            xml,
            look,
            text,
            rule,
            view: view.lesson_chart().is_none().then_some(view.picture),
            system: view.setup.system,
            movements,
        })
    }

    /// The text of an SVG file of this size, with further style `rules`.
    pub(super) fn file(&self, (width, height): (u16, u16), rules: &str) -> String {
        let (theme, class, (right, bottom)) = match self.look {
            Look::Light => ("light", "video", SCREEN),
            Look::Dark => ("dark", "video", SCREEN),
            Look::Paper => ("light", "paper", PAPER),
        };
        format!(
            "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' viewBox='0 0 {right} {bottom}' \
             class='{class}' data-theme='{theme}' xml:lang='{}'><style><![CDATA[{STYLES}{rules}]]></style>{}</svg>",
            texts::language(),
            self.xml
        )
    }

    /// The address for an image of the page.
    pub(super) fn address(&self) -> String {
        let size = if self.look == Look::Paper {
            PAPER
        } else {
            SCREEN
        };
        browser::svg_address(&self.file(size, ""))
    }
}

/// Whether the picture shows a question of the lesson, or the way to one.
fn leads_to_question(view: &View) -> bool {
    view.throttled.lesson.as_ref().is_some_and(|lesson| {
        let pause = lesson.pauses[lesson.current];
        !pause.answered && lesson.played.steps[pause.step].question.is_some()
    })
}

fn paper(view: &View) -> Html {
    let size = Size {
        width: PAPER.0.into(),
        height: PAPER.1.into(),
    };
    html! { <g class="picture">{ picture_or_chart(view, DisplayKind::Page, size) }</g> }
}

/// Draws a picture of a video. The line for a rule keeps its room while it is empty, so that the picture does not jump.
fn screen(view: &View, text: &Phrase, rule: Option<&DecidingRule>) -> Html {
    let has_line = has_rule_line(view);
    let width = f64::from(SCREEN.0);
    let height = f64::from(SCREEN.1);
    let (font, lines) = fit(text, width - 2.0 * MARGIN.0, TEXT_HEIGHT - MARGIN.1);
    let line = |(place, spans): (usize, Vec<Span>)| {
        let y = MARGIN.1 + font * (1.0 + place as f64 * LEADING);
        let span = |(part, class): Span| html! { <tspan {class}>{ part }</tspan> };
        html! { <text x={px(MARGIN.0)} y={px(y)}>{ for spans.into_iter().map(span) }</text> }
    };
    let size = Size {
        width,
        height: height - TEXT_HEIGHT - MARGIN.1 - if has_line { RULE_HEIGHT } else { 0.0 },
    };
    html! {
        <>
            <rect class="ground" width="100%" height="100%" />
            <g class="told" font-size={px(font)}>{ for lines.into_iter().enumerate().map(line) }</g>
            <g class="picture" transform={format!("translate(0 {TEXT_HEIGHT})")}>
                { picture_or_chart(view, DisplayKind::Projected, size) }
            </g>
            { for rule.map(|rule| rule_line(rule, TEXT_HEIGHT + size.height)) }
        </>
    }
}

fn rule_line(rule: &DecidingRule, top: f64) -> Html {
    let width = f64::from(SCREEN.0) - 2.0 * MARGIN.0;
    // The values have letters of one width, 0.62 em at most. Three more em are the margins and the gap.
    let em = text_em(rule.text()) + 0.62 * texts::width(&rule.values) as f64 + 3.0;
    let font = (width / em).min(RULE_HEIGHT * 0.56);
    html! {
        <g class={classes!("decided", rule.is_broken.then_some("is-broken"))} transform={format!("translate({} {top})", MARGIN.0)}>
            <rect width={px(width)} height={px(RULE_HEIGHT)} rx="9" />
            <text x="16" y={px(RULE_HEIGHT / 2.0 + font * 0.35)} font-size={px(font)}>
                <tspan class="rule">{ rule.text() }</tspan><tspan class="values" dx="0.9em">{ rule.values.clone() }</tspan>
            </text>
        </g>
    }
}
