//! `cargo xtask kubernetes`: kube-apiserver on a live cluster, so that a class sees what Kubernetes asks of etcd.

use crate::run::{command, last_lines, output};
use crate::setup::clients;
use crate::setup::kubernetes::{self, Kubernetes};
use crate::ui::{Stopwatch, say};
use crate::{build, page, programs};
use anyhow::{Context, Result, bail};
use glassraft_launcher::Purpose;
use lexopt::{Arg, Parser};
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// The longest wait for kube-apiserver.
const START_LIMIT: Duration = Duration::from_secs(120);

const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The token that the user of `kubectl` needs. The server listens on this machine only.
const API_TOKEN: &str = "secret";

/// Set by Ctrl-C. The chore then stops kube-apiserver, which would run on without etcd.
static INTERRUPTED: AtomicBool = AtomicBool::new(false);

pub(crate) fn chore(mut args: Parser) -> Result<()> {
    let mut tests = false;
    let mut options: Vec<OsString> = Vec::new();
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("test") => tests = true,
            Arg::Value(value) => options.push(value),
            other => return Err(other.unexpected().into()),
        }
    }
    let programs = kubernetes::find_or_install()?;
    let glassraft = if tests {
        programs::build(&["glassraft"])?;
        programs::file("glassraft")
    } else {
        page::build_if_stale(Purpose::Publish)?;
        build::build_program("release")?
    };
    ctrlc::set_handler(|| INTERRUPTED.store(true, Ordering::Relaxed))?;
    let time = Stopwatch::start();
    let mut cluster = Cluster::start(&glassraft, &options)?;
    let mut server = Server::start(&programs, &cluster.nodes, tests)?;
    server.wait(&programs)?;
    say(format_args!("Kubernetes is ready ({})", time.read()));
    if tests {
        return test(&server, &cluster);
    }
    let kubectl = format!(
        "{} --kubeconfig {}",
        word(&programs.kubectl),
        word(&server.config)
    );
    println!(
        "\nOpen the app:    {}\nThen type here:  {kubectl} create deployment web --image=nginx --replicas=3\n\
         \x20                {kubectl} scale deployment web --replicas=5\n\nPress Ctrl-C to stop both servers.",
        cluster.page
    );
    // Ctrl-C is the usual end.
    while !INTERRUPTED.load(Ordering::Relaxed) {
        if let Some(status) = cluster.process.0.try_wait()? {
            bail!("`glassraft live' exited unexpectedly ({status})");
        }
        if server.process.0.try_wait()?.is_some() {
            bail!(
                "kube-apiserver exited unexpectedly:\n{}",
                last_lines(&server.log, 10)
            );
        }
        thread::sleep(POLL_INTERVAL);
    }
    Ok(())
}

/// A path as one word of the shell.
fn word(path: &Path) -> String {
    let path = path.display().to_string();
    if path.contains(char::is_whitespace) {
        format!("\"{path}\"")
    } else {
        path
    }
}

/// Writes by the API while leaders die and networks split. `tests/tools/kubernetes/faults` says what has to hold.
fn test(server: &Server, cluster: &Cluster) -> Result<()> {
    let (lab, token) = cluster
        .page
        .split_once("/?token=")
        .context("the app's URL contains no token")?;
    let mut faults = clients::go()?.context("this test needs Go, which is not installed")?;
    let source = crate::root().join("tests/tools/kubernetes");
    faults.args(["run", "-C"]).arg(source).arg("./faults");
    faults.arg("--kubeconfig").arg(&server.config);
    faults.args(["--lab", lab, "--token", token]);
    let mut faults = Process(faults.spawn().context("cannot start the test")?);
    if faults.wait()?.success() {
        Ok(())
    } else {
        bail!("the test failed; see its output above")
    }
}

/// Waits for a moment.
fn pause() -> Result<()> {
    thread::sleep(POLL_INTERVAL);
    if INTERRUPTED.load(Ordering::Relaxed) {
        bail!("interrupted")
    } else {
        Ok(())
    }
}

/// A process that ends when this is dropped.
struct Process(Child);

impl Process {
    /// Waits until the process ends.
    ///
    /// # Errors
    /// The user has interrupted the chore.
    fn wait(&mut self) -> Result<ExitStatus> {
        loop {
            if let Some(status) = self.0.try_wait()? {
                return Ok(status);
            }
            pause()?;
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A process of `glassraft live`.
struct Cluster {
    process: Process,
    nodes: Vec<String>,
    /// The address of the app that shows the cluster, with the token.
    page: String,
}

impl Cluster {
    fn start(program: &Path, options: &[OsString]) -> Result<Self> {
        let mut live = Command::new(program);
        live.args(["live", "--port", "0"]);
        let is_saved = |option: &OsString| {
            Path::new(option).is_file() || option.to_string_lossy().contains("run=")
        };
        if !options.iter().any(is_saved) {
            // Kubernetes writes 200 objects before it serves. A later option has priority.
            live.args(["--network", "fast"]);
        }
        live.args(options);
        let process = live.stdout(Stdio::piped()).spawn();
        let mut process = Process(process.context("cannot start `glassraft live'")?);
        let output = process
            .0
            .stdout
            .take()
            .context("cannot read the process's output")?;
        let mut nodes = Vec::new();
        for line in BufReader::new(output).lines() {
            let line = line?;
            let Some((name, rest)) = line.split_once(' ') else {
                continue;
            };
            let address = rest.trim().to_owned();
            match name {
                // The last address follows when the cluster has a leader.
                "act" => {
                    return Ok(Self {
                        process,
                        nodes,
                        page: address,
                    });
                }
                name if name.starts_with('n') => nodes.push(address),
                _ => {}
            }
        }
        bail!("`glassraft live' exited unexpectedly; see its output above")
    }
}

/// A process of kube-apiserver.
struct Server {
    process: Process,
    log: PathBuf,
    /// The file that tells `kubectl` where the server is.
    config: PathBuf,
}

impl Server {
    /// Starts kube-apiserver. A test has files of its own, so that it disturbs no lecture.
    fn start(programs: &Kubernetes, nodes: &[String], tests: bool) -> Result<Self> {
        let folder = crate::target().join("kubernetes");
        fs::create_dir_all(&folder)?;
        let key = folder.join("service-account.key");
        if !key.exists() {
            let mut openssl = command("openssl");
            openssl.args(["genrsa", "-out"]).arg(&key);
            output(&mut openssl).context("cannot generate a key with `openssl'")?;
        }
        let tokens = folder.join("tokens.csv");
        fs::write(&tokens, format!("{API_TOKEN},admin,1,system:masters\n"))?;
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let port = listener.local_addr()?.port();
        drop(listener);
        let of_test = if tests { "test-" } else { "" };
        let config = folder.join(format!("{of_test}config"));
        fs::write(&config, kubeconfig(port))?;
        let log = folder.join(format!("{of_test}kube-apiserver.log"));
        let output = File::create(&log)?;
        let option = |name: &str, file: &Path| {
            let mut option = OsString::from(format!("--{name}="));
            option.push(file);
            option
        };
        let mut server = Command::new(&programs.server);
        server
            .arg(format!("--etcd-servers={}", nodes.join(",")))
            .arg(format!("--secure-port={port}"))
            .arg(option("cert-dir", &folder))
            .arg(option("service-account-key-file", &key))
            .arg(option("service-account-signing-key-file", &key))
            .arg(option("token-auth-file", &tokens))
            .args([
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--service-account-issuer=https://localhost",
                "--authorization-mode=RBAC",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--endpoint-reconciler-type=none",
                "--disable-admission-plugins=ServiceAccount",
            ])
            .stdout(output.try_clone()?)
            .stderr(output);
        let process = server.spawn().context("cannot start kube-apiserver")?;
        Ok(Self {
            process: Process(process),
            log,
            config,
        })
    }

    /// Waits until kube-apiserver serves requests.
    fn wait(&mut self, programs: &Kubernetes) -> Result<()> {
        let end = Instant::now() + START_LIMIT;
        let mut ready = Command::new(&programs.kubectl);
        ready.arg("--kubeconfig").arg(&self.config);
        ready.args(["get", "--raw", "/readyz"]);
        while output(&mut ready).as_deref() != Some("ok") {
            let has_ended = self.process.0.try_wait()?.is_some();
            if has_ended || Instant::now() > end {
                bail!(
                    "kube-apiserver did not become ready:\n{}",
                    last_lines(&self.log, 10)
                );
            }
            pause()?;
        }
        Ok(())
    }
}

/// The file that `kubectl` reads. kube-apiserver signs its certificate itself, so `kubectl` must not check it.
fn kubeconfig(port: u16) -> String {
    format!(
        "apiVersion: v1
kind: Config
current-context: glassraft
contexts:
- name: glassraft
  context: {{cluster: glassraft, user: admin}}
clusters:
- name: glassraft
  cluster: {{server: 'https://127.0.0.1:{port}', insecure-skip-tls-verify: true}}
users:
- name: admin
  user: {{token: {API_TOKEN}}}
"
    )
}
