//! How a recording of a real Redis 7.0.15 is read.

use std::path::Path;

/// The part of a recording under one headline.
#[derive(Clone, Debug)]
pub(crate) struct Section {
    pub(crate) title: String,
    pub(crate) lines: Vec<String>,
}

/// The folder of the recordings.
const FOLDER: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/native/systems/redis/recordings"
);

/// The sections of a recording.
pub(crate) fn sections(file: &str) -> Vec<Section> {
    let text = std::fs::read_to_string(Path::new(FOLDER).join(file))
        .expect("the recording is in the repository");
    let mut sections: Vec<Section> = Vec::new();
    let mut lines = text.lines().peekable();
    while let Some(line) = lines.next() {
        if !line.starts_with("=====") {
            if let Some(section) = sections.last_mut() {
                section.lines.push(line.to_owned());
            }
            continue;
        }
        let title = lines.next().expect("a title follows the line").to_owned();
        lines.next_if(|underline| underline.starts_with("====="));
        sections.push(Section {
            title,
            lines: Vec::new(),
        });
    }
    sections
}

/// A step of a recording, with what was printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub(crate) kind: StepKind,
    pub(crate) output: Vec<String>,
    /// The time since the fault, in ms, if the recording says it.
    pub(crate) at_ms: Option<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StepKind {
    /// A remark in the recording.
    Remark(String),
    /// A line typed at a prompt.
    Typed { prompt: String, line: String },
    /// A command of the shell.
    Shell(String),
}

/// The steps of a section, up to its timeline.
pub(crate) fn steps(section: &Section) -> Vec<Step> {
    let mut steps: Vec<Step> = Vec::new();
    for line in &section.lines {
        if line.starts_with("-- timeline") {
            break;
        }
        let (line, at_ms) = match line.rsplit_once("   [at ") {
            Some((line, time)) => {
                let ms = time.trim_end_matches(" ms]").parse();
                (line, Some(ms.expect("a time in ms")))
            }
            None => (line.as_str(), None),
        };
        let prompt = line
            .split_once("> ")
            .filter(|(prompt, _)| prompt.starts_with("127.0.0.1:"));
        let kind = if let Some((prompt, typed)) = prompt {
            StepKind::Typed {
                prompt: format!("{prompt}> "),
                line: typed.to_owned(),
            }
        } else if let Some(command) = line.strip_prefix("$ ") {
            StepKind::Shell(command.to_owned())
        } else if let Some(remark) = line
            .strip_prefix("# ")
            .filter(|text| !["Replication", "Keyspace"].contains(text))
        {
            StepKind::Remark(remark.to_owned())
        } else {
            if !line.is_empty()
                && let Some(step) = steps.last_mut()
            {
                step.output.push(line.to_owned());
            }
            continue;
        };
        steps.push(Step {
            kind,
            output: Vec::new(),
            at_ms,
        });
    }
    steps
}

/// A line of a program's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Logged {
    pub(crate) at_ms: u64,
    /// `redis 6379`, `sentinel 1`, or empty for what was done from outside.
    pub(crate) who: String,
    pub(crate) text: String,
}

/// The timeline of a section.
pub(crate) fn timeline(section: &Section) -> Vec<Logged> {
    let lines = section
        .lines
        .iter()
        .skip_while(|line| !line.starts_with("-- timeline"))
        .skip(1)
        .filter(|line| !line.trim().is_empty());
    lines
        .map(|line| {
            let (time, after_time) = line
                .trim_start()
                .split_once(' ')
                .expect("a time and a text");
            let at_ms = time.parse().expect("a time in ms");
            let rest = after_time.trim_start();
            if let Some(text) = rest.strip_prefix("== ") {
                let who = String::new();
                let text = text.to_owned();
                return Logged { at_ms, who, text };
            }
            let mut words = rest.splitn(5, ' ');
            let who = [words.next(), words.next()].map(|word| word.expect("a program"));
            // Its role, and the level of the line.
            let text = words.nth(2).expect("a text");
            Logged {
                at_ms,
                who: who.join(" "),
                text: text.to_owned(),
            }
        })
        .collect()
}
