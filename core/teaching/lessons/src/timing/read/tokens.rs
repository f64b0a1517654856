//! The words of a question. Those that only make it a sentence are dropped.

use glassraft_base::{Micros, NodeId, Wording, wording};

use super::numbers::{MILLISECONDS, SECONDS, range, time, unclear_unit, with_decimal_points};
use super::words::{DOWN, Naming, Spot, is_number, is_one_of, not_understood, words};

const FILLERS: &str = "a an the is are was has have of for and with at in on its their all every each \
    default everywhere election time times after takes take one way network interval round goes \
    node server process nodes servers processes respectively expires expire fires who per set becomes wins when \
    , : = ( ) [ ] . ? |";

/// What can stand between `leader` and the name or the verb that belongs to it.
const LINKS: &str = "is was has the current old node server process and goes ( ) : =";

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
    Isolated,
    /// The node exists, and nothing else is said of it.
    Listed,
    /// The time of a crash.
    At(Micros),
    /// This node leads at the start.
    Leads(NodeId),
    /// The leader, without its name.
    Leader,
    Followers,
    /// The nodes of which nothing else is said.
    Others,
}

const KEYWORDS: [(&str, Token); 14] = [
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
    (DOWN, Token::Down),
    ("listed", Token::Listed),
    ("isolate isolated partitioned disconnected", Token::Isolated),
    ("follower followers", Token::Followers),
    (
        "other others remaining surviving survivors rest",
        Token::Others,
    ),
];

pub(super) fn keyword(word: &str) -> Option<Token> {
    let found = KEYWORDS.iter().find(|(list, _)| is_one_of(word, list));
    found.map(|(_, token)| *token)
}

pub(super) fn unclear_fault() -> Wording {
    wording!(
        "Only a crash can have a time, as in “n1 crashes at 100”. A node never restarts, and a cut lasts from the start."
    )
}

pub(super) fn tokens(clause: &str, naming: &Naming) -> Result<Vec<Token>, Wording> {
    let plain = with_decimal_points(clause)?
        .replace("<->", "-")
        .replace("->", ">");
    let all = words(&plain);
    let mut found = Vec::new();
    let mut at = 0;
    let has_fault = all.iter().any(|word| {
        matches!(
            keyword(word),
            Some(Token::Down | Token::Cut | Token::Isolated)
        )
    });
    while at < all.len() {
        let spot = Spot { all: &all, at };
        if has_fault && is_occasion(spot, naming) {
            return Err(unclear_fault());
        }
        // Taken word by word, "heartbeats take" would be misread as an interval, and "cut one" as a cut in both directions.
        if spot.has(0, "heartbeat heartbeats") && spot.has(1, "take takes")
            || spot.has(0, "cut") && spot.has(1, "one") && !found.contains(&Token::Arrow)
        {
            return Err(not_understood(clause));
        }
        if !spot.has(0, "leader leads") {
            push_word(spot, naming, clause, &mut found)?;
        } else if !(-3..0).any(|offset| spot.has(offset, "who")) {
            at = push_leader(spot, naming, &mut found).ok_or_else(|| not_understood(clause))?;
        }
        at += 1;
    }
    Ok(found)
}

/// Whether a word ties a fault to an event or to a single message, so that it would not hold from the start and for ever.
fn is_occasion(spot: Spot<'_>, naming: &Naming) -> bool {
    let noun = spot.beyond(1, "a an the its their one next");
    let has_length = || is_number(noun.beyond(1, "timeout of").near(0));
    let follows_node = naming.node(spot.beyond(-1, "then")).is_some();
    spot.has(0, "after") && noun.has(0, "election timeout timer round heartbeat") && !has_length()
        || follows_node && (spot.has(0, "wins") || spot.has(0, "becomes") && noun.has(0, "leader"))
        || spot.has(0, "election timer") && spot.has(1, "of") && spot.has(3, DOWN)
        || spot.has(0, "a one next the") && spot.has(1, "message") && spot.all.contains(&"lost")
}

/// Whether a word ends `n2 is a follower`, whose node must not share what is said of the next one.
fn ends_role(spot: Spot<'_>, naming: &Naming) -> bool {
    let next = spot.beyond(1, ", . and ) the node server process");
    spot.has(0, "follower followers")
        && naming.node(spot.beyond(-1, "is are a the ( :")).is_some()
        && (next.near(0).is_empty()
            || next.has(0, "leader")
            || naming.node(next).is_some() && !spot.has(1, ")"))
}

/// Reads `n1 leads`, `the leader n1` or `the leader`, and returns the place of its last word.
fn push_leader(spot: Spot<'_>, naming: &Naming, found: &mut Vec<Token>) -> Option<usize> {
    let before = spot.beyond(-1, "is was the current old ( : =");
    let after = spot.beyond(1, "is was node server process ( : =");
    let (node, last) = match (naming.node(before), naming.node(after)) {
        (Some(node), _) => {
            found.pop();
            (node, spot)
        }
        (None, Some(node)) => (node, after),
        (None, None) => {
            found.push(Token::Leader);
            return matches!(
                keyword(spot.beyond(1, LINKS).near(0)),
                Some(Token::Down | Token::Isolated)
            )
            .then_some(spot.at);
        }
    };
    found.push(Token::Leads(node));
    let next = last.beyond(1, LINKS);
    if matches!(keyword(next.near(0)), Some(Token::Down | Token::Isolated))
        || last.has(1, ") :") && is_number(next.near(0))
    {
        found.push(Token::Node(node));
    } else if !next.near(0).is_empty() && !next.has(0, ", .") && !last.has(1, "and") {
        return None;
    }
    Some(last.at)
}

fn push_word(
    spot: Spot<'_>,
    naming: &Naming,
    clause: &str,
    found: &mut Vec<Token>,
) -> Result<(), Wording> {
    let word = spot.near(0);
    let is_plural = |offset| spot.has(offset, "nodes servers processes");
    let spelled = (2..)
        .zip(NUMBERS.split(' '))
        .find(|(_, name)| is_one_of(word, name));
    if let Some(named) = naming.node(spot) {
        // In `150 for n1, 200 for n2`, each node would get the number of the next.
        if matches!(found.last(), Some(Token::Time(_)))
            && spot.beyond(-1, "node server process").has(0, "for at on")
            && !spot.has(-2, ",")
        {
            return Err(not_understood(clause));
        }
        found.push(Token::Node(named));
    } else if let ends @ [b'A'..=b'I', b'A'..=b'I'] = word.as_bytes() {
        found.push(Token::Between);
        found.extend(
            ends.iter()
                .filter_map(|end| NodeId::new(end - b'A' + 1))
                .map(Token::Node),
        );
    } else if spot.has(0, "others otherwise") && found.contains(&Token::Dash) {
        found.push(if found.contains(&Token::RoundTrip) {
            Token::RoundTrip
        } else {
            Token::Delay
        });
    } else if let Some(count) = word.parse().ok().or(spelled.map(|(number, _)| number))
        && (is_plural(1) || is_plural(-1) && word.len() == 1)
    {
        found.push(Token::Count(count));
    } else if let Some(us) = time(spot)? {
        found.push(if dates_crash(spot, found)? {
            Token::At(us)
        } else {
            Token::Time(us)
        });
    } else if ends_role(spot, naming) {
        found.push(Token::Listed);
    } else if spot.has(0, "follower")
        && (spot.has(-1, "(") || naming.node(spot.beyond(1, "node server")).is_some())
        || word == "-" && spot.has(1, "way trip out outs timeout timeouts")
        || word == "from" && spot.has(2, "to")
        || spot.has(0, "t") && spot.has(1, "=")
        || spot.has(0, "current old") && spot.has(1, "leader")
    {
        // The neighbouring words say it all.
    } else if let Some(token) = keyword(word) {
        push_keyword(spot, token, found);
    } else if spot.has(0, SECONDS) {
        if !matches!(found.last(), Some(Token::Time(_) | Token::At(_))) {
            return Err(unclear_unit(clause));
        }
    } else if spot.has(
        0,
        "restarts restart recovers returns back heals healed until",
    ) {
        return Err(unclear_fault());
    } else if spot.has(0, "random randomly range") || word.contains("..") {
        return Err(range());
    } else if !spot.has(0, FILLERS) && !spot.has(0, MILLISECONDS) {
        return Err(not_understood(word));
    }
    Ok(())
}

fn push_keyword(spot: Spot<'_>, token: Token, found: &mut Vec<Token>) {
    use Token::{Delay, Heartbeat, RoundTrip, Time};
    // In `with 10 ms delay, n3 down`, the word belongs to the number before it.
    let next = spot.beyond(1, "delay latency interval time");
    let ends_statement =
        next.has(0, ", . and") && !next.near(1).is_empty() && !spot.has(-1, ", . and");
    match (&found[..], token) {
        // A "round-trip delay" is a round trip.
        ([.., RoundTrip], Delay) => {}
        ([.., Delay | RoundTrip, Time(_)], Delay) if ends_statement => {}
        ([.., Time(_)], Delay | RoundTrip | Heartbeat) if ends_statement => {
            found.insert(found.len() - 1, token);
        }
        _ => found.push(token),
    }
}

/// Whether a number says when a node crashes. One beside a fault must never pass for a timeout.
fn dates_crash(spot: Spot<'_>, found: &[Token]) -> Result<bool, Wording> {
    let is_fault = |token: &Token| matches!(token, Token::Down | Token::Cut | Token::Isolated);
    let lead = spot.beyond(-1, "time t =");
    let is_dated = lead.has(0, "at after") || spot.has(-2, "t");
    let faults = spot.all[spot.at..]
        .iter()
        .filter_map(|word| keyword(word))
        .filter(is_fault)
        .count();
    match found.last() {
        Some(Token::Down) if is_dated && lead.has(-1, DOWN) => Ok(true),
        Some(Token::At(_)) => Err(unclear_fault()),
        Some(token) if is_fault(token) && !spot.has(-1, ",") => Err(unclear_fault()),
        // In `n1 crashes at 100, n2 at 200`, the second number is no timeout.
        Some(Token::Node(_))
            if is_dated && found.iter().any(|token| matches!(token, Token::At(_))) =>
        {
            Err(unclear_fault())
        }
        Some(Token::Timeout | Token::Node(_)) => Ok(false),
        _ if !is_dated || faults == 0 => Ok(false),
        _ if faults == 1 && spot.all[spot.at..].iter().any(|word| is_one_of(word, DOWN)) => {
            Ok(true)
        }
        _ => Err(unclear_fault()),
    }
}
