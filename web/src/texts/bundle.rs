//! The Fluent files, parsed when the page first needs them.

use std::cell::RefCell;
use std::collections::HashMap;

use fluent_bundle::types::FluentNumber;
use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};

use super::argument::Argument;
use super::markup;
use super::numbers::grouped;
use super::phrase::Phrase;

include!(concat!(env!("OUT_DIR"), "/files.rs"));

type Bundle = FluentBundle<FluentResource>;

thread_local! {
    static BUNDLES: RefCell<HashMap<File, Bundle>> = RefCell::default();
    /// The messages without arguments, which are never dropped: each page has each of them once.
    static FIXED: RefCell<HashMap<(File, &'static str), &'static str>> = RefCell::default();
}

/// A message without arguments.
pub(super) fn fixed(file: File, id: &'static str) -> &'static str {
    let known = FIXED.with_borrow(|fixed| fixed.get(&(file, id)).copied());
    known.unwrap_or_else(|| {
        let text: &'static str = phrase(file, id, []).text().leak();
        FIXED.with_borrow_mut(|fixed| fixed.insert((file, id), text));
        text
    })
}

/// A message with its arguments.
pub(super) fn phrase<const N: usize>(
    file: File,
    id: &'static str,
    arguments: [(&'static str, Argument); N],
) -> Phrase {
    let arguments: FluentArgs = arguments.into_iter().collect();
    BUNDLES.with_borrow_mut(|bundles| {
        let bundle = bundles.entry(file).or_insert_with(|| bundle(file));
        let message = bundle.get_message(id).and_then(|message| message.value());
        // `web/build.rs` has read this message in the file.
        let pattern = message.expect("the file has this message");
        markup::read(&bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()))
    })
}

fn bundle(file: File) -> Bundle {
    let language = "en".parse().expect("the language is valid");
    let mut bundle = Bundle::new(vec![language]);
    // Marks around arguments are needed only between languages of different directions.
    bundle.set_use_isolating(false);
    for source in source(file) {
        let resource = FluentResource::try_new((*source).to_owned());
        bundle.add_resource_overriding(resource.expect("the build has parsed the file"));
    }
    let words = |id| {
        let message = bundle.get_message(id).and_then(|message| message.value());
        let pattern = message.expect("the shared words are in every file");
        bundle
            .format_pattern(pattern, None, &mut Vec::new())
            .into_owned()
    };
    let (numbers, ordinals) = (words("numbers"), words("ordinals"));
    let mut add = |name, spelled: String, first: usize| {
        let added = bundle.add_function(name, move |given, options| {
            spell(&spelled, first, given, options)
        });
        added.expect("each function is added once");
    };
    add("SPELL", numbers, 0);
    add("ORDINAL", ordinals, 1);
    let with_groups = bundle.add_function("GROUPED", |given, _| match given.first() {
        Some(FluentValue::Number(number)) => FluentValue::from(grouped(whole(number))),
        _ => FluentValue::Error,
    });
    let added = with_groups.and_then(|()| {
        bundle.add_function("CAPITAL", |given, _| match given.first() {
            Some(FluentValue::String(marked)) => FluentValue::from(markup::capitalized(marked)),
            _ => FluentValue::Error,
        })
    });
    added.expect("each function is added once");
    bundle
}

/// `SPELL($count)` is “three”, and `SPELL($count, case: "upper")` “Three”. Numbers without a word stay numbers.
fn spell<'a>(
    words: &str,
    first: usize,
    given: &[FluentValue<'a>],
    options: &FluentArgs<'_>,
) -> FluentValue<'a> {
    let Some(FluentValue::Number(number)) = given.first() else {
        return FluentValue::Error;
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

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// The names of all variants in a file: `disk-full` in `[disk-full] The disk is full.`
    fn variants(file: File) -> BTreeSet<&'static str> {
        let lines = source(file).iter().flat_map(|source| source.lines());
        let names = lines.filter_map(|line| {
            let line = line.trim_start().trim_start_matches('*');
            Some(line.strip_prefix('[')?.split_once(']')?.0)
        });
        names.collect()
    }

    /// A number without a word would read “The 11 is on its way.”
    #[test]
    fn each_vote_of_a_cluster_has_an_ordinal() {
        for next in 1..=glassraft_core::base::MAX_NODES {
            let given = [("missing", 1_u8.into()), ("next", next.into())];
            let text = phrase(File::Elections, "under-way", given).text();
            assert!(!text.contains(char::is_numeric), "{text}");
        }
    }

    /// Fluent shows as much as it can of a message with a mistake, such as a reference to a message that does not exist.
    #[test]
    fn no_message_has_a_mistake() {
        let mut bundles = HashMap::new();
        let mut mistakes = BTreeSet::new();
        for (file, id, arguments) in MESSAGES {
            let (bundle, variants) = bundles
                .entry(*file)
                .or_insert_with(|| (bundle(*file), variants(*file)));
            let message = bundle.get_message(id).and_then(|message| message.value());
            let pattern = message.expect("the build has found it");
            let numbers = [0_u64, 1, 2].map(FluentValue::from);
            let names = variants.iter().copied().map(FluentValue::from);
            for value in names.chain(numbers) {
                let given = arguments.iter().map(|name| (*name, value.clone()));
                let mut errors = Vec::new();
                bundle.format_pattern(pattern, Some(&given.collect()), &mut errors);
                let found = errors
                    .iter()
                    .map(|error| format!("{file:?}, {id}: {error}"));
                mistakes.extend(found);
            }
        }
        assert!(mistakes.is_empty(), "{mistakes:#?}");
    }
}
