//! Runs a program that uses etcd by the client of some language, on a real cluster and on one of `glassraft live`. It
//! has to print the same on both.
//!
//! The arguments of the program are the addresses of three members. When it prints [`LEADER_DIES`], the leader is
//! killed, and the program gets a line on its standard input.

use std::ffi::OsString;
use std::io::{BufRead as _, BufReader, Write as _};
use std::panic::resume_unwind;
use std::process::{Child, Command, ExitCode, Stdio};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use glassraft_tests::live_process::LiveProcess;
use glassraft_tests::real_etcd::{RealEtcd, free_members};
use serde_json::Value;
use ureq::Agent;

use crate::etcd::agent;

const LEADER_DIES: &str = "now the leader dies";

const MEMBERS: usize = 3;

/// The longest time until a cluster has a leader, and until the next line of a program.
const LIMIT: Duration = Duration::from_secs(180);

/// Runs the program, and prints the lines that differ.
pub(crate) fn compare(program: &[OsString]) -> Result<ExitCode> {
    let since = Instant::now();
    let etcd = Cluster::start_etcd()?;
    let here = Cluster::start_live()?;
    let (etcd, here) = thread::scope(|scope| {
        let etcd = scope.spawn(|| output(program, etcd));
        let here = output(program, here);
        let on_etcd = etcd.join().unwrap_or_else(|why| resume_unwind(why));
        anyhow::Ok((on_etcd.context("on a real etcd")?, here.context("here")?))
    })?;
    let longest = etcd.len().max(here.len());
    let line = |lines: &[String], number: usize| lines.get(number).cloned().unwrap_or_default();
    let mut differences = 0;
    for number in 0..longest {
        let etcd = line(&etcd, number);
        let here = line(&here, number);
        if etcd != here {
            println!("etcd  {etcd}\nhere  {here}");
            differences += 1;
        }
    }
    if differences > 0 {
        println!("{differences} of {longest} lines differ");
        return Ok(ExitCode::FAILURE);
    }
    for step in etcd {
        println!("{step}");
    }
    let seconds = since.elapsed().as_secs_f32();
    println!("{longest} steps passed as on a real etcd, in {seconds:.1} s");
    Ok(ExitCode::SUCCESS)
}

/// A cluster of three members.
enum Cluster {
    Etcd(RealEtcd),
    Live(LiveProcess),
}

impl Cluster {
    fn start_etcd() -> Result<Self> {
        // The disk of this machine has no influence on the comparison.
        let etcd = RealEtcd::start_with(free_members(MEMBERS)?, &["--unsafe-no-fsync"]);
        Ok(Self::Etcd(etcd.context("etcd cannot be started")?))
    }

    fn start_live() -> Result<Self> {
        // `cargo xtask' builds both programs into the same folder.
        let program = std::env::current_exe()?.with_file_name("glassraft");
        let nodes = MEMBERS.to_string();
        let live = LiveProcess::start(&program, &["--nodes", &nodes, "--network", "fast"]);
        Ok(Self::Live(live.context("glassraft cannot be started")?))
    }

    fn addresses(&self) -> &[String] {
        match self {
            Self::Etcd(etcd) => &etcd.urls,
            Self::Live(live) => &live.nodes,
        }
    }

    /// Waits until a member leads, and returns its index.
    fn leader(&self, agent: &Agent) -> Result<usize> {
        const POLL_INTERVAL: Duration = Duration::from_millis(50);
        let leads = |address: &String| {
            let response = agent
                .post(format!("{address}/v3/maintenance/status"))
                .send("{}");
            let status = response.and_then(|mut response| response.body_mut().read_json::<Value>());
            status.is_ok_and(|status| {
                status["leader"].is_string() && status["leader"] == status["header"]["member_id"]
            })
        };
        let since = Instant::now();
        loop {
            if let Some(leader) = self.addresses().iter().position(leads) {
                return Ok(leader);
            }
            ensure!(since.elapsed() < LIMIT, "no member leads");
            thread::sleep(POLL_INTERVAL);
        }
    }

    fn kill(&mut self, member: usize, agent: &Agent) -> Result<()> {
        match self {
            Self::Etcd(etcd) => etcd.kill(member)?,
            Self::Live(live) => {
                let (page, token) = live.act.split_once("?token=").context("a token")?;
                let request = agent
                    .post(format!("{page}lab?strict=yes"))
                    .header("Authorization", format!("Bearer {token}"));
                let response = request.send(format!("kill n{}", member + 1))?;
                ensure!(response.status() == 200, "the node cannot be killed");
            }
        }
        Ok(())
    }
}

/// Ends the program if it has not ended by itself.
struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// The lines that the program prints.
fn output(program: &[OsString], mut cluster: Cluster) -> Result<Vec<String>> {
    let agent = agent();
    let leader = cluster.leader(&agent)?;
    // Some clients use only the first member. It should survive.
    let mut addresses = cluster.addresses().to_vec();
    let address = addresses.remove(leader);
    addresses.push(address);

    let (name, words) = program.split_first().context("--client needs a program")?;
    let process = Command::new(name)
        .args(words)
        .args(addresses)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn();
    let mut process = Running(process.with_context(|| name.display().to_string())?);
    let mut input = process.0.stdin.take().context("the input is piped")?;
    let output = process.0.stdout.take().context("the output is piped")?;
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || {
        let lines = BufReader::new(output).lines().map_while(Result::ok);
        // The receiver is gone if `output` has returned an error.
        lines
            .take_while(|line| sender.send(line.clone()).is_ok())
            .for_each(drop);
    });
    let mut lines: Vec<String> = Vec::new();
    loop {
        match receiver.recv_timeout(LIMIT) {
            Ok(line) if line == LEADER_DIES => {
                cluster.kill(cluster.leader(&agent)?, &agent)?;
                input.write_all(b"\n")?;
            }
            Ok(line) => lines.push(line),
            Err(mpsc::RecvTimeoutError::Disconnected) => break,
            Err(mpsc::RecvTimeoutError::Timeout) => {
                let last = lines.last().map_or("its start", String::as_str);
                anyhow::bail!("the program prints nothing more after {last:?}");
            }
        }
    }
    let status = process.0.wait()?;
    ensure!(
        status.success(),
        "the program ended with {status} after {:?}",
        lines.last()
    );
    Ok(lines)
}
