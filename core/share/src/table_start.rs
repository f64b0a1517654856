//! Runs that start from a table of logs, and their addresses: `logs=124+12+13&seed=1`.

use std::fmt;

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

use glassraft_base::NodeId;
use glassraft_logs::{Table, TableError};
use glassraft_raft::{RuleChanges, Settings, load_order};
use glassraft_run::{Recording, Run};
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Setup, SystemKind};

use super::address::{LOGS, parameters};
use super::start::{Start, quoted};

/// The signs of a table that would end or break a link in Markdown.
const ESCAPED: &AsciiSet = &CONTROLS.add(b'[').add(b']');

/// The names of parameters that say how a run is shown, and not which run it is.
const OF_VIEW: [&str; 5] = ["lang", "picture", "view", "at", "answers"];

/// The start of a run of the paper's Raft from a table of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableStart {
    table: Table,
    seed: u64,
    settings: Settings,
}

/// An address with `logs=` is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AddressError(Mistake);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Mistake {
    Table(TableError),
    Parameter(String),
}

impl AddressError {
    /// Why the table cannot be read; `None` if another part of the address is wrong.
    #[must_use]
    pub fn table_error(&self) -> Option<&TableError> {
        match &self.0 {
            Mistake::Table(error) => Some(error),
            Mistake::Parameter(_) => None,
        }
    }
}

impl fmt::Display for AddressError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Mistake::Table(error) => write!(f, "the table in the address cannot be read: {error}"),
            Mistake::Parameter(reason) => write!(f, "the address cannot be used: {reason}"),
        }
    }
}

impl std::error::Error for AddressError {}

impl TableStart {
    /// A start with the default settings.
    #[must_use]
    pub fn new(table: Table, seed: u64) -> Self {
        let settings = Settings::default();
        Self {
            table,
            seed,
            settings,
        }
    }

    /// A copy of this start with other settings.
    #[must_use]
    pub fn with_settings(self, settings: Settings) -> Self {
        Self { settings, ..self }
    }

    /// The table.
    #[must_use]
    pub fn table(&self) -> &Table {
        &self.table
    }

    /// The seed of the run's random numbers.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The settings of the nodes.
    #[must_use]
    pub fn settings(&self) -> Settings {
        self.settings
    }

    /// The run at time 0, whose frame shows the table.
    ///
    /// # Errors
    /// The table is impossible, so real nodes cannot start from it.
    pub fn run(&self) -> Result<Run, TableError> {
        let load = load_order(&self.table)?;
        let setup = Setup {
            nodes: self.table.nodes().last().map_or(1, NodeId::number),
            ..Setup::of_system(SystemKind::Raft)
        };
        let mut run = Run::new(setup, self.seed).expect("a table has no more nodes than a cluster");
        let settings = self.settings.changes().into_iter().map(Order::Set);
        // A setting beyond its limits is refused, and keeps its default.
        settings.for_each(|order| drop(run.act(order.action())));
        run.act(load.action())
            .expect("new nodes accept a table that was validated");
        Ok(run)
    }

    /// The recording of [`Self::run`].
    ///
    /// # Errors
    /// The table is impossible.
    pub fn recording(&self) -> Result<Recording, TableError> {
        Ok(self.run()?.recording().clone())
    }

    /// The fragment of a URL, with the settings. Manual mode is included only if both the timers and the sending are off.
    #[must_use]
    pub fn to_fragment(&self) -> String {
        let text = self.table.to_string().replace(' ', "+");
        let variants = [
            ("&no-op=on", self.settings.no_op()),
            ("&fast-back-up=on", self.settings.fast_back_up()),
            (
                "&manual=on",
                !self.settings.timers() && !self.settings.sending(),
            ),
        ];
        let mut chosen: String = variants
            .iter()
            .filter(|(_, is_on)| *is_on)
            .map(|(name, _)| *name)
            .collect();
        chosen.extend(
            self.settings
                .max_entries()
                .map(|most| format!("&max-entries={most}")),
        );
        if !self.settings.broken().is_empty() {
            chosen += &format!("&break={}", self.settings.broken());
        }
        format!(
            "{LOGS}{}{chosen}&seed={}",
            utf8_percent_encode(&text, ESCAPED),
            self.seed
        )
    }

    /// The text of the table in an address or its fragment, whether it can be read or not.
    #[must_use]
    pub fn text_in(address: &str) -> Option<String> {
        let all = parameters(address);
        let text = all
            .iter()
            .find_map(|parameter| parameter.strip_prefix(LOGS))?;
        Some(Self::decoded(text))
    }

    /// The text for the value of `logs=`. A plus stands for a space, unless it belongs to a configuration: then it lies
    /// between two spaces, or opens a bracket.
    #[must_use]
    pub fn decoded(value: &str) -> String {
        let marked = value.replace("+++", " + ");
        let parts: Vec<String> = marked
            .split(" + ")
            .map(|part| {
                let pieces: Vec<String> = part
                    .split("(+")
                    .map(|piece| piece.replace('+', " "))
                    .collect();
                pieces.join("(+")
            })
            .collect();
        // If the address has real spaces, a plus in it is a plus sign.
        let literal = value.contains(' ').then(|| value.to_owned());
        let mut readings = literal.into_iter().chain([parts.join(" + ")]);
        readings
            .find(|text| {
                text.parse()
                    .is_ok_and(|table: Table| table.has_membership())
            })
            .unwrap_or_else(|| value.replace('+', " "))
    }

    /// Reads an address or its fragment; `None` if it has no `logs=`. The table may be impossible.
    ///
    /// # Errors
    /// The table cannot be read, or another parameter is invalid.
    pub fn from_address(address: &str) -> Option<Result<Self, AddressError>> {
        let table = Self::text_in(address)?.parse().map_err(Mistake::Table);
        let start = table.and_then(|read| {
            let others = Self::new(read, 1).with_parameters(&parameters(address));
            others.map_err(Mistake::Parameter)
        });
        Some(start.map_err(AddressError))
    }

    fn with_parameters(mut self, parameters: &[String]) -> Result<Self, String> {
        let mut seen = Vec::new();
        for parameter in parameters.iter().filter(|it| !it.is_empty()) {
            let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            let must_be =
                |allowed: &str| format!("{name} is `{}', but must be {allowed}", quoted(value));
            let is_on = || match value {
                "on" | "off" => Ok(value == "on"),
                _ => Err(must_be("on or off")),
            };
            let rows = self.table.rows().len().to_string();
            match name {
                _ if OF_VIEW.contains(&name) => continue,
                _ if seen.contains(&name) => return Err(format!("`{name}' occurs twice")),
                "seed" => {
                    self.seed = Start::parse_seed(value).map_err(|error| error.to_string())?;
                }
                "no-op" => self.settings = self.settings.with(Setting::NoOp(is_on()?)),
                "fast-back-up" => self.settings = self.settings.with(Setting::FastBackUp(is_on()?)),
                "manual" => {
                    let acts = !is_on()?;
                    self.settings = self
                        .settings
                        .with(Setting::Timers(acts))
                        .with(Setting::Sending(acts));
                }
                "max-entries" => {
                    let number = value.parse().ok().filter(|it| (1..=1_000).contains(it));
                    let most = number.ok_or_else(|| must_be("a number from 1 to 1000"))?;
                    self.settings = self.settings.with(Setting::MaxEntries(Some(most)));
                }
                "break" => {
                    let broken = RuleChanges::read(&value.replace(['+', ' '], ","))?;
                    self.settings = self.settings.with_broken(broken);
                }
                "system" if value != SystemKind::Raft.id() => {
                    return Err(must_be("raft for a table"));
                }
                "nodes" if value != rows => return Err(must_be(&format!("{rows} for this table"))),
                "logs" | "system" | "nodes" => {}
                _ => {
                    return Err(format!(
                        "`{}' is not one of logs, no-op, fast-back-up, manual, max-entries, break and seed",
                        quoted(name)
                    ));
                }
            }
            seen.push(name);
        }
        Ok(self)
    }
}
