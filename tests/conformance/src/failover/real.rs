//! The real side of the comparison.
//!
//! `etcdctl` picks any endpoint that is ready. To make it begin at the first, proxies hold its connections to the others back until the
//! fault. The members also talk through proxies, which can cut n1 off.

use std::fs::{self, File};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::thread;

use anyhow::{Context, Result};
use glassraft_tests::real_etcd::{Member, RealEtcd, free_members};

use super::cluster::{Cluster, Fault, POLL_INTERVAL};
use super::proxy::{self, Gate};

/// The file to which the jobs print.
const JOBS_LOG: &str = "jobs.log";

pub(super) struct RealCluster {
    etcd: RealEtcd,
    endpoints: Vec<String>,
    /// Stands between the clients and all endpoints but the first.
    other_endpoints: Arc<Gate>,
    /// Stands between n1 and the other members.
    peers_of_first: Arc<Gate>,
    jobs: Vec<Child>,
}

impl Drop for RealCluster {
    fn drop(&mut self) {
        for job in &mut self.jobs {
            // Both fail only if the process has exited already.
            let _ = job.kill();
            let _ = job.wait();
        }
    }
}

impl RealCluster {
    pub(super) fn start(fault: Fault) -> Result<Self> {
        let other_endpoints = Arc::default();
        let peers_of_first = Arc::default();
        let mut members = free_members(4)?;
        let learner = members.remove(3);
        members[0].peer_proxy = Some(proxy::start(members[0].peer, &peers_of_first, "")?);
        // A member sends its own address in the headers of each request to a peer.
        let first_peer_url = members[0].peer_url();
        let mut endpoints = vec![members[0].client_url()];
        for member in &mut members[1..] {
            member.peer_proxy = Some(proxy::start(member.peer, &peers_of_first, &first_peer_url)?);
            let port = proxy::start(member.client, &other_endpoints, "")?;
            endpoints.push(format!("http://127.0.0.1:{port}"));
        }
        let options = ["--unsafe-no-fsync", "--strict-reconfig-check=false"];
        let mut cluster = Self {
            etcd: RealEtcd::start_with(members, &options)?,
            endpoints,
            other_endpoints,
            peers_of_first,
            jobs: Vec::new(),
        };
        File::create(cluster.etcd.folder.join(JOBS_LOG))?;
        cluster.repeat_until_success("endpoint health")?;
        let leader = cluster.member_id("n2")?;
        cluster.repeat_until_success(&format!("move-leader {leader}"))?;
        if fault == Fault::Learner {
            cluster.add_learner(learner)?;
        } else {
            cluster.other_endpoints.set_closed(true);
        }
        Ok(cluster)
    }

    fn add_learner(&mut self, learner: Member) -> Result<()> {
        self.ask(&format!(
            "member add n4 --learner --peer-urls {}",
            learner.peer_url()
        ))?;
        self.endpoints[0] = learner.client_url();
        self.etcd.join(learner)?;
        self.repeat_until_success("endpoint status")
    }

    fn repeat_until_success(&mut self, command: &str) -> Result<()> {
        let line = format!("etcdctl --endpoints $ALL {command}");
        self.wait_until(&format!("`{command}` succeeds"), |cluster| {
            Ok(cluster.run(&line)?.1 == 0)
        })
    }

    fn shell(&self, line: &str) -> Command {
        let mut command = Command::new("sh");
        command
            .args(["-c", line])
            .env("ALL", self.endpoints.join(","))
            .env("HEALTHY", &self.etcd.urls[1])
            .current_dir(&self.etcd.folder)
            .stdin(Stdio::null());
        command
    }
}

impl Cluster for RealCluster {
    fn run(&mut self, line: &str) -> Result<(String, i32)> {
        let output = self.shell(line).output()?;
        let status = output.status.code().context("the shell was killed")?;
        let printed = if status == 0 {
            output.stdout
        } else {
            output.stderr
        };
        Ok((String::from_utf8(printed)?, status))
    }

    fn start_job(&mut self, line: &str) -> Result<()> {
        let job = self
            .shell(&format!("exec {line} >>{JOBS_LOG} 2>&1"))
            .spawn()?;
        self.jobs.push(job);
        Ok(())
    }

    fn output_of_jobs(&mut self) -> Result<String> {
        Ok(fs::read_to_string(self.etcd.folder.join(JOBS_LOG))?)
    }

    fn cause(&mut self, fault: Fault) -> Result<()> {
        self.other_endpoints.set_closed(false);
        match fault {
            Fault::Killed => self.etcd.kill(0)?,
            Fault::Paused => self.etcd.pause(0)?,
            Fault::CutOff => self.peers_of_first.set_closed(true),
            Fault::Removed => {
                let id = self.member_id("n1")?;
                self.ask(&format!("member remove {id}"))?;
                self.wait_until("n1 has stopped", |cluster| {
                    Ok(cluster.etcd.exited(0)?.is_some())
                })?;
            }
            Fault::Learner => {}
        }
        Ok(())
    }

    fn pass_time(&mut self) -> Result<()> {
        thread::sleep(POLL_INTERVAL);
        Ok(())
    }
}
