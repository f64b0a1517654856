//! Reads the settings at the start of a lesson, and those after `again`.

use glassraft_base::MAX_PROGRAM_NODES;
use glassraft_console::{notation, parse_settings_of};
use glassraft_run::systems;
use glassraft_world::{DurationRange, MAX_NODES, Setup, SystemKind};

use super::markdown::LocatedText;
use super::opening::{LOGS, NamedValue, Opening, named_values};
use super::paper;
use super::text::Text;
use super::{LessonError, ViewKind};

const NAMES: [&str; 11] = [
    "title", "minutes", "paper", "system", "nodes", LOGS, "seed", "settings", "picture",
    "audience", "remember",
];

/// What the `name: value` lines at the start of a lesson say. [`super::Lesson`] explains the fields.
#[derive(Debug, Default)]
pub(super) struct Header {
    pub(super) title: String,
    pub(super) minutes: u32,
    pub(super) paper: Vec<String>,
    pub(super) systems: Vec<SystemKind>,
    pub(super) setup: Setup,
    pub(super) opening: Opening,
    pub(super) seed: u64,
    pub(super) latency: Option<DurationRange>,
    pub(super) counts_from_zero: bool,
    pub(super) picture: Option<ViewKind>,
    pub(super) is_for_beginners: bool,
    pub(super) remember: Option<LocatedText>,
}

impl Header {
    /// Reads the settings that follow the line `first`.
    pub(super) fn read(first: usize, settings: &str) -> Result<Self, LessonError> {
        let mut header = Self {
            systems: vec![SystemKind::Etcd],
            seed: 1,
            ..Self::default()
        };
        let mut named = named_values(first, settings, &NAMES);
        // The table and the systems decide what the others may say.
        named.sort_by_key(|setting| (setting.name != LOGS, setting.name != "system"));
        for NamedValue { line, name, value } in named {
            header.set(line, name, &value)?;
        }
        Ok(header)
    }

    fn set(&mut self, line: usize, name: &str, value: &str) -> Result<(), LessonError> {
        let located = |reason: String| LessonError::new(line, reason);
        let error = |expected: &str| located(format!("`{value}' is not {expected}"));
        let is_for_programs = self.systems == [SystemKind::Maelstrom];
        match name {
            "title" => value.clone_into(&mut self.title),
            "minutes" => {
                let minutes = value.parse().ok();
                self.minutes = minutes.ok_or_else(|| error("a number of minutes"))?;
            }
            "paper" => {
                let sections = paper::sections(value);
                self.paper = sections.ok_or_else(|| error(paper::EXPECTED))?;
            }
            "nodes" | "node-count" if is_for_programs => {
                let nodes = value
                    .parse()
                    .ok()
                    .filter(|count| (1..=MAX_PROGRAM_NODES).contains(count));
                self.setup.nodes = nodes.ok_or_else(|| error("a number from 1 to 25"))?;
                self.counts_from_zero = name == "node-count";
            }
            "latency" if is_for_programs => {
                let range = notation::parse_range(value);
                self.latency =
                    Some(range.ok_or_else(|| error("a duration, such as 100ms or 40ms..120ms"))?);
            }
            "nodes" => {
                let nodes = number_of_nodes(value);
                self.setup.nodes = nodes.ok_or_else(|| error(NUMBER_OF_NODES))?;
                self.opening
                    .check_nodes(self.setup.nodes)
                    .map_err(located)?;
            }
            LOGS => {
                self.opening.read_table(line, value)?;
                self.setup.nodes = self.opening.nodes().unwrap_or(self.setup.nodes);
                self.systems = vec![SystemKind::Raft];
                self.picture = Some(ViewKind::Logs);
            }
            "system" => {
                let known: Vec<SystemKind> = systems::with_programs().collect();
                self.systems = read_systems(line, value, &known)?;
                if self.systems.len() > 1 && self.systems.contains(&SystemKind::Maelstrom) {
                    let own = SystemKind::Maelstrom.name();
                    return Err(located(format!(
                        "`{own}' cannot be combined with other systems"
                    )));
                }
                self.opening.check_systems(&self.systems).map_err(located)?;
            }
            "seed" => {
                let seed = value.parse().ok();
                self.seed = seed.ok_or_else(|| error("a whole number below 2^64"))?;
            }
            "settings" => {
                let options = &mut self.setup.options;
                let settings = &mut self.opening.settings;
                parse_settings_of(&self.systems, value, options, settings).map_err(located)?;
            }
            "picture" => {
                self.picture = Some(ViewKind::read(value, &self.systems).map_err(located)?);
            }
            "audience" if value == "beginners" => self.is_for_beginners = true,
            "audience" => return Err(error("an audience; the only one is `beginners'")),
            "remember" => {
                let text = Text::plain(value);
                self.remember = (!value.is_empty()).then_some(LocatedText { line, text });
            }
            "" => {}
            other => {
                let [most @ .., last] = NAMES;
                let known = most.join(", ");
                return Err(located(format!(
                    "`{other}' is not a lesson setting; the settings are {known} and {last}"
                )));
            }
        }
        Ok(())
    }
}

pub(crate) const NUMBER_OF_NODES: &str = "a number from 1 to 15";

pub(crate) fn number_of_nodes(text: &str) -> Option<u8> {
    let nodes = text.parse().ok();
    nodes.filter(|nodes| (1..=MAX_NODES).contains(nodes))
}

/// Changes a start by what follows `again` in a line: `nodes 4`, then the settings of the nodes, then `logs TABLE`.
pub(super) fn change_start(
    setup: &mut Setup,
    opening: &mut Opening,
    line: usize,
    text: &str,
) -> Result<(), LessonError> {
    let located = |reason: String| LessonError::new(line, reason);
    let mut settings = text;
    if let Some((before, table)) = text.split_once(LOGS) {
        opening.read_table(line, table.trim_start_matches(':'))?;
        opening.check_systems(&[setup.system]).map_err(located)?;
        setup.nodes = opening.nodes().unwrap_or(setup.nodes);
        settings = before.trim_end();
    }
    if let Some(nodes) = settings.strip_prefix("nodes ") {
        let (number, rest) = nodes.split_once(' ').unwrap_or((nodes, ""));
        setup.nodes = number_of_nodes(number)
            .ok_or_else(|| located(format!("`{number}' is not {NUMBER_OF_NODES}")))?;
        opening.check_nodes(setup.nodes).map_err(located)?;
        settings = rest.trim_start();
    }
    if settings.is_empty() {
        return Ok(());
    }
    parse_settings_of(
        &[setup.system],
        settings,
        &mut setup.options,
        &mut opening.settings,
    )
    .map_err(located)
}

/// Reads names of systems, with commas between them.
pub(crate) fn read_systems(
    line: usize,
    names: &str,
    known: &[SystemKind],
) -> Result<Vec<SystemKind>, LessonError> {
    let system = |name: &str| {
        let is_named = |system: &&SystemKind| {
            system.name() == name || **system == SystemKind::Raft && name == system.id()
        };
        known.iter().find(is_named).copied().ok_or_else(|| {
            let known = known
                .iter()
                .map(|system| system.name())
                .collect::<Vec<_>>()
                .join(", ");
            LessonError::new(
                line,
                format!("`{name}' is not a known system; the systems are {known}"),
            )
        })
    };
    let mut systems = Vec::new();
    for name in names.split(',').map(str::trim) {
        let system = system(name)?;
        if systems.contains(&system) {
            return Err(LessonError::new(line, format!("`{name}' occurs twice")));
        }
        systems.push(system);
    }
    Ok(systems)
}
