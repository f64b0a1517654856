//! The words of a question. Those that only make it a sentence are dropped.

use glassraft_base::text::parse_decimal;
use glassraft_base::{Micros, NodeId, Wording, shorten, wording};
use glassraft_logs::MAX_ROWS;

/// The longest timeout or delay.
const MAX_TIME_US: Micros = 60_000_000;

/// Each time is a multiple of this, which leaves room to break a tie by a microsecond.
pub(super) const PRECISION_US: Micros = 100;

const FILLERS: &str = "a an the is are has have of for and with at in on its their all every each other \
    default everywhere election time times after takes take one way network interval round followers \
    follower node server process respectively expires expire fires who per set becomes wins when ms msec \
    millisecond milliseconds s sec second seconds , : = ( ) [ ] . ?";

const NUMBERS: &str = "two three four five six seven eight nine";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Token {
    Time(Micros),
    Node(NodeId),
    /// The size of the cluster.
    Count(usize),
    Timeout,
    Then,
    Delay,
    RoundTrip,
    Heartbeat,
    Between,
    /// Joins the ends of a link in both directions.
    Dash,
    /// Leads from a sender to a receiver.
    Arrow,
    Cut,
    Down,
    /// A further node, which has no name and is down.
    CrashedLeader,
}

const KEYWORDS: [(&str, Token); 10] = [
    ("timeout timeouts timer timers out outs", Token::Timeout),
    ("then next later", Token::Then),
    (
        "delay delays latency latencies link links message messages",
        Token::Delay,
    ),
    ("rtt trip trips roundtrip", Token::RoundTrip),
    ("heartbeat heartbeats", Token::Heartbeat),
    ("between", Token::Between),
    ("- – ↔", Token::Dash),
    ("> → to", Token::Arrow),
    ("cut lost broken", Token::Cut),
    (
        "down crashed crashes dead failed fails offline",
        Token::Down,
    ),
];

pub(super) fn is_one_of(word: &str, list: &str) -> bool {
    list.split(' ')
        .any(|known| known.eq_ignore_ascii_case(word))
}

pub(super) fn keyword(word: &str) -> Option<Token> {
    let found = KEYWORDS.iter().find(|(list, _)| is_one_of(word, list));
    found.map(|(_, token)| *token)
}

pub(super) fn not_understood(text: &str) -> Wording {
    wording!(
        "“{text}” cannot be read. Write a line like “timeouts 160 190 240; delay 15; n1-n2 40; n3 down”.",
        text = shorten(&text.trim().escape_debug().to_string(), 40)
    )
}

pub(super) fn too_many_nodes() -> Wording {
    wording!("A table can have at most {most} nodes.", most = MAX_ROWS)
}

/// Splits a text into names, numbers and single signs.
pub(super) fn words(text: &str) -> Vec<&str> {
    let (mut found, mut rest) = (Vec::new(), text.trim_start());
    while let Some(first) = rest.chars().next() {
        let ends = |sign: char| match first {
            '0'..='9' | '.' => !sign.is_ascii_digit() && sign != '.',
            _ => !first.is_alphabetic() || !sign.is_alphanumeric(),
        };
        let length = rest.find(ends).unwrap_or(rest.len()).max(first.len_utf8());
        found.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
    found
}

fn numbered(digits: &str) -> Option<NodeId> {
    NodeId::new(digits.parse().ok()?)
}

/// `n2`, `S2`, `P2` or, if the question names its nodes by letters, `B`.
fn node(word: &str, has_letters: bool) -> Option<NodeId> {
    let name = word.trim_end_matches(|sign: char| sign.is_ascii_digit());
    match word.to_ascii_lowercase().as_bytes() {
        [letter @ b'a'..=b'i'] if has_letters || word != "a" => NodeId::new(letter - b'a' + 1),
        _ => numbered(&word[name.len()..]).filter(|_| is_one_of(name, "n s p node server")),
    }
}

/// Whether the `at` or `after` with which `rest` begins says when a fault happens, whichever of the two comes first.
fn dates_fault(previous: Option<&Token>, rest: &[&str]) -> bool {
    let is_fault = |token: Token| matches!(token, Token::Down | Token::Cut | Token::CrashedLeader);
    let has_time = || {
        rest.iter()
            .skip(1)
            .take(2)
            .any(|word| word.starts_with(|sign: char| sign.is_ascii_digit()))
    };
    match previous {
        Some(Token::Timeout | Token::Node(_)) => false,
        Some(token) if is_fault(*token) => true,
        _ => has_time() && rest.iter().filter_map(|word| keyword(word)).any(is_fault),
    }
}

/// Whether a space may belong to a number, as in `1 200, 1 500`.
fn has_spaced_digits(clause: &str) -> bool {
    let has_digits = |word: &str, count| word.len() == count && word.parse::<u16>().is_ok();
    let all = words(clause);
    let groups = all.windows(3).filter(|three| {
        !is_one_of(three[0], "node server process - > –")
            && has_digits(three[1], 1)
            && has_digits(three[2], 3)
    });
    // Among numbers that only spaces separate, a single pair is more likely two timeouts.
    groups.count() > usize::from(!clause.contains([',', '\u{a0}', '\u{2009}', '\u{202f}']))
}

/// Whether a comma may belong to a number, as in `1,200` or `150,5 160,5`, instead of separating two.
fn has_grouped_digits(clause: &str) -> bool {
    let is_number =
        |digits: &str| !digits.is_empty() && digits.bytes().all(|sign| sign.is_ascii_digit());
    let pairs: Vec<_> = clause
        .split_whitespace()
        .filter_map(|word| {
            word.trim_matches(|sign: char| !sign.is_ascii_digit())
                .split_once(',')
        })
        .filter(|(left, right)| is_number(left) && is_number(right))
        .collect();
    pairs.len() > 1
        || pairs
            .iter()
            .any(|(left, right)| left.len() == 1 && right.len() == 3)
}

/// The tokens of a clause. `has_letters` says that a small `a` is a node, and not an article.
pub(super) fn tokens(clause: &str, has_letters: bool) -> Result<Vec<Token>, Wording> {
    if has_grouped_digits(clause) || has_spaced_digits(clause) {
        return Err(not_understood(clause));
    }
    let plain = clause.replace("<->", "-").replace("->", ">");
    let all = words(&plain);
    let is_seconds = |word: &str| is_one_of(word, "s sec second seconds");
    let has_seconds = all.iter().any(|word| is_seconds(word));
    let mut found = Vec::new();
    for (at, &word) in all.iter().enumerate() {
        let near = |offset| {
            all.get(at.wrapping_add_signed(offset))
                .copied()
                .unwrap_or_default()
        };
        let is_plural = |noun| is_one_of(noun, "nodes servers processes");
        let is_end = [-1, 1]
            .iter()
            .any(|side| is_one_of(near(*side), "- >") && numbered(near(2 * side)).is_some());
        let is_label = (is_end || is_one_of(near(-1), "node server process")) && word.len() == 1;
        let spelled = (2..)
            .zip(NUMBERS.split(' '))
            .find(|(_, name)| is_one_of(word, name));
        if let Some(named) = node(word, has_letters).or(numbered(word).filter(|_| is_label)) {
            found.push(Token::Node(named));
        } else if let [b'A'..=b'I', b'A'..=b'I'] = word.as_bytes() {
            found.push(Token::Between);
            found.extend(
                [&word[..1], &word[1..]]
                    .iter()
                    .filter_map(|end| node(end, true))
                    .map(Token::Node),
            );
        } else if is_one_of(word, "others otherwise") && found.contains(&Token::Dash) {
            found.push(if found.contains(&Token::RoundTrip) {
                Token::RoundTrip
            } else {
                Token::Delay
            });
        } else if is_one_of(word, "leader leads") {
            // Only a clause of its own can name a leader that is up.
            let is_question = (-2..0).any(|offset| is_one_of(near(offset), "who"));
            if !is_question && !(1..4).any(|offset| keyword(near(offset)) == Some(Token::Down)) {
                return Err(not_understood(clause));
            }
        } else if keyword(word) == Some(Token::Down)
            && (-2..0).any(|offset| is_one_of(near(offset), "leader"))
            && !matches!(found.last(), Some(Token::Node(_)))
        {
            found.push(Token::CrashedLeader);
        } else if let Some(count) = word.parse().ok().or(spelled.map(|(number, _)| number))
            && (is_plural(near(1)) || is_plural(near(-1)) && word.len() == 1)
        {
            found.push(Token::Count(count));
        } else if let Some(us) = parse_decimal(
            word,
            if is_seconds(near(1)) {
                1_000_000
            } else {
                1_000
            },
        ) {
            // In `1, 2 and 3 s`, it is open which numbers the unit belongs to.
            if has_seconds && !is_seconds(near(1)) && !near(1).starts_with('m') {
                return Err(not_understood(clause));
            }
            found.push(Token::Time(checked(us, word)?));
        } else if word == "-" && is_one_of(near(1), "way trip out outs timeout timeouts")
            || word == "from" && near(2) == "to"
        {
            // The neighbouring words say it all.
        } else if let Some(token) = keyword(word) {
            // A "round-trip delay" is a round trip.
            if token != Token::Delay || found.last() != Some(&Token::RoundTrip) {
                found.push(token);
            }
        } else if is_one_of(word, "at after") && dates_fault(found.last(), &all[at..]) {
            // Faults last from the start, so a time for one must not pass for a timeout.
            return Err(not_understood(clause));
        } else if !is_one_of(word, FILLERS) && !is_plural(word) {
            return Err(not_understood(word));
        }
    }
    Ok(found)
}

fn checked(us: u128, text: &str) -> Result<Micros, Wording> {
    let fits = |time: &Micros| *time <= MAX_TIME_US && time.is_multiple_of(PRECISION_US);
    us.try_into()
        .ok()
        .filter(fits)
        .ok_or_else(|| out_of_range(text))
}

pub(super) fn out_of_range(text: &str) -> Wording {
    wording!(
        "“{text}” is out of range. Times go up to 60 s in steps of 0.1 ms, and only a delay can be less than 1 ms.",
        text = shorten(text, 20)
    )
}
