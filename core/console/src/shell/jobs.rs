//! Background jobs: `jobs`, `fg`, `wait` and `kill %1`, as in a shell.

use std::fmt::Write as _;

use crate::context::{CommandContext, Process};
use crate::entries::{Entries, EntryId};
use glassraft_base::stdio::{CommandOutput, OutputLine};

use super::signal::Signal;

/// Waits until jobs have ended.
#[derive(Debug)]
pub(crate) struct WaitForJobs {
    jobs: Vec<EntryId>,
    /// Whether to exit with the status of the last job. `wait` without arguments exits with 0.
    returns_status: bool,
}

impl Process for WaitForJobs {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let entries = context.entries;
        let is_running = |id: &EntryId| entries.get(*id).is_some_and(|entry| entry.is_running());
        if self.jobs.iter().any(is_running) {
            return None;
        }
        let last = if self.returns_status {
            self.jobs.last()
        } else {
            None
        };
        let status = last.and_then(|id| entries.get(*id)?.exit);
        Some(CommandOutput::silent(status.unwrap_or(0)))
    }

    /// Always false, because it is the awaited jobs that decide whether letting time pass ends the wait.
    fn ends_without_input(&self) -> bool {
        false
    }
}

/// `wait [%JOB …]`.
pub(crate) fn wait(entries: &Entries, words: &[String]) -> Result<WaitForJobs, CommandOutput> {
    let numbers: Vec<u32> = words
        .iter()
        .map(|word| {
            let number = word.strip_prefix('%').unwrap_or(word);
            number.parse().map_err(|_| {
                let message = format!("bash: wait: `{word}': not a pid or valid job spec");
                CommandOutput::failure(message, 1)
            })
        })
        .collect::<Result<_, _>>()?;
    let jobs = match numbers[..] {
        [] => entries.jobs().map(|(_, entry)| entry.id).collect(),
        _ => {
            let jobs = numbers.iter().map(|number| find(entries, "wait", *number));
            jobs.collect::<Result<_, _>>()?
        }
    };
    Ok(WaitForJobs {
        jobs,
        returns_status: !numbers.is_empty(),
    })
}

/// `fg [%JOB]`.
pub(crate) fn foreground(
    entries: &Entries,
    words: &[String],
) -> Result<WaitForJobs, CommandOutput> {
    let jobs = named(entries, "fg", words)?;
    let mut waited = jobs.iter().filter_map(|id| entries.get(*id));
    if let Some(job) = waited
        .find(|entry| entry.is_paused)
        .and_then(|entry| entry.job)
    {
        let message = format!("bash: fg: %{job} is stopped; resume it with `kill -CONT %{job}'");
        return Err(CommandOutput::failure(message, 1));
    }
    Ok(WaitForJobs {
        jobs,
        returns_status: true,
    })
}

/// `jobs`: lists the running jobs.
pub(crate) fn list(entries: &Entries, words: &[String]) -> CommandOutput {
    if let Some(word) = words.first() {
        return CommandOutput::failure(format!("bash: jobs: {word}: no such job"), 1);
    }
    let mut text = String::new();
    for (number, entry) in entries.jobs().filter(|(_, entry)| entry.is_running()) {
        let state = if entry.is_paused {
            "Stopped"
        } else {
            "Running"
        };
        let _ = writeln!(text, "[{number}]  {state}  {}", entry.line);
    }
    CommandOutput::success(&text)
}

/// Whether `kill` has a job as an argument. Otherwise it crashes nodes.
pub(crate) fn is_about_jobs(words: &[String]) -> bool {
    words.iter().any(|word| word.starts_with('%'))
}

/// `kill [-SIGNAL] [%JOB …]`.
pub(crate) fn kill(
    entries: &Entries,
    words: &[String],
) -> Result<(Vec<EntryId>, Signal), CommandOutput> {
    let (signal, jobs) = match words.split_first() {
        Some((first, rest)) if first.starts_with('-') => {
            let name = first.trim_start_matches('-');
            let unknown = format!("bash: kill: {name}: invalid signal specification");
            let signal = Signal::named(name).ok_or_else(|| CommandOutput::failure(unknown, 1))?;
            (signal, rest)
        }
        _ => (Signal::Terminate, words),
    };
    Ok((named(entries, "kill", jobs)?, signal))
}

/// The jobs that arguments such as `%1` name; without arguments, the newest running job.
fn named(
    entries: &Entries,
    command: &str,
    words: &[String],
) -> Result<Vec<EntryId>, CommandOutput> {
    if words.is_empty() {
        let newest = entries.jobs().rfind(|(_, entry)| entry.is_running());
        let none = || CommandOutput::failure(format!("bash: {command}: current: no such job"), 1);
        return newest.map(|(_, entry)| vec![entry.id]).ok_or_else(none);
    }
    let jobs = words.iter().map(|word| {
        let number = word
            .strip_prefix('%')
            .unwrap_or(word)
            .parse()
            .map_err(|_| {
                let message =
                    format!("bash: {command}: {word}: arguments must be job IDs such as %1");
                CommandOutput::failure(message, 1)
            })?;
        find(entries, command, number)
    });
    jobs.collect()
}

fn find(entries: &Entries, command: &str, number: u32) -> Result<EntryId, CommandOutput> {
    let job = entries.jobs().find(|(known, _)| *known == number);
    job.map(|(_, entry)| entry.id).ok_or_else(|| {
        CommandOutput::failure(format!("bash: {command}: %{number}: no such job"), 127)
    })
}

#[cfg(test)]
mod tests {
    use glassraft_base::NodeId;

    use super::*;

    #[test]
    fn jobs_are_named_by_number() {
        let mut entries = Entries::default();
        let node = NodeId::new(1).unwrap();
        for _ in 1..=2 {
            let id = entries.add(node, "etcdctl watch a &");
            entries.make_job(id);
        }
        entries.finish(EntryId(1), CommandOutput::default());
        let words =
            |line: &str| -> Vec<String> { line.split_whitespace().map(str::to_owned).collect() };
        let listed = list(&entries, &[]);
        assert_eq!(listed.lines[0].text, "[1]  Running  etcdctl watch a &");
        assert_eq!(listed.lines.len(), 1);
        assert_eq!(named(&entries, "fg", &[]).unwrap(), [EntryId(0)]);
        let (jobs, signal) = kill(&entries, &words("-9 %1 %2")).unwrap();
        assert_eq!((jobs.len(), signal.exit_status()), (2, 137));
        assert_eq!(
            kill(&entries, &words("-INT %1")).unwrap().1,
            Signal::Interrupt
        );
        for line in ["%3", "-HUP %1", "%1 n2"] {
            assert!(kill(&entries, &words(line)).is_err(), "{line}");
        }
    }
}
