//! Changing the language of the app.

use std::rc::Rc;

use glassraft_languages::Language;

use crate::browser;
use crate::model::Notice;
use crate::texts;

use super::Store;

/// Loads the texts of a language, unless the app has them. `None` if that fails.
pub async fn load_language(tag: &str) -> Option<&'static str> {
    match texts::loaded_language(tag) {
        Some(loaded) => Some(loaded),
        None => {
            let file = browser::language_file(tag).await?;
            let short: Language = serde_json::from_str(&file).ok()?;
            Some(texts::add_language(
                short.without_places(crate::model::built_in_source),
            ))
        }
    }
}

/// Makes all further texts in the language that the user wants. Returns whether its texts could be loaded.
pub async fn take_wanted_language() -> bool {
    let loaded = load_language(&browser::wanted_language()).await;
    // The user may have chosen another one meanwhile.
    if let Some(tag) = loaded.filter(|tag| *tag == browser::wanted_language()) {
        texts::set_language(tag);
        browser::set_language(tag, texts::header::page_title());
    }
    loaded.is_some()
}

impl Store {
    /// Shows the app in the language that the user wants, once its texts are there.
    pub async fn show_wanted_language(self) {
        if browser::wanted_language() == texts::language() {
            return;
        }
        let is_loaded = take_wanted_language().await;
        let mut view = (*self.view()).clone();
        view.language = texts::language();
        if !is_loaded {
            view.notice = Some(Rc::new(Notice::LanguageMissing));
        }
        self.conclude(view, true);
    }
}
