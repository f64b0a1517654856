//! An experiment as a line, `failover nodes=3 timeout=150..155/150..300`, and as an address.

use std::fmt;
use std::str::FromStr;

use glassraft_base::{Wording, wording};

use crate::experiment::{Experiment, MAX_LINES};
use crate::figure16::Preset;
use crate::parameter::{Parameter, not_one_of, quoted, whole_number};
use crate::settings::Kind;

/// The most trials in a series of an address or a lecture, which the app has to run and draw.
pub const MAX_CHART_TRIALS: u32 = 10_000;

const KEY: &str = "experiment";

/// Separates the values of several lines. A comma would turn the 7,5 of many languages into two.
const SEPARATOR: &str = "/";

/// The parameters of an address that say how the app is shown.
const OF_VIEW: [&str; 5] = ["lang", "picture", "view", "at", "answers"];

impl Experiment {
    /// The names of all kinds and presets.
    #[must_use]
    pub fn names() -> Vec<&'static str> {
        [
            &Kind::ALL.map(Kind::name)[..],
            &Preset::ALL.map(Preset::name),
        ]
        .concat()
    }

    /// Reads the name of a kind or a preset, and the settings that differ from it.
    ///
    /// # Errors
    /// A name is unknown or repeated, a value is invalid, or no majority would be left.
    pub fn read(name: &str, given: &[(&str, &str)], max_trials: u32) -> Result<Self, Wording> {
        let mut experiment = Self::named(name)?;
        experiment.check_names(given)?;
        let value = |wanted| {
            given
                .iter()
                .find(|(key, _)| *key == wanted)
                .map(|(_, text)| *text)
        };
        if let Some(text) = value("trials") {
            experiment.trials = whole_number("trials", text, &(1..=max_trials))?;
        }
        if let Some(text) = value("seed") {
            experiment.seed = whole_number("seed", text, &(0..=u64::MAX))?;
        }
        if value(Parameter::Timeout.name()).is_some() {
            // The lines of a preset differ in nothing else.
            experiment.lines.truncate(1);
        }
        for parameter in experiment.kind.parameters() {
            if let Some(text) = value(parameter.name()) {
                experiment.read_values(*parameter, text)?;
            }
        }
        Ok(experiment)
    }

    fn named(name: &str) -> Result<Self, Wording> {
        let british = name.replace("centers", "centres");
        let kind = Kind::ALL.into_iter().find(|it| it.name() == british);
        let preset = Preset::ALL.into_iter().find(|it| it.name() == name);
        kind.map(Self::new)
            .or(preset.map(Preset::experiment))
            .ok_or_else(|| not_one_of(KEY, name, &Self::names()))
    }

    fn check_names(&self, given: &[(&str, &str)]) -> Result<(), Wording> {
        let own = self.kind.parameters().iter().map(|it| it.name());
        let known: Vec<&str> = own.chain(["trials", "seed"]).collect();
        for (at, (name, _)) in given.iter().enumerate() {
            if !known.contains(name) {
                return Err(wording!(
                    "This experiment has no setting “{name}”. Its settings are: {allowed}.",
                    name = quoted(name),
                    allowed = known.join(", ")
                ));
            }
            if given[..at].iter().any(|(earlier, _)| earlier == name) {
                return Err(wording!(
                    "The setting “{name}” is given twice.",
                    name = *name
                ));
            }
        }
        Ok(())
    }

    fn read_values(&mut self, parameter: Parameter, text: &str) -> Result<(), Wording> {
        let values: Vec<&str> = match self.kind {
            Kind::Failover => text.split(SEPARATOR).collect(),
            Kind::WriteCost | Kind::DataCentres => vec![text],
        };
        if let [only] = self.lines[..] {
            self.lines = vec![only; values.len().min(MAX_LINES)];
        }
        if ![1, self.lines.len()].contains(&values.len()) {
            return Err(wording!(
                "“{name}” needs one value, or one for each line of the chart, which can have up to {most} lines.",
                name = parameter.name(),
                most = MAX_LINES
            ));
        }
        let mut pairs = self.lines.iter_mut().zip(values.iter().cycle());
        pairs.try_for_each(|(line, value)| parameter.read(value.trim(), line))
    }

    /// The fragment of the experiment's address.
    #[must_use]
    pub fn to_fragment(&self) -> String {
        format!("{KEY}={self}").replace(' ', "&")
    }

    /// Reads the decoded fragment of an address; `None` if it names no experiment.
    ///
    /// # Errors
    /// Fails in the same cases as [`Self::read`].
    pub fn from_fragment(fragment: &str) -> Option<Result<Self, Wording>> {
        let words = fragment.trim_start_matches('#').split('&');
        let mut given: Vec<_> = words
            .filter(|word| !word.is_empty())
            .map(name_and_value)
            .filter(|(key, _)| !OF_VIEW.contains(key))
            .collect();
        let (_, name) = given.remove(given.iter().position(|(key, _)| *key == KEY)?);
        Some(Self::read(name, &given, MAX_CHART_TRIALS))
    }

    fn values(&self, parameter: Parameter) -> String {
        let texts: Vec<String> = self.lines.iter().map(|line| parameter.text(line)).collect();
        // Some list has to tell the number of lines, even if they are all the same.
        let tells_count =
            parameter == Parameter::Timeout && self.lines.iter().all(|line| *line == self.lines[0]);
        if tells_count || texts.iter().any(|text| *text != texts[0]) {
            texts.join(SEPARATOR)
        } else {
            texts[0].clone()
        }
    }
}

fn name_and_value(word: &str) -> (&str, &str) {
    word.split_once('=').unwrap_or((word, ""))
}

impl FromStr for Experiment {
    type Err = Wording;

    fn from_str(line: &str) -> Result<Self, Wording> {
        let mut words = line.split_whitespace();
        let name = words.next().unwrap_or_default();
        let mut given = Vec::new();
        while let Some(word) = words.next() {
            // The options of the command line can be pasted as they are.
            given.push(match word.strip_prefix("--") {
                Some(option) if !option.contains('=') => (option, words.next().unwrap_or_default()),
                option => name_and_value(option.unwrap_or(word)),
            });
        }
        Self::read(name, &given, MAX_CHART_TRIALS)
    }
}

/// The line that reads as this experiment, without the default settings.
impl fmt::Display for Experiment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, usual) = match self.preset() {
            Some(preset) => (preset.name(), preset.experiment()),
            None => (self.kind.name(), Self::new(self.kind)),
        };
        f.write_str(name)?;
        for parameter in self.kind.parameters() {
            let values = self.values(*parameter);
            if values != usual.values(*parameter) {
                write!(f, " {}={values}", parameter.name())?;
            }
        }
        if self.trials != usual.trials {
            write!(f, " trials={}", self.trials)?;
        }
        if self.seed != usual.seed {
            write!(f, " seed={}", self.seed)?;
        }
        Ok(())
    }
}
