//! The parts of the app that other modules name: views, tabs, dialogs, export formats.

use glassraft_run::Run;
use glassraft_share::export;
use glassraft_world::EventId;

/// How much of the app is shown. The end of the address selects it, as in `#seed=7&view=embed`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PageView {
    /// The whole app.
    #[default]
    Full,
    /// The view and a few buttons, for a frame in another page.
    Embedded,
    /// The view in large letters, for a class.
    Presenting,
}

impl PageView {
    /// Splits the view from the fragment of an address.
    pub fn split(fragment: &str) -> (&str, Self) {
        for view in [Self::Embedded, Self::Presenting] {
            let ending = view.ending();
            // The view may also stand alone.
            let is_all = ending.strip_prefix('&') == Some(fragment);
            let rest = is_all.then_some("");
            if let Some(rest) = rest.or_else(|| fragment.strip_suffix(ending)) {
                return (rest, view);
            }
        }
        (fragment, Self::Full)
    }

    /// Adds the view to a fragment without one.
    pub fn add_to(self, fragment: &str) -> String {
        format!("{fragment}{}", self.ending())
    }

    fn ending(self) -> &'static str {
        match self {
            Self::Full => "",
            Self::Embedded => "&view=embed",
            Self::Presenting => "&view=present",
        }
    }
}

/// A dialog over the app.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageDialog {
    /// Keys and legend.
    Help,
    /// The explanation of the legend's mark with this id.
    Mark(&'static str),
    /// The explanations of all marks on the screen, one after the other.
    Tour,
    /// The parts of the open lecture.
    Outline,
    /// Saved sessions.
    Sessions,
    /// Links, files and exports.
    Share,
}

/// A tool in the drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The drawer shows only the console, which also stays beside every other tool.
    Console,
    /// The data of all nodes, the watches and leases, and the checked properties.
    Tables,
    /// The list of events, the ways to reach a moment, and the branches.
    Events,
    /// Faults, clients, members and settings.
    Lab,
}

impl Tab {
    /// All tabs, in the order in which the app shows them.
    pub const ALL: [Self; 4] = [Self::Console, Self::Lab, Self::Events, Self::Tables];

    /// Reads a name from local storage, which may be that of a tab that is now a part of another.
    pub fn from_stored(name: &str) -> Option<Self> {
        match name {
            "tab-time" => Some(Self::Events),
            "tab-streams" => Some(Self::Tables),
            _ => Self::ALL.into_iter().find(|tab| tab.test_id() == name),
        }
    }

    /// The name for tests and in local storage.
    pub fn test_id(self) -> &'static str {
        match self {
            Self::Console => "tab-console",
            Self::Tables => "tab-tables",
            Self::Events => "tab-events",
            Self::Lab => "tab-lab",
        }
    }
}

/// A format for the events of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportFormat {
    /// The text trace.
    Text,
    /// One JSON object per line.
    JsonLines,
    /// A log for ShiViz.
    ShiViz,
    /// Trace events for Perfetto.
    Perfetto,
}

impl ExportFormat {
    /// All formats, in the order in which the app offers them.
    pub const ALL: [Self; 4] = [Self::Text, Self::JsonLines, Self::ShiViz, Self::Perfetto];

    /// The name of the downloaded file.
    pub fn file_name(self) -> &'static str {
        match self {
            Self::Text => "glassraft-trace.txt",
            Self::JsonLines => "glassraft-trace.jsonl",
            Self::ShiViz => "glassraft-shiviz.log",
            Self::Perfetto => "glassraft-perfetto.json",
        }
    }

    /// The media type of the file.
    pub fn media_type(self) -> &'static str {
        match self {
            Self::Text | Self::ShiViz => "text/plain",
            Self::JsonLines => "application/jsonl",
            Self::Perfetto => "application/json",
        }
    }

    /// The name for tests.
    pub fn test_id(self) -> &'static str {
        match self {
            Self::Text => "export-text",
            Self::JsonLines => "export-jsonl",
            Self::ShiViz => "export-shiviz",
            Self::Perfetto => "export-perfetto",
        }
    }

    /// Writes all recorded events of a run.
    pub fn write(self, run: &Run) -> String {
        let mut text = String::new();
        let events = run.trace().since(EventId(0));
        // Writing to a string cannot fail.
        let _infallible = match self {
            Self::Text => export::text(&mut text, events),
            Self::JsonLines => export::json_lines(&mut text, events),
            Self::ShiViz => export::shiviz(&mut text, events),
            Self::Perfetto => export::perfetto(&mut text, events),
        };
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_view_is_the_end_of_the_address() {
        for (fragment, rest, view) in [
            ("", "", PageView::Full),
            ("seed=7", "seed=7", PageView::Full),
            ("seed=7&view=embed", "seed=7", PageView::Embedded),
            (
                "scene=a&pause=2&view=present",
                "scene=a&pause=2",
                PageView::Presenting,
            ),
            ("view=embed", "", PageView::Embedded),
            ("seed=7&view=other", "seed=7&view=other", PageView::Full),
        ] {
            assert_eq!(PageView::split(fragment), (rest, view), "{fragment}");
        }
        let address = PageView::Embedded.add_to("seed=7");
        assert_eq!(PageView::split(&address), ("seed=7", PageView::Embedded));
    }
}
