//! Who wins with these timeouts and delays, and when? All times are in milliseconds.

use std::rc::Rc;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_world::orders::RuleChange;

use super::misconception;
use super::subject::{Case, Subject};
use crate::answer::{Answer, Input, Part, Value, joined};
use crate::content::{Act, Content, Demonstration, Field, Mistake, Poll, Reason, ShownNode};
use crate::dice::Dice;
use crate::log::random_log;
use crate::topic::Topic;

/// The node with the shortest timeout wins half of the time.
pub(super) const CASES: [(ElectionKind, usize); 4] = [
    (ElectionKind::Unopposed, 1),
    (ElectionKind::FirstArrivesFirst, 1),
    (ElectionKind::SecondArrivesFirst, 1),
    (ElectionKind::FirstIsBehind, 1),
];

/// All times are multiples of this, so that they can be added in one's head.
const GRID_MS: u64 = 10;

/// The number of consecutive times among which a student chooses.
const CHOICES: u64 = 6;

/// The most sets of numbers that are drawn in search of one with the chosen kind.
const MAX_DRAWS: usize = 500;

/// How the election goes. The *first* and *second* nodes are those with the two shortest timeouts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ElectionKind {
    /// Only the first node stands.
    Unopposed,
    /// The first two nodes stand in the same term, and the third votes for the first.
    FirstArrivesFirst,
    /// The first two nodes stand in the same term, and the third votes for the second.
    SecondArrivesFirst,
    /// The first node is refused for its log, and the second wins the next term.
    FirstIsBehind,
}

impl Case for ElectionKind {
    fn topic(self) -> Topic {
        Topic::Timing
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let nodes = dice.shuffled(NodeId::first(3));
        let mut log = random_log(2 + dice.position(3), dice);
        // The less up-to-date log is as often longer as shorter.
        let term = *log.last()?;
        let mut outdated = log.clone();
        outdated.resize(log.len() + 2 * dice.position(2), term);
        log.push(term + 1);
        let behind = match self {
            Self::FirstIsBehind => 0,
            Self::Unopposed => 1 + dice.position(2),
            Self::FirstArrivesFirst | Self::SecondArrivesFirst => 2,
        };
        let mut race = Race {
            election_kind: self,
            nodes,
            log,
            outdated,
            behind,
            asked: dice.position(2),
            timeouts: [0; 3],
            delays: [0; 3],
            earlier_choices: dice.below(CHOICES),
        };
        for _ in 0..MAX_DRAWS {
            let first = GRID_MS * (15 + dice.below(10));
            let second = first + GRID_MS * (1 + dice.below(4));
            race.timeouts = [first, second, first + GRID_MS * (5 + dice.below(6))];
            race.delays = [(); 3].map(|()| GRID_MS * (1 + dice.below(5)));
            if race.takes_its_course() {
                return Some(Rc::new(race));
            }
        }
        None
    }
}

/// Three nodes, each known by its *place* in the order of their timeouts.
#[derive(Debug)]
struct Race {
    election_kind: ElectionKind,
    nodes: Vec<NodeId>,
    log: Vec<u64>,
    /// A less up-to-date log.
    outdated: Vec<u64>,
    /// The place of the one node that has the `outdated` log.
    behind: usize,
    /// The place of the node that the question names.
    asked: usize,
    timeouts: [u64; 3],
    /// The delay of each link, by the place of the node that it does not touch.
    delays: [u64; 3],
    /// The number of offered times before the right one.
    earlier_choices: u64,
}

impl Race {
    fn delay(&self, one: usize, other: usize) -> u64 {
        self.delays[3 - one - other]
    }

    /// When a candidate's request arrives.
    fn arrival(&self, from: usize, to: usize) -> u64 {
        self.timeouts[from] + self.delay(from, to)
    }

    fn winner(&self) -> usize {
        usize::from(matches!(
            self.election_kind,
            ElectionKind::SecondArrivesFirst | ElectionKind::FirstIsBehind
        ))
    }

    /// The delays from a candidate to its nearer peer and to the farther one.
    fn distances(&self, candidate: usize) -> (u64, u64) {
        let rival = self.delay(0, 1);
        let third = self.delay(candidate, 2);
        (rival.min(third), rival.max(third))
    }

    /// The delay between the winner and the node whose vote decides.
    fn deciding_delay(&self) -> u64 {
        match self.election_kind {
            ElectionKind::Unopposed | ElectionKind::FirstIsBehind => {
                self.distances(self.winner()).0
            }
            ElectionKind::FirstArrivesFirst | ElectionKind::SecondArrivesFirst => {
                self.delay(self.winner(), 2)
            }
        }
    }

    fn elected_at(&self) -> u64 {
        self.timeouts[self.winner()] + 2 * self.deciding_delay()
    }

    /// Whether the election goes as its kind says. No comparison may be a tie, the third node must not stand, and the first
    /// must not stand twice.
    fn takes_its_course(&self) -> bool {
        let winner = self.winner();
        let [first, second, third] = self.timeouts;
        let fits = match self.election_kind {
            ElectionKind::Unopposed | ElectionKind::FirstIsBehind => self.arrival(0, 1) < second,
            ElectionKind::FirstArrivesFirst | ElectionKind::SecondArrivesFirst => {
                second < self.arrival(0, 1) && self.arrival(winner, 2) < self.arrival(1 - winner, 2)
            }
        };
        fits && self.arrival(winner, 2) < third && self.elected_at() + self.delay(0, 1) < 2 * first
    }

    fn answer(&self, winner: usize, time: u64) -> Answer {
        Answer::new(vec![Value::Flag(winner == self.asked), Value::Number(time)])
    }

    fn log_of(&self, place: usize) -> &[u64] {
        if place == self.behind {
            &self.outdated
        } else {
            &self.log
        }
    }

    /// The places of n1, n2 and n3.
    fn places(&self) -> [usize; 3] {
        let mut places = [0, 1, 2];
        places.sort_by_key(|place| self.nodes[*place]);
        places
    }

    /// The ends and the delay of each link.
    fn links(&self) -> [(NodeId, NodeId, u64); 3] {
        let [n1, n2, n3] = self.places();
        [(n1, n2), (n1, n3), (n2, n3)]
            .map(|(one, other)| (self.nodes[one], self.nodes[other], self.delay(one, other)))
    }

    /// Why the winner wins.
    fn decision(&self) -> Reason {
        let first = self.nodes[0];
        let second = self.nodes[1];
        let winner = self.winner();
        let sum = |from: usize, to| format!("{} + {}", self.timeouts[from], self.delay(from, to));
        let in_time = format!("{} < {}", sum(0, 1), self.timeouts[1]);
        match self.election_kind {
            ElectionKind::Unopposed => Reason::new(
                wording!(
                    "The requests of {first} arrive before another node times out.",
                    first = first
                ),
                in_time,
            ),
            ElectionKind::FirstIsBehind => Reason::new(
                wording!(
                    "{first} is refused because of its log. Refusing a vote does not reset a timer, so {second} stands on time, in the next term.",
                    first = first,
                    second = second
                ),
                in_time,
            ),
            ElectionKind::FirstArrivesFirst | ElectionKind::SecondArrivesFirst => Reason::new(
                wording!(
                    "{first} and {second} stand in the same term, so the request that reaches {third} first decides.",
                    first = first,
                    second = second,
                    third = self.nodes[2]
                ),
                format!("{} < {}", sum(winner, 2), sum(1 - winner, 2)),
            ),
        }
    }

    fn option(&self, winner: usize, time: u64) -> (Wording, Answer) {
        (
            format!("{}, {time} ms", self.nodes[winner]).into(),
            self.answer(winner, time),
        )
    }
}

impl Subject for Race {
    fn content(&self, dice: &mut Dice) -> Content {
        let winner = self.winner();
        let time = self.elected_at();
        let row = |place: usize| ShownNode {
            facts: vec![Field::new(
                "electionTimeout",
                format!("{} ms", self.timeouts[place]),
            )],
            ..ShownNode::plain(self.nodes[place], self.log_of(place))
        };
        let links = self
            .links()
            .map(|(one, other, delay)| format!("{one}–{other}\u{a0}{delay}\u{a0}ms"));
        let times = (0..CHOICES).map(|step| time + GRID_MS * step - GRID_MS * self.earlier_choices);
        let other_time = dice
            .pick(times.clone().filter(|other| *other != time))
            .expect("there are several choices");
        let options = [time, other_time].map(|at| [self.option(0, at), self.option(1, at)]);
        let right = self.answer(winner, time);
        let round_trip = Reason::new(
            wording!(
                "Among three nodes, a candidate wins as soon as the first vote from another node has come back."
            ),
            format!(
                "{} + 2 × {} = {time}",
                self.timeouts[winner],
                self.deciding_delay()
            ),
        );
        Content {
            prompt: wording!(
                "Three followers in the same term start their timers at 0 ms. Only messages take time, each way: {delays}.",
                delays = links.join(", ")
            ),
            rows: self.places().map(row).to_vec(),
            message: None,
            parts: vec![
                Part::new(
                    wording!(
                        "Does {node} become the first leader?",
                        node = self.nodes[self.asked]
                    ),
                    Input::yes_or_no(),
                ),
                Part::new(
                    wording!("After how many milliseconds is there a leader?"),
                    Input::numbers(times),
                ),
            ],
            reasons: vec![self.decision(), round_trip],
            poll: Poll::new(
                wording!("Who becomes the first leader, and when?"),
                dice.shuffled(options.concat()),
                &right,
            ),
            right,
        }
    }

    fn mistakes(&self, _: &Answer) -> Vec<Mistake> {
        let winner = self.winner();
        let loser = 1 - self.winner();
        let (near, far) = self.distances(winner);
        let after = |place: usize, wait| self.answer(place, self.timeouts[place] + wait);
        let wrong_winner = match self.election_kind {
            ElectionKind::FirstIsBehind if self.outdated.len() > self.log.len() => {
                misconception::described(RuleChange::VoteForLongestLog)
            }
            ElectionKind::FirstIsBehind => misconception::described(RuleChange::VoteForAnyLog),
            _ => wording!("You did not work out when each request arrives."),
        };
        vec![
            Mistake::new(after(loser, 2 * self.distances(loser).0), wrong_winner),
            Mistake::new(
                after(winner, self.deciding_delay()),
                wording!("You forgot that the vote has to travel back."),
            ),
            Mistake::new(
                after(winner, 2 * near),
                wording!("You counted on a candidate, which has voted for itself."),
            ),
            Mistake::new(
                after(winner, 2 * far),
                misconception::described(RuleChange::WaitForAllReplicas),
            ),
        ]
    }

    fn demonstration(&self, _: &Answer) -> Demonstration {
        let node = self.nodes[self.winner()];
        let time = self.elected_at();
        let logs = self.places().map(|place| joined(self.log_of(place), ""));
        let links = self
            .links()
            .map(|(one, other, delay)| format!("link {one} {other} latency {delay}ms..{delay}ms"));
        let timeouts = self
            .places()
            .map(|place| format!("{} {}ms", self.nodes[place], self.timeouts[place]));
        let act = Act {
            text: wording!(
                "{node} is elected after {time} ms.",
                node = node,
                time = time
            ),
            lines: format!(
                "picture sequence\ndisk all sync 0ms\n{}\nset manual off\nelection-timeout {}\nuntil leader\nexpect leader {node} and time = {time}ms",
                links.join("\n"),
                timeouts.join(" ")
            ),
        };
        Demonstration {
            start: format!("{}; term {}", logs.join(" "), self.log[self.log.len() - 1]),
            has_logs: true,
            acts: vec![act],
        }
    }
}
