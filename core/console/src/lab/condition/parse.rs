//! Parses a condition from the arguments of `until` and `expect`.

use crate::lab::arguments::{Arguments, LabError};
use crate::notation;
use glassraft_base::{RequestId, Role};
use glassraft_maelstrom::figures::Figure;

use super::count::Counted;
use super::figure::parse_limit;
use super::logs::ExpectedLogs;
use super::members::ExpectedMembers;
use super::metric::{Comparison, METRICS, NodeMetric};
use super::progress::{IndexKind, PeerIndex};
use super::{Condition, NodeSelector, STATES};

/// The maximum number of conditions in one line.
const MAX_CONDITIONS: usize = 32;

const COMPARISON: &str = "a comparison (=, !=, >, >=, < or <=)";

const ROLE: &str = "a role (follower, pre-candidate, candidate or leader)";

const ROLES: [Role; 4] = [
    Role::Follower,
    Role::PreCandidate,
    Role::Candidate,
    Role::Leader,
];

impl Condition {
    /// Parses conditions joined by `and`, and leaves the arguments after them.
    pub(crate) fn parse(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let mut all = vec![Self::parse_one(args)?];
        while args.take("and") {
            if all.len() == MAX_CONDITIONS {
                let message = format!("at most {MAX_CONDITIONS} conditions can be combined");
                return Err(LabError::usage(message));
            }
            all.push(Self::parse_one(args)?);
        }
        Ok(match all.len() {
            1 => all.remove(0),
            _ => Self::All(all),
        })
    }

    fn parse_one(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        const WHAT: &str = "a condition, such as leader n2, commit >= 9 on all or value /k = v";
        let start = args.clone();
        let word = args.peek().ok_or_else(|| start.expected(WHAT))?;
        if word.len() > 1 && word.starts_with('n') && word[1..].bytes().all(|b| b.is_ascii_digit())
        {
            return Self::parse_state(args);
        }
        if let Some(counted) = Counted::parse(args)? {
            let comparison = args.parse(COMPARISON, Comparison::parse)?;
            let number = args.number("a whole number")?;
            return Ok(Self::Count(counted, comparison, number));
        }
        args.next();
        if let Some((_, metric)) = METRICS.iter().find(|(name, _)| *name == word) {
            return Self::parse_metric(args, *metric);
        }
        if let Some(kind) = IndexKind::ALL.into_iter().find(|kind| kind.name() == word) {
            return Self::parse_index(args, kind);
        }
        if let Some(figure) = Figure::ALL.into_iter().find(|known| known.name() == word) {
            args.parse("`<', as in `max-latency < 600ms'", |sign| {
                (sign == "<").then_some(())
            })?;
            let limit = args.parse("a limit, such as 30 or 600ms", |typed| {
                parse_limit(figure, typed)
            })?;
            return Ok(Self::Below(figure, limit));
        }
        match word {
            "finished" => Ok(Self::Finished),
            "not" => {
                // A line can repeat `not` many times, and a loop, unlike recursion, cannot overflow the stack.
                let mut is_negated = true;
                while args.take("not") {
                    is_negated = !is_negated;
                }
                let condition = Self::parse_one(args)?;
                Ok(if is_negated {
                    Self::Not(Box::new(condition))
                } else {
                    condition
                })
            }
            "leader" if args.take("changes") => Ok(Self::LeaderChanged),
            "leader" if args.take("with") => {
                if args.take("majority") {
                    Ok(Self::FollowedLeader)
                } else {
                    Err(args.expected("`majority', as in `leader with majority'"))
                }
            }
            "leader" => match args.peek() {
                None | Some("and" | "within" | "for" | "while" | "then" | "or") => {
                    Ok(Self::Leader(None))
                }
                Some(_) => Ok(Self::Leader(Some(args.node()?))),
            },
            "no" if args.take("leader") => Ok(Self::NoLeader),
            "majority" => Ok(Self::Majority(None)),
            "no" if args.take("majority") => Ok(Self::Not(Box::new(Self::Majority(None)))),
            "no" if matches!(args.peek(), Some("property" | "promise")) => {
                parse_violated(args)?;
                Ok(Self::Not(Box::new(Self::PropertyViolated)))
            }
            "no" => {
                Err(args
                    .expected("`leader', `majority' or `property is violated', as in `no leader'"))
            }
            "a" => {
                parse_violated(args)?;
                Ok(Self::PropertyViolated)
            }
            "event" => Ok(Self::Event(
                args.parse(COMPARISON, Comparison::parse)?,
                args.number("an event number")?,
            )),
            "time" => {
                let comparison = args.parse(COMPARISON, Comparison::parse)?;
                let time = "a time with a unit, such as 500ms, 3s or 1m";
                let time = args.parse(time, notation::parse_run_time_us)?;
                Ok(Self::Time(comparison, time))
            }
            "role" => Ok(Self::Role(args.node()?, args.parse(ROLE, parse_role)?)),
            "value" => Self::parse_value(args),
            "log" | "logs" => ExpectedLogs::parse(args, word == "logs").map(Self::Logs),
            "members" => Self::parse_members(ExpectedMembers::parse(args)?, args),
            "joint" => Self::parse_members(ExpectedMembers::Joint, args),
            "logged" => Self::parse_logged(args),
            "request" => {
                let id = args.number("a request number")?;
                if args.take("answered") {
                    Ok(Self::RequestEnded(RequestId(id)))
                } else {
                    Err(args.expected("`answered', as in `request 7 answered'"))
                }
            }
            "quiet" => Ok(Self::Quiet),
            _ => Err(start.expected(WHAT)),
        }
    }

    fn parse_metric(args: &mut Arguments<'_>, metric: NodeMetric) -> Result<Self, LabError> {
        // `commit index >= 9` is accepted, too.
        if metric.is_log_index() {
            args.take("index");
        }
        Ok(Self::Metric {
            metric,
            comparison: args.parse(COMPARISON, Comparison::parse)?,
            value: args.number("a whole number")?,
            on: parse_selector(args)?,
        })
    }

    fn parse_members(members: ExpectedMembers, args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let on = parse_selector(args)?.unwrap_or(NodeSelector::Leader);
        Ok(Self::Members(members, on))
    }

    /// The rest of `next-index n3 = 5 [on n1]`.
    fn parse_index(args: &mut Arguments<'_>, kind: IndexKind) -> Result<Self, LabError> {
        let peer = args.node()?;
        let comparison = args.parse(COMPARISON, Comparison::parse)?;
        let value = args.number("a whole number")?;
        let names_node = args.take("on") && !args.take("leader");
        let leader = names_node.then(|| args.node()).transpose()?;
        let index = PeerIndex { kind, peer, leader };
        Ok(Self::Index(index, comparison, value))
    }

    fn parse_state(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let node = args.node()?;
        if args.take("reaches") {
            let what = "`majority', as in `n3 reaches majority'";
            args.parse(what, |word| (word == "majority").then_some(()))?;
            return Ok(Self::Majority(Some(node)));
        }
        if args.take("has") {
            for wanted in ["caught", "up"] {
                let what = format!("`{wanted}', as in `n3 has caught up'");
                args.parse(&what, |word| (word == wanted).then_some(()))?;
            }
            return Ok(Self::CaughtUp(node));
        }
        if !args.take("is") {
            return Err(args.expected("`is', as in `n3 is down'"));
        }
        if let Some(role) = args.peek().and_then(parse_role) {
            args.next();
            return Ok(Self::Role(node, role));
        }
        let what = "a state (up, down, paused or removed) or a role";
        let find = |word: &str| STATES.iter().find(|(name, _)| *name == word);
        let (_, state) = args.parse(what, find)?;
        Ok(Self::State(node, *state))
    }

    fn parse_value(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let key = args.word("a key")?.to_owned();
        let value = if args.take("missing") {
            None
        } else if args.take("=") || args.take("==") {
            Some(args.word("a value")?.to_owned())
        } else {
            return Err(args.expected("`= VALUE' or `missing'"));
        };
        let on = parse_selector(args)?;
        Ok(Self::Value { key, value, on })
    }

    fn parse_logged(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let key = args.word("a key")?.to_owned();
        if !args.take("=") && !args.take("==") {
            return Err(args.expected("`= VALUE'"));
        }
        let value = args.word("a value")?.to_owned();
        let on = parse_selector(args)?;
        Ok(Self::Logged { key, value, on })
    }
}

/// The rest of `a property is violated` and `no property is violated`, or of their aliases with `promise is broken`.
fn parse_violated(args: &mut Arguments<'_>) -> Result<(), LabError> {
    let words = match args.peek() {
        Some("promise") => ["promise", "is", "broken"],
        _ => ["property", "is", "violated"],
    };
    for word in words {
        if !args.take(word) {
            let what = format!("`{word}', as in `a {}'", words.join(" "));
            return Err(args.expected(&what));
        }
    }
    Ok(())
}

fn parse_role(word: &str) -> Option<Role> {
    ROLES.into_iter().find(|role| role.name() == word)
}

/// `on NODE`, `on leader`, `on all` or `on NUMBER nodes`.
fn parse_selector(args: &mut Arguments<'_>) -> Result<Option<NodeSelector>, LabError> {
    Ok(if !args.take("on") {
        None
    } else if args.take("all") {
        Some(NodeSelector::All)
    } else if args.take("leader") {
        Some(NodeSelector::Leader)
    } else if let Ok(count) = args.number("a number of nodes") {
        if !args.take("nodes") && !args.take("node") {
            return Err(args.expected("`nodes', as in `on 3 nodes'"));
        }
        Some(NodeSelector::Exactly(count))
    } else {
        Some(NodeSelector::Node(args.node()?))
    })
}
