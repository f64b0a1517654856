//! A Fluent file with the functions that its messages may call.

use fluent_bundle::types::FluentNumber;
use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};

use super::markup;

/// The English words that all files may use.
const SHARED: &str = include_str!("../../../texts/en/shared.ftl");

/// The messages of one file in one language.
pub(super) struct Bundle(FluentBundle<FluentResource>);

impl Bundle {
    /// Parses the messages of a file. `shared` has the language's own words for all files, and English ones stand in for those that it
    /// lacks.
    pub(super) fn new(tag: &str, shared: &str, source: &str) -> Self {
        let mut fluent = FluentBundle::new(vec![tag.parse().unwrap_or_default()]);
        // Marks around arguments are needed only between languages of different directions.
        fluent.set_use_isolating(false);
        for text in [SHARED, shared, source] {
            let resource = FluentResource::try_new(text.to_owned());
            fluent.add_resource_overriding(resource.expect("the build has parsed the file"));
        }
        let mut bundle = Self(fluent);
        bundle.add_functions();
        bundle
    }

    /// A message with its arguments.
    ///
    /// # Errors
    /// The file lacks the message, or the message has a mistake, such as an argument that does not exist.
    pub(super) fn format(&self, id: &str, arguments: &FluentArgs<'_>) -> Result<String, String> {
        let message = self.0.get_message(id).and_then(|message| message.value());
        let pattern = message.ok_or("it is missing")?;
        let mut errors = Vec::new();
        let text = self.0.format_pattern(pattern, Some(arguments), &mut errors);
        match errors.first() {
            None => Ok(text.into_owned()),
            Some(error) => Err(error.to_string()),
        }
    }

    fn add_functions(&mut self) {
        let shared = |id| self.format(id, &FluentArgs::new()).unwrap_or_default();
        let [numbers, ordinals, separator] = ["numbers", "ordinals", "digit-groups"].map(shared);
        let Self(fluent) = self;
        let added = [
            fluent.add_function("SPELL", move |given, options| {
                spell(&numbers, 0, given, options)
            }),
            fluent.add_function("ORDINAL", move |given, options| {
                spell(&ordinals, 1, given, options)
            }),
            fluent.add_function("GROUPED", move |given, _| match given.first() {
                Some(FluentValue::Number(number)) => in_groups(whole(number), &separator).into(),
                digits => digits.cloned().unwrap_or(FluentValue::Error),
            }),
            fluent.add_function("CAPITAL", |given, _| match given.first() {
                Some(FluentValue::String(marked)) => markup::capitalized(marked).into(),
                _ => FluentValue::Error,
            }),
        ];
        assert!(added.iter().all(Result::is_ok), "each name is new");
    }
}

/// A number with a separator between groups of three digits.
fn in_groups(number: u64, separator: &str) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.char_indices() {
        let left = digits.len() - place;
        if place > 0 && left.is_multiple_of(3) {
            text.push_str(separator);
        }
        text.push(digit);
    }
    text
}

/// `SPELL($count)` is “three”, and `SPELL($count, case: "upper")` “Three”. Numbers without a word stay numbers.
fn spell<'a>(
    words: &str,
    first: usize,
    given: &[FluentValue<'a>],
    options: &FluentArgs<'_>,
) -> FluentValue<'a> {
    let Some(FluentValue::Number(number)) = given.first() else {
        return given.first().cloned().unwrap_or(FluentValue::Error);
    };
    let place = usize::try_from(whole(number))
        .ok()
        .and_then(|place| place.checked_sub(first));
    let Some(word) = place.and_then(|place| words.split_whitespace().nth(place)) else {
        return FluentValue::Number(number.clone());
    };
    match options.get("case") {
        Some(_) => FluentValue::from(markup::capitalized(word)),
        None => FluentValue::from(word.to_owned()),
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the page gives only whole numbers from 0 on"
)]
fn whole(number: &FluentNumber) -> u64 {
    number.value as u64
}
