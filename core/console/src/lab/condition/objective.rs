//! Conditions over time: `for`, `while`, `then`, `ever`, `never`, `always` and `or`.

use std::fmt;

use crate::lab::arguments::{Arguments, LabError};
use crate::notation::{self, short_seconds};
use crate::shell::{lexer, words};
use glassraft_base::Micros;
use glassraft_base::text::tenths;
use glassraft_base::{Wording, wording};
use glassraft_run::Frame;
use glassraft_world::EventId;

use super::{Condition, ConditionContext};

/// The maximum number of parts that `then` joins.
const MAX_STAGES: usize = 8;

/// The maximum number of alternatives that `or` joins.
const MAX_ROUTES: usize = 4;

/// What has to happen, on any one of several routes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Objective(
    /// The alternative routes. There is at least one.
    Vec<Route>,
);

/// How far a run has come in an [`Objective`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The progress on each route, once the objective has looked at a moment.
    places: Vec<Place>,
    /// The index of the first route that is met.
    met: Option<usize>,
}

/// What has to happen, stage by stage. A plain condition is a route of one stage.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Route(
    /// The stages in their order. There is at least one.
    Vec<Stage>,
);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Stage {
    tense: Tense,
    condition: Condition,
    span: Span,
}

/// At which moments a condition has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tense {
    Now,
    Ever,
    Never,
    Always,
}

const TENSES: [(&str, Tense); 3] = [
    ("ever", Tense::Ever),
    ("never", Tense::Never),
    ("always", Tense::Always),
];

#[derive(Clone, Debug, PartialEq, Eq)]
enum Span {
    Instant,
    /// The condition has held without a break for this time, in µs.
    For(Micros),
    /// This other condition holds, and only what has happened since it began to hold counts.
    While(Condition),
}

/// How far a run has come in a [`Route`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Place {
    /// The index of the present stage.
    stage: usize,
    /// The first event after the stage before was met.
    entered: Option<EventId>,
    /// The next event and the time when the condition of `for`, or the one after `while`, began to hold.
    held_since: Option<(EventId, Micros)>,
    /// What was seen at the moment that has decided `ever`, `never` or `always`.
    decided: Option<Wording>,
}

impl From<Condition> for Objective {
    fn from(condition: Condition) -> Self {
        Self(vec![Route(vec![Stage {
            tense: Tense::Now,
            condition,
            span: Span::Instant,
        }])])
    }
}

impl Objective {
    /// Parses a whole line. It can name the nodes of `frame`.
    pub fn parse_line(line: &str, frame: &Frame) -> Result<Self, String> {
        let words = lexer::split(line)
            .and_then(|split| words::words_and_symbols(&split.tokens))
            .map_err(|error| error.to_string())?;
        let args = &mut Arguments::new(&words, frame);
        let parsed =
            Self::parse_alternatives(args).and_then(|objective| args.end().map(|()| objective));
        parsed.map_err(|error| error.message)
    }

    /// Parses a single route, and leaves the arguments after it.
    pub(crate) fn parse(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        Ok(Self(vec![Route::parse(args)?]))
    }

    /// Parses routes joined by `or`, which only the goals of tasks can have.
    fn parse_alternatives(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let mut routes = vec![Route::parse(args)?];
        while args.take("or") {
            if routes.len() == MAX_ROUTES {
                let message = format!("`or' can join at most {MAX_ROUTES} alternatives");
                return Err(LabError::usage(message));
            }
            routes.push(Route::parse(args)?);
        }
        Ok(Self(routes))
    }

    /// The condition, if the objective is about one moment and has no alternatives.
    pub(crate) fn as_plain(&self) -> Option<&Condition> {
        if self.0.len() != 1 {
            return None;
        }
        self.0[0].as_plain()
    }

    /// Whether the objective has `never` or `always`, which hold from the start.
    pub(crate) fn has_prohibition(&self) -> bool {
        self.stages().any(Stage::is_prohibition)
    }

    /// Whether the objective asks if a property is violated.
    pub fn is_about_promises(&self) -> bool {
        let mut conditions = self.stages().flat_map(Stage::conditions);
        conditions.any(Condition::is_about_promises)
    }

    fn stages(&self) -> impl Iterator<Item = &Stage> {
        self.0.iter().flat_map(|route| &route.0)
    }

    /// Looks at the next moment of a run. Returns whether the objective is met.
    pub fn advance(&self, progress: &mut Progress, context: ConditionContext<'_>) -> bool {
        progress.met = None;
        progress.places.resize_with(self.0.len(), Place::default);
        for (index, (route, place)) in self.0.iter().zip(&mut progress.places).enumerate() {
            if route.advance(place, context) {
                progress.met.get_or_insert(index);
            }
        }
        progress.met.is_some()
    }

    /// Whether the objective can no longer be met, whatever follows. `false` means only that this is not known.
    pub fn is_lost(&self, progress: &Progress, context: ConditionContext<'_>) -> bool {
        let is_closed =
            |(route, place): (&Route, &Place)| route.0[place.stage].is_lost(place, context);
        !progress.places.is_empty() && self.0.iter().zip(&progress.places).all(is_closed)
    }

    /// What there is to see on the route that is met, or else on the one that is closest to its end, in a few words.
    pub fn seen(&self, progress: &Progress, context: ConditionContext<'_>) -> Wording {
        let places = progress.places.iter().enumerate();
        let begun = places.filter(|(index, place)| *index == 0 || place.stage > 0);
        let closest = begun.min_by_key(|(index, place)| self.0[*index].0.len() - place.stage);
        let index = progress
            .met
            .or(closest.map(|(index, _)| index))
            .unwrap_or(0);
        self.0[index].seen(
            progress.places.get(index).unwrap_or(&Place::default()),
            context,
        )
    }

    /// The next time after `at` at which the answer can change even if no event happens.
    pub fn next_check_at(&self, progress: &Progress, at: Micros) -> Option<Micros> {
        let start = Place::default();
        let routes = self
            .0
            .iter()
            .zip(progress.places.iter().chain(std::iter::repeat(&start)));
        routes
            .filter_map(|(route, place)| route.next_check_at(place, at))
            .min()
    }
}

impl Route {
    /// Parses stages joined by `then`, and leaves the arguments after them.
    fn parse(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let mut stages = vec![Stage::parse(args)?];
        while args.take("then") {
            if stages.iter().any(Stage::is_prohibition) {
                let message = "`then' cannot follow `never' or `always', because they never end";
                return Err(LabError::usage(message));
            }
            if stages.len() == MAX_STAGES {
                let message = format!("`then' can join at most {MAX_STAGES} conditions");
                return Err(LabError::usage(message));
            }
            stages.push(Stage::parse(args)?);
        }
        Ok(Self(stages))
    }

    /// The condition, if the route is about one moment.
    fn as_plain(&self) -> Option<&Condition> {
        match &self.0[..] {
            [stage] if stage.tense == Tense::Now && stage.span == Span::Instant => {
                Some(&stage.condition)
            }
            _ => None,
        }
    }

    /// Looks at the next moment of a run. Returns whether the route is met.
    fn advance(&self, progress: &mut Place, context: ConditionContext<'_>) -> bool {
        loop {
            let is_met = self.0[progress.stage].advance(progress, context);
            if !is_met || progress.stage + 1 == self.0.len() {
                return is_met;
            }
            *progress = Place {
                stage: progress.stage + 1,
                entered: Some(EventId(context.frame.events)),
                ..Place::default()
            };
        }
    }

    /// What there is to see of the present stage, in a few words.
    fn seen(&self, progress: &Place, context: ConditionContext<'_>) -> Wording {
        let decided = progress.decided.clone();
        decided.unwrap_or_else(|| self.0[progress.stage].seen(progress, context))
    }

    /// The next time after `at` at which the answer can change even if no event happens.
    fn next_check_at(&self, progress: &Place, at: Micros) -> Option<Micros> {
        let stage = &self.0[progress.stage];
        let end = match (&stage.span, progress.held_since) {
            (Span::For(us), Some((_, since))) => Some(since.saturating_add(*us)),
            _ => None,
        };
        let times = stage.conditions().filter_map(|one| one.next_check_at(at));
        times.chain(end.filter(|time| *time > at)).min()
    }
}

impl Stage {
    /// `[ever|never|always] CONDITION [for TIME | while CONDITION]`.
    fn parse(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let named = TENSES.iter().find(|(name, _)| args.take(name));
        let condition = Condition::parse(args)?;
        let span = if args.take("for") {
            Span::For(args.time_us()?)
        } else if args.take("while") {
            Span::While(Condition::parse(args)?)
        } else {
            Span::Instant
        };
        Ok(Self {
            tense: named.map_or(Tense::Now, |(_, tense)| *tense),
            condition,
            span,
        })
    }

    fn is_prohibition(&self) -> bool {
        matches!(self.tense, Tense::Never | Tense::Always)
    }

    fn conditions(&self) -> impl Iterator<Item = &Condition> {
        let second = match &self.span {
            Span::While(condition) => Some(condition),
            Span::Instant | Span::For(_) => None,
        };
        [&self.condition].into_iter().chain(second)
    }

    fn advance(&self, progress: &mut Place, context: ConditionContext<'_>) -> bool {
        if progress.decided.is_none() {
            let holds = self.holds_now(progress, context.since(progress.entered));
            match (self.tense, holds) {
                (Tense::Now, _) => return holds,
                (Tense::Ever | Tense::Never, true) | (Tense::Always, false) => {
                    let seen = self.seen(progress, context);
                    let time = Wording::Amount(tenths(context.at));
                    progress.decided =
                        Some(wording!("at {time}: {seen}", time = time, seen = seen));
                }
                _ => {}
            }
        }
        if self.is_prohibition() {
            progress.decided.is_none() && !self.conditions().any(|one| one.is_undecided(context))
        } else {
            progress.decided.is_some()
        }
    }

    fn is_lost(&self, progress: &Place, context: ConditionContext<'_>) -> bool {
        match (&progress.decided, &self.span) {
            (Some(_), _) => self.is_prohibition(),
            // A count begins anew whenever the condition after `while` does.
            (None, Span::While(_)) => false,
            (None, _) => {
                !self.is_prohibition()
                    && self.condition.is_exceeded(context.since(progress.entered))
            }
        }
    }

    fn holds_now(&self, progress: &mut Place, context: ConditionContext<'_>) -> bool {
        let mut held_since = |condition: &Condition| {
            let now = (EventId(context.frame.events), context.at);
            let since = progress.held_since.unwrap_or(now);
            progress.held_since = condition.holds(context).then_some(since);
            progress.held_since
        };
        match &self.span {
            Span::Instant => self.condition.holds(context),
            Span::For(us) => held_since(&self.condition)
                .is_some_and(|(_, since)| context.at.saturating_sub(since) >= *us),
            Span::While(other) => held_since(other)
                .is_some_and(|(event, _)| self.condition.holds(context.since(Some(event)))),
        }
    }

    fn seen(&self, progress: &Place, whole: ConditionContext<'_>) -> Wording {
        let context = whole.since(progress.entered);
        let period = progress
            .entered
            .map_or(wording!("yet"), |_| wording!("since then"));
        match (&self.span, progress.held_since) {
            (Span::For(us), Some((_, since))) if context.at.saturating_sub(since) < *us => {
                let seen = self.condition.seen(context, period);
                let time = Wording::Amount(short_seconds(*us));
                wording!("{seen}, but not yet for {time}", seen = seen, time = time)
            }
            (Span::While(_), Some((event, _))) => self
                .condition
                .seen(whole.since(Some(event)), wording!("since then")),
            (Span::While(other), None) if self.condition.holds(context) => {
                other.seen(context, period)
            }
            _ => self.condition.seen(context, period),
        }
    }
}

/// The objective as it is typed.
impl fmt::Display for Objective {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let routes: Vec<String> = self.0.iter().map(Route::to_string).collect();
        f.write_str(&routes.join(" or "))
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, stage) in self.0.iter().enumerate() {
            f.write_str(if index == 0 { "" } else { " then " })?;
            if let Some((name, _)) = TENSES.iter().find(|(_, tense)| *tense == stage.tense) {
                write!(f, "{name} ")?;
            }
            stage.condition.fmt(f)?;
            match &stage.span {
                Span::Instant => {}
                Span::For(us) => write!(f, " for {}", notation::time(*us))?,
                Span::While(other) => write!(f, " while {other}")?,
            }
        }
        Ok(())
    }
}
