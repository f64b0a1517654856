//! At a stop, each node, entry and message that the caption names stands out in the picture.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use glassraft_explanation::story::Content;
use glassraft_lessons::lesson::ViewKind;
use regex::Regex;
use scraper::ElementRef;

use crate::session::{Store, View};
use crate::texts::{Phrase, Piece};
use crate::ui::cluster::views::brief_movements;

use super::marks::element::{attribute, has, inside, texts};

/// The ways in which a value stands out: as the entry that the caption is about, on a wire, below a head, at a client or as a catalog's
/// newest value.
const LOUD_VALUES: &str =
    ".chip.subject, .chip:has(.compared), .on-wire, .client-label, .client, .fronts, .value.new";

/// The words that name a message, each with what has to be drawn in Cluster, Logs and Sequence. `N` stands for the number of the node in
/// the words.
const MESSAGES: [(&str, [&str; 3]); 10] = [
    (
        r"n(\d+)'s acknowledgement arrives",
        [
            ".arrived.of-acknowledgement[data-route^='N-']",
            ".arrival[data-route^='nN ']",
            ".current.yes.arrives",
        ],
    ),
    (
        r"n(\d+)'s vote arrives",
        [
            ".arrived.of-vote[data-route^='N-']",
            ".arrival[data-route^='nN ']",
            ".current.vote.arrives",
        ],
    ),
    (
        r"n(\d+) sends copies",
        [
            ".on-wire.of-entries",
            ".piece .carried",
            ".current > .of-entries",
        ],
    ),
    (
        r"n(\d+) collects votes",
        [
            ".on-wire.of-vote.reply",
            ".on-wire.of-vote.reply",
            ".current > .of-vote.reply",
        ],
    ),
    (
        r"n(\d+) has discarded entries .* sends a snapshot",
        [".on-wire.of-entries", ".piece", ".current > .of-entries"],
    ),
    (r"n(\d+) .* installs a snapshot", ARRIVAL),
    (r"n(\d+) now follows", ARRIVAL),
    (
        r"n(\d+) .*redirects the client",
        [
            ".client-label.reply",
            "[data-testid=client]",
            ".label .of-request",
        ],
    ),
    (r"n(\d+) refuses", ARRIVAL),
    (r"n(\d+) deletes", ARRIVAL),
];

const ARRIVAL: [&str; 3] = [
    ".arrived[data-route$='-N']",
    "[data-route$=' nN']",
    ".current.arrives",
];

/// The words of a caption, each with the messages that must not stand out beside them.
const QUIET: [(&str, &str); 4] = [
    ("wins a majority", ".message.on-wire:not(.lost, .waiting)"),
    ("now leads", ".message.of-refusal"),
    (
        "sends copies",
        ".message.of-refusal, .message.of-acknowledgement",
    ),
    (" commits ", ".message.of-commit"),
];

/// The kind of thing that the caption names but that does not stand out, and which one it is.
pub(super) fn lacking(store: &Store, picture: ElementRef<'_>) -> Option<(&'static str, String)> {
    let view = &store.view();
    let caption = view.caption()?;
    let said = caption.text();
    let mut checks = vec![("node", lacking_node(view, &said, picture))];
    // The Roles view has neither entries nor messages.
    if view.picture != ViewKind::Roles {
        checks.push(("entry", lacking_entry(view, &caption, picture)));
        checks.push(("message", lacking_message(view, &said, picture)));
        checks.push(("quiet", lacking_quiet(&said, picture)));
    }
    if view.picture == ViewKind::Cluster {
        checks.push(("movement", lacking_movement(store, picture)));
        checks.push(("point", lacking_point(view, picture)));
    }
    checks
        .into_iter()
        .find_map(|(kind, lack)| Some((kind, lack?)))
}

fn lacking_node(view: &View, said: &str, picture: ElementRef<'_>) -> Option<String> {
    static NAME: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\bn(\d+)\b").expect("the pattern is valid"));
    // At a commit, the nodes that are still missing stay quiet.
    let mut involved = Vec::from_iter(said.split(". "));
    for sentence in &mut involved {
        *sentence = sentence
            .split(" without waiting for ")
            .next()
            .unwrap_or_default();
    }
    let about_involved = involved.join(". ");
    let numbers = NAME
        .captures_iter(&about_involved)
        .filter_map(|found| found[1].parse().ok());
    // A node that is about to be added has no card yet.
    let named =
        BTreeSet::from_iter(numbers.filter(|number: &usize| *number <= view.frame.nodes.len()));
    let cards = inside(
        picture,
        ".column.named, .named > .row, .named > [data-head]",
    )
    .into_iter();
    let number = |card: ElementRef<'_>| {
        ["data-column", "data-row", "data-head"]
            .iter()
            .find_map(|name| card.attr(name)?.parse().ok())
    };
    let marked = BTreeSet::from_iter(cards.filter_map(number));
    (named != marked).then(|| format!("the cards {named:?}, of which {marked:?} are marked"))
}

fn lacking_entry(view: &View, caption: &Phrase, picture: ElementRef<'_>) -> Option<String> {
    // The captions of the other systems also name writes that are long folded away.
    if view.setup.system.is_alternative() {
        return None;
    }
    let values = Vec::from_iter(caption.0.iter().filter_map(|piece| match piece {
        Piece::Strong(value) if !value.starts_with("term ") => Some(value),
        _ => None,
    }));
    let loud = texts(
        picture,
        match view.picture {
            ViewKind::Logs => ".chip, .value, .deletion, [data-testid=client]",
            ViewKind::Sequence => ".label",
            _ => LOUD_VALUES,
        },
    );
    let is_loud = |value: &&String| {
        loud.iter()
            .any(|text| text.contains(&value.replace(" = ", "←")))
    };
    // Of several entries, one stands out.
    let names_another =
        caption.text().contains("appends the no-op entry") && has(picture, ".no-op.subject");
    let is_shown = values.is_empty() || values.iter().any(is_loud) || names_another;
    (!is_shown).then(|| format!("{values:?} among {loud:?}"))
}

fn lacking_message(view: &View, said: &str, picture: ElementRef<'_>) -> Option<String> {
    static PATTERNS: LazyLock<[Regex; MESSAGES.len()]> = LazyLock::new(|| {
        MESSAGES.map(|(words, _)| Regex::new(words).expect("the pattern is valid"))
    });
    // An outcome tells of messages that are long gone.
    view.phase()?;
    let mut needed =
        PATTERNS
            .iter()
            .zip(MESSAGES)
            .filter_map(|(pattern, (_, [cluster, logs, sequence]))| {
                let selector = match view.picture {
                    ViewKind::Logs => logs,
                    ViewKind::Sequence => sequence,
                    _ => cluster,
                };
                Some(selector.replace('N', &pattern.captures(said)?[1]))
            });
    let selector = needed.find(|selector| !has(picture, selector))?;
    Some(format!("{selector} among {:?}", texts(picture, ".on-wire")))
}

fn lacking_quiet(said: &str, picture: ElementRef<'_>) -> Option<String> {
    let (_, selector) = QUIET
        .into_iter()
        .find(|(words, selector)| said.contains(words) && has(picture, selector))?;
    Some(format!("quiet, because of {:?}", texts(picture, selector)))
}

/// A crash and a deletion have their brief movements, and a video knows of every such movement in the picture.
fn lacking_movement(store: &Store, picture: ElementRef<'_>) -> Option<String> {
    let view = store.view();
    let said = view.caption()?.text();
    let known = Vec::from_iter(
        brief_movements(&view, &store.clock())
            .iter()
            .map(|event| event.0.to_string()),
    );
    let mut moving = inside(picture, "[data-movement]")
        .into_iter()
        .map(|it| attribute(it, "data-movement"));
    if let Some(unknown) = moving.find(|event| !known.iter().any(|own| own == event)) {
        return Some(format!("the movement of event {unknown} in videos"));
    }
    view.phase()?;
    let needed = [(" has crashed", ".draining"), (" deletes ", ".pushed-out")];
    let (_, selector) = needed
        .into_iter()
        .find(|(words, selector)| said.contains(words) && !has(picture, selector))?;
    Some(selector.to_owned())
}

/// What makes the point of a phase, beyond the things that its caption names.
fn lacking_point(view: &View, picture: ElementRef<'_>) -> Option<String> {
    let (selector, count) = match &view.phase()?.content {
        Content::Acknowledgements { .. } => (".on-wire.of-acknowledgement", 1),
        Content::Conflict(_) => (".compared", 2),
        Content::Snapshot { .. } => (".named .chip.subject", 1),
        Content::TwoLeaders { .. } => ("[data-role=leader]", 2),
        Content::Split(_) => ("[data-role=candidate]", 2),
        _ => return None,
    };
    (inside(picture, selector).len() < count).then(|| format!("{count} of {selector}"))
}
