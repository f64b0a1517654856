//! The app contains the English lessons and tasks, so the file of a language need not repeat their texts, and says
//! instead where each one stands: `@120+45` means 45 bytes from byte 120 on, once all blanks are single spaces.

use std::collections::BTreeMap;

use crate::Language;

impl Language {
    /// Replaces English texts by their places. `source` returns the English document with a given path, if any.
    #[must_use]
    pub fn with_places(self, source: impl Fn(&str) -> Option<String>) -> Self {
        self.with_keys(source, |text, file| {
            Some(format!("@{}+{}", file.find(text)?, text.len()))
        })
    }

    /// Undoes [`Self::with_places`].
    #[must_use]
    pub fn without_places(self, source: impl Fn(&str) -> Option<String>) -> Self {
        self.with_keys(source, |place, file| {
            let (start, length) = place.strip_prefix('@')?.split_once('+')?;
            let rest = file.get(start.parse().ok()?..)?;
            rest.get(..length.parse().ok()?).map(str::to_owned)
        })
    }

    /// Replaces the keys of the translations. A key for which `replace` returns nothing stays as it is.
    fn with_keys(
        mut self,
        source: impl Fn(&str) -> Option<String>,
        replace: impl Fn(&str, &str) -> Option<String>,
    ) -> Self {
        for (path, texts) in &mut self.po_files {
            let Some(file) = source(path) else { continue };
            let line = Vec::from_iter(file.split_whitespace()).join(" ");
            let pairs = std::mem::take(texts).into_iter();
            *texts = BTreeMap::from_iter(
                pairs.map(|(key, own)| (replace(&key, &line).unwrap_or(key), own)),
            );
        }
        self
    }
}
