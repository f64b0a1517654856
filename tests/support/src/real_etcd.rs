//! A real etcd cluster on the loopback interface.

use std::fs::{self, File};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};

/// The name of a member, and where it listens on the loopback interface.
#[derive(Clone, Debug)]
pub struct Member {
    pub name: String,
    /// The port for clients.
    pub client: u16,
    /// The port for other members.
    pub peer: u16,
    /// The port of a proxy in front of `peer`, if the other members are to connect through one.
    pub peer_proxy: Option<u16>,
}

impl Member {
    /// The address for clients.
    #[must_use]
    pub fn client_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.client)
    }

    /// The address for other members.
    #[must_use]
    pub fn peer_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.peer_proxy.unwrap_or(self.peer))
    }
}

/// The processes of a cluster. They are stopped when this is dropped.
#[derive(Debug)]
pub struct RealEtcd {
    members: Vec<Member>,
    processes: Vec<Child>,
    /// More flags of every member.
    options: Vec<String>,
    /// A folder with the data and the log of each member, and nothing else.
    pub folder: PathBuf,
    /// The addresses for clients.
    pub urls: Vec<String>,
}

impl Drop for RealEtcd {
    fn drop(&mut self) {
        for process in &mut self.processes {
            // Both fail only if the process has exited already.
            let _ = process.kill();
            let _ = process.wait();
        }
        // A folder that cannot be removed stays in the temporary one.
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl RealEtcd {
    /// Starts a cluster on free ports. It takes some time until it has a leader.
    ///
    /// # Errors
    /// etcd is not installed, or a port cannot be reserved.
    pub fn start(members: usize) -> io::Result<Self> {
        Self::start_with(free_members(members)?, &[])
    }

    /// Starts these members with more flags. With one for a certificate, clients need TLS.
    ///
    /// # Errors
    /// etcd is not installed.
    pub fn start_with(members: Vec<Member>, options: &[&str]) -> io::Result<Self> {
        // The port is unique on the machine.
        let name = format!("glassraft-etcd-{}", members[0].client);
        let folder = std::env::temp_dir().join(name);
        if folder.exists() {
            fs::remove_dir_all(&folder)?;
        }
        fs::create_dir_all(&folder)?;
        let has_tls = options
            .iter()
            .any(|option| ["--cert-file", "--auto-tls"].contains(option));
        let scheme = if has_tls { "https" } else { "http" };
        let urls = members
            .iter()
            .map(|member| member.client_url().replace("http", scheme));
        let mut cluster = Self {
            urls: urls.collect(),
            processes: Vec::new(),
            options: options.iter().map(|&option| option.to_owned()).collect(),
            members,
            folder,
        };
        for place in 0..cluster.members.len() {
            let process = cluster.start_member(place)?;
            cluster.processes.push(process);
        }
        Ok(cluster)
    }

    /// Ends a member, as a crash does.
    ///
    /// # Errors
    /// It has ended already.
    pub fn kill(&mut self, place: usize) -> io::Result<()> {
        self.processes[place].kill()?;
        self.processes[place].wait().map(|_| ())
    }

    /// Freezes a member, as a long garbage collection does.
    ///
    /// # Errors
    /// It has ended already.
    pub fn pause(&self, place: usize) -> io::Result<()> {
        let line = format!("kill -STOP {}", self.processes[place].id());
        if Command::new("sh").args(["-c", &line]).status()?.success() {
            Ok(())
        } else {
            Err(io::Error::other(format!("`{line}` has failed")))
        }
    }

    /// Starts a member that `etcdctl member add` has announced.
    ///
    /// # Errors
    /// etcd cannot be started.
    pub fn join(&mut self, member: Member) -> io::Result<()> {
        // Members that have data ignore this flag when they restart.
        self.options
            .push("--initial-cluster-state=existing".to_owned());
        self.urls.push(member.client_url());
        self.members.push(member);
        let process = self.start_member(self.processes.len())?;
        self.processes.push(process);
        Ok(())
    }

    /// Starts a member again that was killed.
    ///
    /// # Errors
    /// etcd cannot be started.
    pub fn restart(&mut self, place: usize) -> io::Result<()> {
        self.processes[place] = self.start_member(place)?;
        Ok(())
    }

    /// What a member has written, if it has exited.
    ///
    /// # Errors
    /// The system does not tell its status.
    pub fn exited(&mut self, place: usize) -> io::Result<Option<String>> {
        let status = self.processes[place].try_wait()?;
        let log = || fs::read_to_string(self.folder.join(format!("{place}.log")));
        Ok(status.map(|status| format!("{status}\n{}", log().unwrap_or_default())))
    }

    fn start_member(&self, place: usize) -> io::Result<Child> {
        let all: Vec<String> = self
            .members
            .iter()
            .map(|member| format!("{}={}", member.name, member.peer_url()))
            .collect();
        let member = &self.members[place];
        let log = File::create(self.folder.join(format!("{place}.log")))?;
        Command::new("etcd")
            .args(["--name", &member.name, "--log-level", "error"])
            .args(&self.options)
            .arg("--data-dir")
            .arg(self.folder.join(place.to_string()))
            .args(["--listen-client-urls", &self.urls[place]])
            .args(["--advertise-client-urls", &self.urls[place]])
            .args([
                "--listen-peer-urls",
                &format!("http://127.0.0.1:{}", member.peer),
            ])
            .args(["--initial-advertise-peer-urls", &member.peer_url()])
            .args(["--initial-cluster", &all.join(",")])
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()
    }
}

/// Below the ports that systems give to connections, and to listeners that take any port. So no other program gets one
/// of these before etcd has opened it.
const PORTS: Range<u32> = 10_000..32_768;

/// How many ports were tried in this process.
static TRIED: AtomicU32 = AtomicU32::new(0);

/// A listener at a free port. Processes begin at different ones, so that they do not choose the same.
fn reserve_port() -> io::Result<TcpListener> {
    let first = std::process::id().wrapping_mul(64);
    loop {
        let tried = TRIED.fetch_add(1, Ordering::Relaxed);
        let place = first.wrapping_add(tried) % (PORTS.end - PORTS.start);
        let port = u16::try_from(PORTS.start + place).expect("all of these are ports");
        match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
            Err(_) if tried < PORTS.end - PORTS.start => {}
            result => return result,
        }
    }
}

/// Members on free ports, named n1, n2 and so on.
///
/// # Errors
/// A port cannot be reserved.
pub fn free_members(count: usize) -> io::Result<Vec<Member>> {
    // Open until all ports are chosen, so that they differ.
    let listeners = (0..2 * count)
        .map(|_| reserve_port())
        .collect::<io::Result<Vec<_>>>()?;
    let ports = listeners
        .iter()
        .map(|listener| Ok(listener.local_addr()?.port()))
        .collect::<io::Result<Vec<u16>>>()?;
    let members = ports.chunks(2).zip(1..);
    Ok(members
        .map(|(pair, number)| Member {
            name: format!("n{number}"),
            client: pair[0],
            peer: pair[1],
            peer_proxy: None,
        })
        .collect())
}
