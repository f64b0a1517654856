//! What phones show, by language.

use glassraft_class_protocol::{PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts};

/// A screen in the language of the projector, with its translations. The default is the blank screen before the first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Screen {
    /// Tells lessons apart. Another lesson begins without votes.
    pub(super) lesson: String,
    pub(super) question: Option<PhoneQuestion>,
    pub(super) own: Content,
    translations: Vec<Content>,
}

/// What differs between languages.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Content {
    /// The tag of the language, or `None` for the projector's language.
    pub(super) language: Option<String>,
    /// The texts, or `None` on the blank screen.
    pub(super) texts: Option<PhoneTexts>,
    /// The view as an SVG file; empty for none.
    pub(super) picture: String,
    pub(super) result: Option<PhoneResult>,
}

impl From<PhoneScreen> for Screen {
    fn from(sent: PhoneScreen) -> Self {
        let translations = sent.translations.into_iter().map(|translation| Content {
            language: Some(translation.language),
            texts: Some(translation.texts),
            picture: translation.picture,
            result: translation.result,
        });
        Self {
            lesson: sent.lesson,
            question: sent.question,
            own: Content {
                language: None,
                texts: Some(sent.texts),
                picture: sent.picture,
                result: sent.result,
            },
            translations: translations.collect(),
        }
    }
}

impl Screen {
    /// The content in all languages.
    pub(super) fn contents(&self) -> impl Iterator<Item = &Content> {
        [&self.own].into_iter().chain(&self.translations)
    }

    /// The content in a language, or else in that of the projector.
    pub(super) fn content(&self, language: Option<&str>) -> &Content {
        let mut all = self.contents();
        let found = all.find(|content| content.language.as_deref() == language);
        found.unwrap_or(&self.own)
    }

    pub(super) fn hide_result(&mut self) {
        for content in [&mut self.own].into_iter().chain(&mut self.translations) {
            content.result = None;
        }
    }
}
