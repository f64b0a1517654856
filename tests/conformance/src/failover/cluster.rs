//! What the comparison needs of a cluster, be it real or simulated.

use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};

/// How long to wait between two looks at a condition.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// How often to look at a condition before giving up.
const MAX_POLLS: u32 = 300;

/// What is wrong with the first endpoint.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fault {
    Killed,
    Paused,
    CutOff,
    Removed,
    Learner,
}

impl Fault {
    pub(super) const ALL: [Self; 5] = [
        Self::Killed,
        Self::Paused,
        Self::CutOff,
        Self::Removed,
        Self::Learner,
    ];
}

/// Three voters, of which n2 leads. In its shell, `$ALL` lists the endpoints with the faulty one first, and `$HEALTHY` is n2.
pub(super) trait Cluster {
    /// Runs a shell line, and returns its output and its exit status.
    fn run(&mut self, line: &str) -> Result<(String, i32)>;

    /// Starts a command in the background.
    fn start_job(&mut self, line: &str) -> Result<()>;

    /// All that the commands in the background have printed so far.
    fn output_of_jobs(&mut self) -> Result<String>;

    fn cause(&mut self, fault: Fault) -> Result<()>;

    /// Lets [`POLL_INTERVAL`] pass.
    fn pass_time(&mut self) -> Result<()>;

    /// Runs a command of `etcdctl` at the leader, which has to succeed.
    fn ask(&mut self, command: &str) -> Result<String> {
        let (printed, status) = self.run(&format!("etcdctl --endpoints $HEALTHY {command}"))?;
        ensure!(status == 0, "etcdctl {command}: {printed}");
        Ok(printed)
    }

    /// Like [`Self::ask`], for a command that prints an ID on a line of its own.
    fn ask_for_id(&mut self, command: &str) -> Result<String> {
        let printed = self.ask(command)?;
        let id = printed
            .lines()
            .find(|line| u64::from_str_radix(line, 16).is_ok());
        Ok(id
            .with_context(|| format!("there is no ID in {printed:?}"))?
            .to_owned())
    }

    fn member_id(&mut self, name: &str) -> Result<String> {
        self.ask_for_id(&format!(
            "member list | grep ' {name},' | grep -oE '^[0-9a-f]+'"
        ))
    }

    fn wait_until(
        &mut self,
        what: &str,
        condition: impl Fn(&mut Self) -> Result<bool>,
    ) -> Result<()> {
        for _ in 0..MAX_POLLS {
            if condition(self)? {
                return Ok(());
            }
            self.pass_time()?;
        }
        bail!("waited in vain until {what}:\n{}", self.output_of_jobs()?)
    }
}
