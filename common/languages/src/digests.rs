//! The app contains the English templates of the core, so the file of a language names each only by a short hash.

use std::hash::Hasher as _;

use fnv::FnvHasher;

use crate::Language;

/// The key of a template's translation in a downloaded language. A test checks that no two templates share one.
#[must_use]
pub fn digest(template: &str) -> String {
    let mut hasher = FnvHasher::default();
    hasher.write(template.as_bytes());
    format!("{:x}", hasher.finish() & u64::from(u32::MAX))
}

impl Language {
    /// Replaces the English templates of the core by their digests.
    #[must_use]
    pub fn with_digests(mut self) -> Self {
        if let Some(texts) = self.po_files.get_mut("core") {
            *texts = texts
                .iter()
                .map(|(template, own)| (digest(template), own.clone()))
                .collect();
        }
        self
    }
}
