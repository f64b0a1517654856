//! What phones show, as the app on the projector sends it.

use serde::{Deserialize, Serialize};

/// What phones show.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PhoneScreen<Tag = String> {
    /// Tells lessons apart, in any language.
    pub lesson: String,
    pub texts: PhoneTexts<Tag>,
    /// The view as an SVG file; empty for none.
    pub picture: String,
    pub question: Option<PhoneQuestion>,
    /// What the run has shown.
    pub result: Option<PhoneResult<Tag>>,
    /// The screen for the phones whose language differs from the projector's.
    #[serde(default = "Vec::new")]
    pub translations: Vec<PhoneTranslation<Tag>>,
}

/// What differs between the languages of a screen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PhoneTranslation<Tag = String> {
    pub language: Tag,
    pub texts: PhoneTexts<Tag>,
    pub picture: String,
    pub result: Option<PhoneResult<Tag>>,
}

/// A text in pieces, each with its kind: `strong`, `code`, `node`, a `heading` or `line` that stands on its own, or nothing.
pub type Pieces<Tag = String> = Vec<(String, Tag)>;

/// The texts of a screen. They do not say which answer is right.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PhoneTexts<Tag = String> {
    #[serde(default)]
    pub title: String,
    #[serde(default)]
    pub step: String,
    /// Whether light letters stand on a dark ground, as in the picture.
    #[serde(default)]
    pub dark: bool,
    #[serde(default = "Vec::new")]
    pub sentence: Pieces<Tag>,
    #[serde(default = "Vec::new")]
    pub question: Pieces<Tag>,
    #[serde(default = "Vec::new")]
    pub answers: Vec<Pieces<Tag>>,
}

/// The question on which phones vote.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PhoneQuestion {
    /// The name of the question in the lesson, which identifies it even after a reload of the projector's page.
    pub name: String,
    /// The number of answers.
    pub answers: usize,
}

/// Which answers are right, and why. The app sends it when the run has shown it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PhoneResult<Tag = String> {
    /// The indices of the right answers.
    pub right: Vec<usize>,
    #[serde(default = "Vec::new")]
    pub reason: Pieces<Tag>,
    /// The fragment of an address with the run so far, for students who step through it.
    pub run: Option<String>,
}
