//! A practice question in words, also for those who cannot see its picture.

use glassraft_base::NodeId;
use glassraft_practice::{Field, Question, Record};

use crate::texts::{self, Phrase, Piece, phrase, told};

/// The most nodes in a question, which may name some that it does not show.
const MAX_NODES: u8 = 5;

/// What the question asks, with the names of nodes marked.
pub fn prompt(question: &Question) -> Phrase {
    let text = told(question.prompt());
    let mut pieces = Vec::new();
    let mut rest = text.as_str();
    let first_name = |part: &str| {
        let nodes = NodeId::first(MAX_NODES);
        let found = nodes.filter_map(|node| Some((part.find(&node.to_string())?, node)));
        found.min()
    };
    while let Some((at, node)) = first_name(rest) {
        pieces.extend([Piece::from(&rest[..at]), Piece::Node(node)]);
        rest = &rest[at + node.to_string().len()..];
    }
    Phrase(pieces).and(rest)
}

/// Everything that the picture of a question shows.
pub fn spoken(question: &Question) -> String {
    let pair = |field: &Field| format!("{} {}", field.name(), told(field.value()));
    let rows = question.rows().iter().flat_map(|row| {
        let role = row
            .is_leader()
            .then(|| texts::log_table::leads().to_owned());
        let log = [spoken_log(row.node(), &row.log()[row.compacted()..])];
        log.into_iter()
            .chain(role)
            .chain(row.facts().iter().map(pair))
    });
    let message = question.message().into_iter().flat_map(|message| {
        let title = [told(&message.title())];
        title.into_iter().chain(message.fields().iter().map(pair))
    });
    texts::series(rows.chain(message)).text()
}

pub fn spoken_log(node: NodeId, log: &[u64]) -> String {
    let terms = log.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
    phrase!(texts::practice::Log, node, count = log.len(), terms).text()
}

/// How many questions the student has answered correctly; `None` before the first answer.
pub fn score(record: &Record) -> Option<String> {
    let right = record.right();
    let answers = record.answered();
    (answers > 0).then(|| phrase!(texts::quiz::Result, right, answers).text())
}
