//! The simulated side of the comparison.

use anyhow::{Context, Result, ensure};
use glassraft_console::BlockingConsole;
use glassraft_world::Setup;

use super::cluster::{Cluster, Fault, POLL_INTERVAL};

pub(super) struct SimulatedCluster {
    console: BlockingConsole,
    output_of_jobs: String,
}

impl SimulatedCluster {
    pub(super) fn start(fault: Fault) -> Result<Self> {
        let setup = Setup {
            nodes: 3,
            ..Setup::default()
        };
        let mut cluster = Self {
            console: BlockingConsole::new(setup, 1)?,
            output_of_jobs: String::new(),
        };
        cluster.succeed("ALL=n1,n2,n3; HEALTHY=n2; transfer n2; sleep 6; expect leader n2")?;
        if fault == Fault::Learner {
            cluster.succeed("member add n4 --learner && join n4 && sleep 3 && ALL=n4,n2,n3")?;
        }
        Ok(cluster)
    }

    fn succeed(&mut self, line: &str) -> Result<()> {
        let (printed, status) = self.run(line)?;
        ensure!(status == 0, "{line}: {printed}");
        Ok(())
    }
}

impl Cluster for SimulatedCluster {
    fn run(&mut self, line: &str) -> Result<(String, i32)> {
        let (printed, status) = self
            .console
            .run_line_with_status(line)
            .context("the command is incomplete")?;
        // The first line repeats the command. The console mixes the output of jobs into the rest.
        let (_, output) = printed.split_once('\n').unwrap_or_default();
        self.output_of_jobs.push_str(output);
        Ok((output.to_owned(), status))
    }

    fn start_job(&mut self, line: &str) -> Result<()> {
        self.succeed(&format!("{line} &"))
    }

    fn output_of_jobs(&mut self) -> Result<String> {
        Ok(self.output_of_jobs.clone())
    }

    fn cause(&mut self, fault: Fault) -> Result<()> {
        match fault {
            Fault::Killed => self.succeed("kill n1"),
            Fault::Paused => self.succeed("pause n1"),
            Fault::CutOff => self.succeed("partition n1 | rest"),
            Fault::Removed => {
                let id = self.member_id("n1")?;
                self.ask(&format!("member remove {id}"))?;
                self.succeed("sleep 2")
            }
            Fault::Learner => Ok(()),
        }
    }

    fn pass_time(&mut self) -> Result<()> {
        self.succeed(&format!("run {}ms", POLL_INTERVAL.as_millis()))
    }
}
