//! Runs the program of `cargo run` in a tiny clone, where scripts stand in for the toolchain and the browser.
//! `tests/browser/serving.rs` runs it with the real app.
#![cfg(target_os = "linux")]

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use glassraft_hosting::gzip;

const MODULE: &str = "app-0123456789abcdef.wasm";

/// The most progress reports that a test asks for, which take about a minute.
const MAX_REPORTS: usize = 120;

struct Checkout(PathBuf);

impl Checkout {
    /// A clone whose app consists of the text of `core/source`, on a machine without the Rust target.
    fn new(name: &str, programs: &[&str]) -> Self {
        let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("clone for {name}"));
        let _absent = fs::remove_dir_all(&root);
        for folder in ["bin", "core", "target/debug"] {
            fs::create_dir_all(root.join(folder)).unwrap();
        }
        let stand_in = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stand-in.sh");
        for program in ["cargo", "nice", "rustc"].iter().chain(programs) {
            symlink(&stand_in, root.join("bin").join(program)).unwrap();
        }
        let launcher = env!("CARGO_BIN_EXE_glassraft-launcher");
        fs::hard_link(launcher, root.join("target/debug/launcher")).unwrap();
        let clone = Self(root);
        clone.change("first");
        clone
    }

    fn change(&self, source: &str) {
        fs::write(self.0.join("core/source"), source).unwrap();
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(self.0.join("target/debug/launcher"));
        command.args(arguments).env_clear().env("CLONE", &self.0);
        command.env("CARGO_MANIFEST_DIR", self.0.join("web/launcher"));
        command.env("PATH", self.0.join("bin"));
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    /// Starts the launcher, and returns when the whole app has been built.
    fn start(&self, options: &[&str]) -> Running {
        let running = self.start_first_screen(options);
        // A request for a file that is not there waits for the end of the build.
        running.ask("GET /absent", "");
        running
    }

    fn start_first_screen(&self, options: &[&str]) -> Running {
        let mut command = self.command(&["--port", "0"]);
        let mut process = command.args(options).spawn().unwrap();
        let mut line = String::new();
        let output = process.stdout.as_mut().unwrap();
        BufReader::new(output).read_line(&mut line).unwrap();
        let address = line.trim_start_matches("Glassraft is at http://");
        let running = Running(process, address.trim_end_matches("/\n").to_owned());
        assert!(running.1.starts_with("127.0.0.1:"), "{line:?}");
        running
    }

    /// Makes a named pipe, at which a reader and a writer wait for each other.
    fn pipe(&self, name: &str) -> PathBuf {
        let path = self.0.join(name);
        assert!(
            Command::new("mkfifo")
                .arg(&path)
                .status()
                .unwrap()
                .success()
        );
        path
    }

    /// Starts the launcher, and returns as soon as it has opened the browser.
    fn open(&self) -> Running {
        let screen = self.pipe("screen");
        let process = self.command(&["--port=0"]).spawn().unwrap();
        let url = fs::read_to_string(screen).unwrap();
        Running(process, url.replace("http://", "").replace('/', ""))
    }

    /// The exit status and the errors of a start that fails.
    fn failure(&self, arguments: &[&str]) -> (i32, String) {
        let output = self.command(arguments).output().unwrap();
        assert!(output.stdout.is_empty(), "{output:?}");
        let errors = String::from_utf8(output.stderr).unwrap();
        (output.status.code().unwrap(), errors)
    }

    /// How often the app has been compiled.
    fn builds(&self) -> usize {
        let log = fs::read_to_string(self.0.join("builds"));
        log.unwrap_or_default().lines().count()
    }
}

/// A running launcher and the address at which it serves.
struct Running(Child, String);

impl Running {
    /// The head and the body of the response to a request.
    fn ask(&self, request: &str, headers: &str) -> (String, Vec<u8>) {
        self.send(&format!(
            "{request} HTTP/1.1\r\nHost: {}\r\n{headers}\r\n",
            self.1
        ))
    }

    /// Waits for a report of the build that contains `part`.
    fn report_with(&self, part: &str) -> String {
        let reports = (0..MAX_REPORTS).map(|_| self.ask("GET /building/progress", "").1);
        let mut texts = reports.map(|body| String::from_utf8(body).unwrap());
        texts.find(|text| text.contains(part)).expect(part)
    }

    fn send(&self, whole: &str) -> (String, Vec<u8>) {
        let mut stream = TcpStream::connect(&self.1).unwrap();
        stream.write_all(whole.as_bytes()).unwrap();
        let mut reader = BufReader::new(stream);
        let mut head = String::new();
        let mut body = Vec::new();
        while reader.read_line(&mut head).unwrap() > 2 {}
        reader.read_to_end(&mut body).unwrap();
        (head, body)
    }

    fn module(&self) -> Vec<u8> {
        self.ask(&format!("GET /{MODULE}"), "").1
    }

    /// Waits for a line among the errors.
    fn error_with(&mut self, part: &str) -> String {
        let lines = BufReader::new(self.0.stderr.as_mut().unwrap()).lines();
        let found = lines.map(Result::unwrap).find(|line| line.contains(part));
        found.unwrap()
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

#[test]
fn the_app_is_built_again_only_after_a_change() {
    let clone = Checkout::new("rebuilding", &["rustup"]);
    for (source, builds) in [("first", 1), ("first", 1), ("second", 2)] {
        clone.change(source);
        assert_eq!(clone.start(&["--no-open"]).module(), source.as_bytes());
        assert_eq!(clone.builds(), builds);
    }
}

#[test]
fn the_app_opens_before_its_search_is_built_and_a_request_for_that_waits() {
    let clone = Checkout::new("the first screen", &["rustup"]);
    let rest = clone.pipe("rest");
    let running = clone.start_first_screen(&["--no-open"]);
    assert_eq!(running.module(), b"first");
    let (head, _) = std::thread::scope(|scope| {
        let request = scope.spawn(|| running.ask("GET /later/search-en.json", ""));
        fs::write(rest, "").unwrap();
        request.join().unwrap()
    });
    assert!(
        head.contains("Location: /search-en-0123456789abcdef.json"),
        "{head}"
    );
}

#[test]
fn an_outdated_app_is_not_served_after_a_failed_build() {
    let clone = Checkout::new("failing", &["rustup"]);
    drop(clone.start(&["--no-open"]));
    clone.change("broken");
    let (status, errors) = clone.failure(&["--port=0"]);
    assert_eq!(status, 1);
    assert!(
        errors.contains("the compiler's message\nglassraft: the app could not be compiled"),
        "{errors}"
    );
}

#[test]
fn the_browser_gets_the_address_or_else_the_user_does() {
    let clone = Checkout::new("opening", &["rustup"]);
    let said = clone.start(&[]).error_with("cannot open a browser");
    assert!(said.ends_with("open the URL above yourself"), "{said}");

    let desktop = Checkout::new("desktop", &["rustup", "xdg-open"]);
    drop(desktop.start(&["--no-open"]));
    let screen = desktop.pipe("screen");
    let running = desktop.start(&[]);
    // Reading from the pipe waits for the browser.
    assert_eq!(
        fs::read_to_string(screen).unwrap(),
        format!("http://{}/", running.1)
    );
}

#[test]
fn a_mistake_is_reported_before_anything_is_built() {
    let clone = Checkout::new("mistakes", &[]);
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    for (arguments, expected, part) in [
        (&["--port", &port][..], 1, "cannot serve the app on port"),
        (&["--port", "http"], 2, "a number from 0 to 65535"),
        (
            &["class"],
            2,
            "cargo install --locked --profile installation --path cli",
        ),
        (
            &["--port", "0"],
            1,
            "rustup target add wasm32-unknown-unknown",
        ),
    ] {
        let (status, errors) = clone.failure(arguments);
        assert!(
            status == expected && errors.contains(part),
            "{status}: {errors}"
        );
    }
    assert_eq!(clone.builds(), 0);
}

#[test]
fn the_help_ends_quietly_if_nobody_reads_it() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let clone = Checkout::new("a closed pipe", &[]);
    let output = clone.command(&["--help"]).stdout(writer).output().unwrap();
    assert!(
        output.status.success() && output.stderr.is_empty(),
        "{output:?}"
    );
}

#[test]
fn files_are_compressed_on_request_and_kept_if_they_have_a_hash() {
    let clone = Checkout::new("serving", &["rustup"]);
    let running = clone.start(&["--no-open"]);
    let compressed = || {
        running.ask(
            &format!("GET /{MODULE}?a=b"),
            "accept-encoding: br, gzip\r\n",
        )
    };
    let (head, body) = compressed();
    assert_eq!(gzip::decompress(&body).unwrap(), b"first");
    for part in ["Type: application/wasm", "Encoding: gzip", "immutable"] {
        assert!(head.contains(part), "{head}");
    }
    fs::remove_file(clone.0.join("target/app").join(MODULE)).unwrap();
    assert!(compressed().0.contains(" 404 "));

    for (request, part, has_body) in [
        ("GET /", "Cache-Control: no-cache", true),
        ("HEAD /", " 200 ", false),
        ("GET /manual", "Location: /manual/", true),
        ("GET /../app.lock", " 404 ", true),
        ("GET /%2e%2e/app.lock", " 404 ", true),
        ("GET /%69ndex.html", " 200 ", true),
        ("GET http://localhost/index.html?a=b", " 200 ", true),
        ("GET http://localhost", " 200 ", true),
        ("GET /", "\r\nDate: ", true),
        ("POST /", " 405 ", true),
        ("GET no path", " 400 ", true),
    ] {
        let (answer, content) = running.ask(request, "");
        assert!(
            answer.contains(part) && content.is_empty() != has_body,
            "{request}: {answer}"
        );
    }
}

#[test]
fn the_browser_shows_the_progress_until_the_app_is_announced() {
    let clone = Checkout::new("waiting", &["rustup", "xdg-open"]);
    drop(clone.start(&["--no-open"]));
    clone.change("second");
    let gate = clone.pipe("gate");
    let mut running = clone.open();
    assert!(
        running
            .report_with("\n12/345\n")
            .starts_with("Building\nstep 1 of 2")
    );
    for path in ["", "manual/", MODULE] {
        let (head, _) = running.ask(&format!("GET /{path}"), "");
        assert!(
            head.contains(" 503 ") && head.contains("no-store"),
            "{head}"
        );
    }
    assert!(
        running
            .ask("GET /building/failover.gif", "")
            .1
            .starts_with(b"GIF")
    );

    fs::write(gate, "").unwrap();
    let line = BufReader::new(running.0.stdout.as_mut().unwrap())
        .lines()
        .next();
    assert_eq!(
        line.unwrap().unwrap(),
        format!("Glassraft is at http://{}/", running.1)
    );
    assert_eq!(running.module(), b"second");
    running.report_with("Ready\n");
}

#[test]
fn the_browser_learns_why_the_build_has_failed_before_the_launcher_exits() {
    let clone = Checkout::new("reporting", &["rustup", "xdg-open"]);
    clone.change("broken");
    let mut running = clone.open();
    assert_eq!(
        running.report_with("Failed"),
        "Failed\nthe app could not be compiled\n0/0\nerror: the compiler's message\n"
    );
    assert_eq!(running.0.wait().unwrap().code(), Some(1));
}

#[test]
fn a_file_is_sent_again_only_if_it_has_changed() {
    let clone = Checkout::new("validating", &["rustup"]);
    let running = clone.start(&["--no-open"]);
    let (first, _) = running.ask("GET /", "");
    let tag = first
        .lines()
        .find_map(|line| line.strip_prefix("ETag: "))
        .unwrap();
    let ask_again = || running.ask("GET /", &format!("If-None-Match: \"other\", {tag}\r\n"));
    let (second, body) = ask_again();
    assert!(second.contains(" 304 ") && body.is_empty(), "{second}");
    let page = fs::File::open(clone.0.join("target/app/index.html")).unwrap();
    page.set_modified(std::time::UNIX_EPOCH).unwrap();
    assert!(ask_again().0.contains(" 200 "));
}

#[test]
fn a_request_has_to_name_this_machine() {
    let running = Checkout::new("naming", &["rustup"]).start(&["--no-open"]);
    for (request, status) in [
        ("/ HTTP/1.1\r\nHost: LOCALHOST:8080", 200),
        ("/ HTTP/1.1\r\nHost: [::1]:8080", 200),
        ("/ HTTP/1.0", 200),
        ("/ HTTP/1.1", 400),
        ("/ HTTP/1.1\r\nHost: localhost.example", 403),
        ("http://website.example/ HTTP/1.1\r\nHost: localhost", 403),
    ] {
        let (head, _) = running.send(&format!("GET {request}\r\n\r\n"));
        assert!(
            head.starts_with(&format!("HTTP/1.1 {status} ")),
            "{request}: {head}"
        );
    }
}
