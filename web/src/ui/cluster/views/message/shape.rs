//! The arrow that bears a message's label. A request is filled, and a reply is hollow.

use yew::prelude::*;

use crate::model::MessageFlag;
use crate::ui::cluster::views::text_width::bold_em;
use crate::ui::shared::widgets::px;

use super::label::Look;

/// The font size at which a heartbeat and the sign of a flag have a scale of 1.
pub(crate) const UNSCALED_FONT_PX: f64 = 12.5;

pub(crate) const HEIGHT_EM: f64 = 1.22;

/// The space around the text, the length of the tip, and the width of a flag's sign.
pub(crate) const PADDING_EM: f64 = 0.5;
const TIP_EM: f64 = 0.6;
const FLAG_EM: f64 = 1.05;

/// The outline and the contents of an arrow around the origin.
#[derive(Clone, PartialEq)]
pub(crate) struct Shape {
    pub(crate) look: Look,
    pub(crate) is_reply: bool,
    pub(crate) heads_right: bool,
    pub(crate) text: String,
    pub(crate) flag: Option<MessageFlag>,
    pub(crate) width: f64,
    pub(crate) height: f64,
    pub(crate) font: f64,
}

impl Shape {
    /// An arrow to the right that is just large enough for its text.
    pub(crate) fn around(text: String, look: Look, is_reply: bool, font: f64) -> Self {
        Self {
            look,
            is_reply,
            heads_right: true,
            width: width_em(&text, None) * font,
            text,
            flag: None,
            height: HEIGHT_EM * font,
            font,
        }
    }

    pub(crate) fn classes(&self) -> Classes {
        classes!(
            "on-wire",
            self.look.class(),
            self.is_reply.then_some("reply")
        )
    }

    pub(crate) fn draw(&self) -> Html {
        let ahead = if self.heads_right { 1.0 } else { -1.0 };
        let tip = ahead * self.width / 2.0;
        let shoulder = tip - ahead * TIP_EM * self.font;
        let half = self.height / 2.0;
        let d = format!(
            "M{tip:.1} 0L{shoulder:.1} {half:.1}H{:.1}V{:.1}H{shoulder:.1}z",
            -tip, -half
        );
        // The sign of a flag is at the tail, and the text stands between it and the tip.
        let flag_width = self.flag.map_or(0.0, |_| FLAG_EM * self.font);
        let text_x = ahead * (flag_width - 0.7 * TIP_EM * self.font) / 2.0;
        let flag_x = ahead * 0.62 * flag_width - tip;
        html! {
            <>
                <path class="arrow-body" {d} />
                if let Some(flag) = self.flag {
                    <g class="flag" transform={format!("translate({flag_x:.1} 0) scale({:.2})", self.font / UNSCALED_FONT_PX)}>
                        { flag_sign(flag) }
                    </g>
                }
                if !self.text.is_empty() { <text x={px(text_x)} dy="0.36em" font-size={px(self.font)}>{ &self.text }</text> }
            </>
        }
    }
}

/// The width of an arrow with this text.
pub(crate) fn width_em(text: &str, flag: Option<MessageFlag>) -> f64 {
    bold_em(text) + PADDING_EM + TIP_EM + flag.map_or(0.0, |_| FLAG_EM)
}

/// The shape of a message without a label, which points to the right.
pub(crate) fn arrowhead(scale: f64) -> Html {
    let size = 4.0 * scale;
    html! { <path class="arrow-body" d={format!("M{size:.1} 0L{0:.1} {size:.1}V{0:.1}z", -size)} /> }
}

/// The round sign of a flag, which has a radius of 6 around the origin.
fn flag_sign(flag: MessageFlag) -> Html {
    let d = match flag {
        MessageFlag::Held => "M-1.8-2.4v5M1.8-2.4v5",
        MessageFlag::Doomed => "M-2.4-2.4l4.8 4.8M2.4-2.4l-4.8 4.8",
        MessageFlag::Delayed => "M0-3v3.4l2.4 1.6",
        MessageFlag::Copy => "M0-3v6M-3 0h6",
    };
    html! { <><circle class="flag-body" r="6" /><path class="flag-line" {d} /></> }
}
