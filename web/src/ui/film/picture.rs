//! A picture of a film or of a handout, as an SVG file with the style rules of the stage in it.

use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::browser::{self, Size};
use crate::model::Notice;
use crate::session::{Shot, Store, Studio};
use crate::texts;
use crate::texts::Phrase;
use crate::ui::headline::headline;
use crate::ui::stage::{BarePicture, StageKind};
use crate::ui::widgets::px;
use crate::words;

use super::lines::{LEADING, Span, fit};

const STYLES: &str = concat!(
    include_str!("../../../style/base.css"),
    include_str!("../../../style/stage.css"),
    include_str!("../../../style/figures.css"),
    include_str!("../../../style/logs.css"),
    include_str!("../../../style/sequence.css"),
    include_str!("../../../style/in-files.css"),
);

/// A film is laid out as a projector of this size. The text has the top of it, within a margin.
const SCREEN: (u16, u16) = (1_280, 720);
const TEXT_HEIGHT: f64 = 150.0;
const MARGIN: (f64, f64) = (36.0, 12.0);

/// On paper, the stage is laid out as on a phone.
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
pub(super) struct Picture {
    xml: String,
    look: Look,
    pub(super) text: Phrase,
}

/// The size of a film of this width.
pub(super) fn film_size(width: u16) -> (u16, u16) {
    (width, width / 16 * 9)
}

impl Picture {
    pub(super) async fn draw(studio: &Studio, shot: &Shot, look: Look) -> Result<Self, JsValue> {
        let store = studio.show(shot).map_err(|error| {
            let notice = words::notice(&Notice::CommandFailed(error));
            JsValue::from(notice.text())
        })?;
        let sentence = shot.text.clone().or_else(|| headline(&store.view()));
        let text = sentence.unwrap_or_default();
        let content = match look {
            Look::Paper => paper(),
            Look::Light | Look::Dark => screen(&text),
        };
        let drawing = html! { <svg><ContextProvider<Store> context={store}>{ content }</ContextProvider<Store>></svg> };
        let xml = browser::xml(drawing).await?;
        Ok(Self { xml, look, text })
    }

    /// The text of an SVG file of this size.
    pub(super) fn file(&self, (width, height): (u16, u16)) -> String {
        let (theme, class, (right, bottom)) = match self.look {
            Look::Light => ("light", "film", SCREEN),
            Look::Dark => ("dark", "film", SCREEN),
            Look::Paper => ("light", "paper", PAPER),
        };
        format!(
            "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' viewBox='0 0 {right} {bottom}' \
             class='{class}' data-theme='{theme}' xml:lang='{}'><style><![CDATA[{STYLES}]]></style>{}</svg>",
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
        browser::svg_address(&self.file(size))
    }
}

fn paper() -> Html {
    let size = Size {
        width: PAPER.0.into(),
        height: PAPER.1.into(),
    };
    html! { <g class="picture"><BarePicture kind={StageKind::Page} {size} names_only=true /></g> }
}

fn screen(text: &Phrase) -> Html {
    let (width, height) = (f64::from(SCREEN.0), f64::from(SCREEN.1));
    let (font, lines) = fit(text, width - 2.0 * MARGIN.0, TEXT_HEIGHT - MARGIN.1);
    let line = |(place, spans): (usize, Vec<Span>)| {
        let y = MARGIN.1 + font * (1.0 + place as f64 * LEADING);
        let span = |(part, class): Span| html! { <tspan {class}>{ part }</tspan> };
        html! { <text x={px(MARGIN.0)} y={px(y)}>{ for spans.into_iter().map(span) }</text> }
    };
    let size = Size {
        width,
        height: height - TEXT_HEIGHT - MARGIN.1,
    };
    html! {
        <>
            <rect class="ground" width="100%" height="100%" />
            <g class="told" font-size={px(font)}>{ for lines.into_iter().enumerate().map(line) }</g>
            <g class="picture" transform={format!("translate(0 {TEXT_HEIGHT})")}>
                <BarePicture kind={StageKind::Projected} {size} />
            </g>
        </>
    }
}
