//! The Logs view: every cell, mark and number, the cards, and the sentences of the rows.

use std::ops::RangeInclusive;

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{PeerProgress, SystemKind};
use regex::Regex;
use scraper::ElementRef;

use crate::claims::named::is_configuration;
use crate::session::LessonView;

use super::element::{attribute, ensure, has, has_class, inside, is_part_of, node_in, text, texts};
use super::logs::names;
use super::rendered::Rendered;

/// A column as its heading shows it: the indexes, and the edges in pixels.
struct Column {
    indexes: RangeInclusive<u64>,
    edges: RangeInclusive<f64>,
}

fn number<T: std::str::FromStr + Default>(element: ElementRef<'_>, name: &str) -> T {
    attribute(element, name).parse().unwrap_or_default()
}

fn term_at(node: &NodeFrame, index: u64) -> Option<u64> {
    node.entry(index).map(LogEntry::term)
}

fn newest_leader(frame: &Frame) -> Option<&NodeFrame> {
    let nodes = frame.nodes.iter().map(|node| &**node);
    let leaders = nodes.filter(|node| node.role() == Some(Role::Leader));
    leaders.max_by_key(|leader| leader.term)
}

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let frame = rendered.frame;
    rendered.read(".header, .legend, .selector, .modified, .variables-button");
    let columns = columns(rendered)?;
    let rows = rendered.read(".row");
    ensure(rows.len() == frame.nodes.len(), || {
        "a node has no row".to_owned()
    })?;
    for (row, node) in rows.into_iter().zip(&frame.nodes) {
        let results = [
            ensure(node_in(row, "data-row") == Some(node.node), || {
                "it has changed places".to_owned()
            }),
            check_fields(row, rendered, node),
            check_log(row, rendered, node, &columns),
            check_saved(row, node),
            check_marks(row, frame, node, &columns),
            check_sentences(attribute(row, "aria-label"), frame, node),
        ];
        let result: Result<(), String> = results.into_iter().collect();
        result.map_err(|error| format!("the row of {}: {error}", node.node))?;
    }
    check_heads(rendered)?;
    check_majorities(rendered)?;
    check_network(rendered)
}

/// The columns follow each other from index 1 on, fit into the picture, and do not fold the first difference.
fn columns(rendered: &Rendered<'_>) -> Result<Vec<Column>, String> {
    let nodes = &rendered.frame.nodes;
    let mut next = 1;
    let mut columns = Vec::new();
    for heading in rendered.read(".index") {
        let first: u64 = number(heading, "data-first");
        let last: u64 = number(heading, "data-last");
        let says = if first == last {
            first.to_string()
        } else {
            "…".to_owned()
        };
        ensure(first == next && text(heading) == says, || {
            format!("“{}” stands above {next} to {last}", text(heading))
        })?;
        next = last + 1;
        columns.push(Column {
            indexes: first..=last,
            edges: number(heading, "data-left")..=number(heading, "data-right"),
        });
    }
    let last = nodes
        .iter()
        .map(|node| node.last_index())
        .max()
        .unwrap_or(0);
    ensure(next == last + 2, || {
        format!("the columns end before {next}, and the logs at {last}")
    })?;
    let width: f64 = rendered
        .peek(".logs-view")
        .first()
        .map_or(0.0, |picture| number(*picture, "width"));
    ensure(
        columns.iter().all(|column| *column.edges.end() <= width),
        || "a column is outside".to_owned(),
    )?;
    let differs = |index: &u64| {
        let uncompacted = nodes.iter().filter(|node| *index >= node.first_index);
        let terms: Vec<_> = uncompacted.map(|node| term_at(node, *index)).collect();
        terms.windows(2).any(|two| two[0] != two[1])
    };
    if let Some(first) = (1..=last).find(differs) {
        ensure(
            columns
                .iter()
                .any(|column| column.indexes == (first..=first)),
            || format!("the first difference, {first}, is folded"),
        )?;
    }
    Ok(columns)
}

fn check_fields(
    row: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let mut keys = rendered.peek(".header .key title").into_iter().map(text);
    let in_head = rendered.peek(&format!("[data-head='{}'] .of-term", node.node.number()));
    let has_no_terms = matches!(
        rendered.view.setup.system,
        SystemKind::Redis | SystemKind::Maelstrom
    );
    ensure(
        has(row, "[data-field='currentTerm']") || !in_head.is_empty() || has_no_terms,
        || "it has no term".to_owned(),
    )?;
    let leader = newest_leader(rendered.frame).filter(|leader| leader.node != node.node);
    let progress = leader.and_then(|leader| rendered.frame.progress(leader.node, node.node));
    let believed = |index: fn(&PeerProgress) -> u64| {
        progress.map_or("–".to_owned(), |peer| index(&peer).to_string())
    };
    for field in inside(row, "[data-field]") {
        let name = attribute(field, "data-field");
        let shown = if name == "catalog" {
            texts(field, ".turns").concat()
        } else {
            text(field)
        };
        let is_so = match name {
            "currentTerm" => shown == node.term.to_string(),
            "votedFor" => shown == node.vote.map_or("–".to_owned(), |vote| vote.to_string()),
            "nextIndex" => shown == believed(PeerProgress::next_index),
            "matchIndex" => shown == believed(PeerProgress::match_index),
            "commitIndex" => shown == node.commit.to_string(),
            "lastApplied" if node.role().is_none() => shown == "–",
            "lastApplied" => shown == node.applied_index().to_string(),
            "membership" => rendered.frame.nodes.iter().any(|other| {
                let halves = [&other.configuration.outgoing, &other.configuration.voters];
                let part = match halves.map(|half| half.contains(&node.node)) {
                    [true, true] => "both",
                    [true, false] => "old",
                    [false, true] => "new",
                    [false, false] => "–",
                };
                !halves[0].is_empty() && shown == part
            }),
            "configuration" => is_configuration(&shown, &node.configuration),
            "catalog" => match node.held(keys.next().ok_or("a value without a key")?.as_bytes()) {
                None if !node.has_catalog() => shown.is_empty(),
                None if shown == "not yet" => rendered.frame.nodes.iter().any(|other| {
                    other.applied_index() >= node.applied_index() && other.node != node.node
                }),
                None => ["none", "deleted"].contains(&&*shown),
                Some(value) if value.is_empty() => ["empty", "locked", "waits"].contains(&&*shown),
                Some(value) => is_part_of(&shown, &value) || rendered.frame.has_kubernetes(),
            },
            _ => false,
        };
        ensure(is_so, || format!("its {name} is not “{shown}”"))?;
    }
    for said in texts(row, ".deletion") {
        let is_so = said
            .strip_prefix("deleted ")
            .is_some_and(|value| super::status::has_deleted(value, node, rendered));
        ensure(is_so, || format!("it has not “{said}”"))?;
    }
    for word in texts(row, ".state") {
        ensure(is_state(&word, rendered, node), || {
            format!("it is not “{word}”")
        })?;
    }
    Ok(())
}

/// Whether a word for a role or a state is true of a node.
pub(super) fn is_state(word: &str, rendered: &Rendered<'_>, node: &NodeFrame) -> bool {
    match word {
        "crashed" => node.state == NodeState::Down,
        "learner" => node.configuration.learners.contains(&node.node),
        "non-member" => {
            let is_left_out = |by: &NodeFrame| !by.configuration.is_voter(node.node);
            is_left_out(node) || newest_leader(rendered.frame).is_some_and(is_left_out)
        }
        "joining" => node.configuration.voters.is_empty(),
        "old leader" => {
            node.role() == Some(Role::Leader)
                && newest_leader(rendered.frame).is_some_and(|new| new.term > node.term)
        }
        "primary" => node.role() == Some(Role::Leader),
        "replica" => node.role() == Some(Role::Follower),
        other => other == node.state.name(),
    }
}

/// The first entry that the newest leader contradicts: it has another term there, and is not older than the entry.
fn first_contradicted(frame: &Frame, node: &NodeFrame) -> Option<u64> {
    let leader = newest_leader(frame)?;
    let differs =
        |at: &u64| term_at(leader, *at).is_some_and(|term| Some(term) != term_at(node, *at));
    let first = (node.first_index..=node.last_index()).find(differs)?;
    (term_at(node, first) <= Some(leader.term)).then_some(first)
}

/// The entries after that one go with it.
fn is_contradicted(frame: &Frame, node: &NodeFrame, index: u64) -> bool {
    first_contradicted(frame, node).is_some_and(|first| first <= index)
        && term_at(node, index) <= newest_leader(frame).map(|leader| leader.term)
}

/// Each column has a box exactly if the node has an entry there, and the box looks like the last such entry.
fn check_log(
    row: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    columns: &[Column],
) -> Result<(), String> {
    let lesson = rendered.view.throttled.lesson.as_ref();
    let is_asking = lesson.is_some_and(LessonView::waits_for_answer);
    let mut chips = inside(row, ".chip:not(.deleted)").into_iter();
    for column in columns {
        let held: Vec<&LogEntry> = column
            .indexes
            .clone()
            .filter_map(|index| node.entry(index))
            .collect();
        let (Some(oldest), Some(entry)) = (held.first(), held.last()) else {
            continue;
        };
        let index = entry.index();
        let term = entry.term();
        let chip = chips.next().ok_or(format!("entry {index} is missing"))?;
        let is_fold = column.indexes.start() < column.indexes.end();
        let left: f64 = inside(chip, ".box")
            .first()
            .map_or(0.0, |it| number(*it, "x"));
        let marks = [
            ("in its column", column.edges.contains(&left), true),
            (
                "a configuration",
                has_class(chip, "members"),
                !is_fold
                    && entry
                        .as_command()
                        .is_some_and(|command| command.starts_with("members ")),
            ),
            ("a fold", has_class(chip, "fold"), is_fold),
            (
                "of one term",
                has_class(chip, &format!("term-{}", term % 8)),
                oldest.term() == term,
            ),
            (
                "committed",
                !has_class(chip, "uncommitted"),
                index <= node.commit,
            ),
            ("on disk", !has(chip, ".unsynced"), index <= node.synced),
            (
                "contradicted",
                has(chip, ".struck") || has_class(chip, "doomed"),
                !is_asking && is_contradicted(rendered.frame, node, index),
            ),
        ];
        for (mark, is_shown, is_so) in marks {
            ensure(is_shown == is_so, || {
                format!("entry {index} is “{mark}”: {is_so}, but shown as {is_shown}")
            })?;
        }
        let title = texts(chip, "title").concat();
        let is_so = if is_fold {
            title == format!("Entries {} to {index}", oldest.index())
        } else {
            title.starts_with(&format!("Entry {index} of term {term}:"))
                && texts(chip, ".number, .term")
                    .iter()
                    .all(|mark| mark.trim_start_matches(['t', 'e']) == term.to_string())
        };
        ensure(is_so, || {
            format!("“{}” is not entry {index} of term {term}", text(chip))
        })?;
        for value in texts(chip, "text:not(.number, .term)") {
            ensure(names(&value, entry), || {
                format!("entry {index} does not write “{value}”")
            })?;
        }
    }
    ensure(chips.next().is_none(), || {
        "it shows an entry that it lacks".to_owned()
    })?;
    let compacted = node.first_index - 1;
    let shown: Vec<u64> = inside(row, ".snapshot")
        .into_iter()
        .map(|block| number(block, "data-last"))
        .collect();
    // A fold can stand for the end of a snapshot and the entries after it.
    let is_in_fold = columns[0].indexes.contains(&node.first_index) && !node.log.is_empty();
    let expected = Vec::from_iter((compacted > 0 && !is_in_fold).then_some(compacted));
    ensure(shown == expected, || {
        format!("its snapshot ends at {compacted}, not at {shown:?}")
    })
}

/// A mark has the index that the leader or the node holds, and stands at that column. If that is a fold, it says its index.
fn check_marks(
    row: ElementRef<'_>,
    frame: &Frame,
    node: &NodeFrame,
    columns: &[Column],
) -> Result<(), String> {
    let leader = newest_leader(frame).filter(|leader| leader.node != node.node);
    let progress = leader.and_then(|leader| frame.progress(leader.node, node.node));
    let is_blank = frame.nodes.iter().all(|other| other.last_index() == 0);
    ensure(has(row, ".blank") == is_blank, || {
        "“no entries” is wrong or missing".to_owned()
    })?;
    let lags = node.role().is_some() && node.applied_index() < node.commit;
    let expected = [
        ("nextIndex", progress.map(|peer| peer.next_index())),
        ("matchIndex", progress.map(|peer| peer.match_index())),
        ("lastApplied", lags.then(|| node.applied_index())),
    ];
    for (name, known) in expected {
        let held = if is_blank { None } else { known };
        let mark = inside(row, &format!("[data-mark='{name}']")).pop();
        let shown: Option<u64> = mark.map(|it| number(it, "data-index"));
        ensure(shown == held, || {
            format!("its {name} is {held:?}, not {shown:?}")
        })?;
        let Some((mark, index)) = mark.zip(held) else {
            continue;
        };
        let column = columns
            .iter()
            .find(|column| column.indexes.contains(&index.max(1)))
            .ok_or("no column")?;
        let x: f64 = number(mark, "data-x");
        let left = *column.edges.start();
        let right = *column.edges.end();
        let place = match index {
            0 => left,
            _ if name != "nextIndex" && index == *column.indexes.end() => right,
            _ => f64::midpoint(left, right),
        };
        let is_folded =
            index > 0 && column.indexes.start() < column.indexes.end() && name != "lastApplied";
        let says = Vec::from_iter(is_folded.then(|| index.to_string()));
        let said = texts(mark, "text");
        ensure(
            (x - place).abs() < 0.3
                && (said == says || name == "nextIndex" && said == [format!("next {index}")]),
            || format!("its {name} does not point at {index}"),
        )?;
    }
    Ok(())
}

fn check_sentences(said: &str, frame: &Frame, node: &NodeFrame) -> Result<(), String> {
    let vote = node
        .vote
        .map_or("not voted".to_owned(), |vote| format!("voted for {vote}"));
    let mut expected = vec![format!(
        "{} is in term {}, in which it has {vote}.",
        node.node, node.term
    )];
    expected.push(match node.role() {
        Some(_) => format!(
            "commitIndex is {}, and its lastApplied is {}.",
            node.commit,
            node.applied_index()
        ),
        None => format!("commitIndex on its disk is {}.", node.commit),
    });
    let leader = newest_leader(frame).filter(|leader| leader.node != node.node);
    let progress = leader.and_then(|leader| frame.progress(leader.node, node.node));
    expected.extend(progress.map(|peer| {
        format!(
            "nextIndex {} and matchIndex {}.",
            peer.next_index(),
            peer.match_index()
        )
    }));
    let conflict = first_contradicted(frame, node);
    expected.extend(conflict.map(|index| format!("From index {index} on, it conflicts")));
    let unsynced = (node.first_index..=node.last_index()).find(|index| *index > node.synced);
    expected.extend(
        unsynced.map(|index| format!("From index {index} on, the log is not yet on disk.")),
    );
    for part in expected {
        ensure(said.contains(&part), || format!("“{said}” lacks “{part}”"))?;
    }
    let log = said
        .split_once("Its log has ")
        .and_then(|(_, rest)| rest.split('.').next());
    let mut end = node.first_index - 1;
    for run in RUN.with(|run| {
        run.captures_iter(log.unwrap_or_default())
            .collect::<Vec<_>>()
    }) {
        let at = |place: usize| {
            run.get(place)
                .and_then(|digits| digits.as_str().parse::<u64>().ok())
        };
        let first = at(1).unwrap_or(0);
        end = at(2).unwrap_or(first);
        ensure(
            (first..=end).all(|index| term_at(node, index) == at(3)),
            || format!("“{}” is wrong", &run[0]),
        )?;
    }
    ensure(end == node.last_index(), || {
        format!("“{said}” ends at {end}")
    })
}

thread_local! {
    static RUN: Regex = Regex::new(r"entr(?:y|ies) (\d+)(?: to (\d+))? of term (\d+)").expect("the expression is valid");
}

/// A snapshot that the log still overlaps is framed.
fn check_saved(row: ElementRef<'_>, node: &NodeFrame) -> Result<(), String> {
    let shown: Option<u64> = inside(row, ".saved")
        .pop()
        .map(|block| number(block, "data-last"));
    let overlaps = node.has_paper_raft() && node.snapshot_index >= node.first_index;
    ensure(shown == overlaps.then_some(node.snapshot_index), || {
        format!("no snapshot is saved up to {shown:?}")
    })
}

/// Each half of the named node's configuration has a meter, which counts only its own voters.
fn check_majorities(rendered: &Rendered<'_>) -> Result<(), String> {
    let Some(line) = rendered.read(".majorities").pop() else {
        return Ok(());
    };
    let frame = rendered.frame;
    let heading = texts(line, ".heading").concat();
    let completing = rendered.view.throttled.step.as_ref().filter(|step| {
        let was = &step.before;
        let is = &step.after;
        !was.configuration.outgoing.is_empty()
            && is.configuration.outgoing.is_empty()
            && heading == format!("{}, entry {}:", step.node, is.commit.min(was.last_index()))
    });
    if let Some(step) = completing {
        let index = step.after.commit.min(step.before.last_index());
        let has_it = |name: &String| {
            frame
                .nodes
                .iter()
                .any(|own| own.node.to_string() == *name && own.last_index() >= index)
        };
        let is_complete =
            inside(line, ".tally.yes").len() == 2 && texts(line, ".on text").iter().all(has_it);
        return ensure(is_complete, || {
            format!("“{}” has not committed", text(line))
        });
    }
    let has_own_entry = |own: &NodeFrame| own.term_at(own.last_index()) == Some(own.term);
    let is_named = |own: &NodeFrame| {
        heading
            == match own.role() {
                Some(Role::Leader) if has_own_entry(own) => {
                    format!("{}, entry {}:", own.node, own.last_index())
                }
                _ => format!("Votes for {}:", own.node),
            }
    };
    let node = frame
        .nodes
        .iter()
        .find(|own| is_named(own))
        .ok_or("nobody counts")?;
    let is_counted = |voter: &&NodeId| match node.role() {
        Some(Role::Leader) if has_own_entry(node) => frame
            .progress(node.node, **voter)
            .is_some_and(|peer| peer.match_index() >= node.last_index()),
        _ => node.votes.contains(voter),
    };
    let halves = match (
        &node.configuration.outgoing[..],
        &node.configuration.voters[..],
    ) {
        ([], voters) => vec![(voters, "")],
        (old, new) => vec![(old, " old"), (new, " new")],
    };
    let meters = inside(line, ".tally");
    let is_so = meters.len() == halves.len()
        && meters
            .into_iter()
            .zip(halves)
            .all(|(meter, (voters, name))| {
                let counted: Vec<String> = voters
                    .iter()
                    .filter(is_counted)
                    .map(NodeId::to_string)
                    .collect();
                texts(meter, ".said") == [format!("{} of {}{name}", counted.len(), voters.len())]
                    && has_class(meter, "yes") == (2 * counted.len() > voters.len())
                    && (!has(meter, ".pip") || texts(meter, ".on text") == counted)
            });
    ensure(is_so, || format!("“{}” is miscounted", text(line)))
}

fn check_heads(rendered: &Rendered<'_>) -> Result<(), String> {
    let heads = rendered.read(".card-head");
    ensure(heads.len() == rendered.frame.nodes.len(), || {
        "a node has no head".to_owned()
    })?;
    for (head, node) in heads.into_iter().zip(&rendered.frame.nodes) {
        let shapes = [
            (".body.leader", node.role() == Some(Role::Leader)),
            (".body.candidate", node.role() == Some(Role::Candidate)),
            (".body.crashed", node.state == NodeState::Down),
            (".pause", matches!(node.state, NodeState::Paused(_))),
        ];
        let is_so = shapes
            .iter()
            .all(|(shape, is_so)| has(head, shape) == *is_so);
        let has_role = texts(head, ".of-role")
            .iter()
            .all(|word| is_state(word, rendered, node));
        let has_term = texts(head, ".of-term")
            .iter()
            .all(|term| term.ends_with(&format!(" {}", node.term)));
        ensure(
            is_so && has_role && has_term && texts(head, ".name") == [node.node.to_string()],
            || format!("the head of {} is wrong", node.node),
        )?;
    }
    let leaders = rendered
        .frame
        .nodes
        .iter()
        .filter(|node| node.role() == Some(Role::Leader))
        .count();
    let buttons = rendered.peek(".selector").len();
    ensure(buttons == if leaders > 1 { leaders } else { 0 }, || {
        format!("{buttons} buttons for {leaders} leaders")
    })
}

/// Nodes with different signs cannot talk to each other, and a link with a cross is cut.
fn check_network(rendered: &Rendered<'_>) -> Result<(), String> {
    let nodes = |element: ElementRef<'_>, name: &str| -> Vec<NodeId> {
        let names = attribute(element, name).split(' ');
        names
            .filter_map(|node| NodeId::new(node.strip_prefix('n')?.parse().ok()?))
            .collect()
    };
    let is_cut = |from, to| rendered.frame.links.get(from, to).cut;
    let mut signs = Vec::new();
    for side in rendered.read("[data-side]") {
        signs.extend(
            nodes(side, "data-side")
                .into_iter()
                .map(|node| (node, texts(side, "text"))),
        );
    }
    for (one, sign) in &signs {
        ensure(!sign.concat().contains(char::is_alphanumeric), || {
            format!("the side of {one} looks like an answer")
        })?;
        for (other, _) in signs.iter().filter(|(_, own)| own != sign) {
            ensure(is_cut(*one, *other) || is_cut(*other, *one), || {
                format!("{one} and {other} are on one side")
            })?;
        }
    }
    for link in rendered.read("[data-cut]") {
        let ends = nodes(link, "data-cut");
        ensure(is_cut(ends[0], ends[1]), || {
            format!("the link {ends:?} is not cut")
        })?;
    }
    Ok(())
}
