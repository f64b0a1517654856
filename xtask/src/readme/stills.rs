//! The still pictures, and how the app is brought into the state that each one shows.

use crate::run::check;
use crate::ui::say;
use anyhow::{Context as _, Result, ensure};
use glassraft_webdriver::{Browser, VIEWS, View};
use serde_json::json;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

/// The maximum size of a picture, which every installation contains.
const MAX_BYTES: u64 = 100_000;

/// The picture for which the program serves the app, because only then can phones join.
pub(super) const CLASS: &str = "class";

/// Connects 24 phones, of which 17 vote.
const PHONES: &str = "for (let number = 1; number <= 24; number++) {
    const socket = new WebSocket(`ws://${location.host}/vote?${number}`);
    socket.onmessage = ({ data }) => {
        const { open, ballot } = JSON.parse(data);
        if (open !== 0 || number > 17) return;
        socket.onmessage = () => {};
        socket.send(JSON.stringify({ ballot, vote: 0, answer: number % 3 }));
    };
}";

/// The functions that the steps of a picture can call.
const HELPERS: &str = "
    const find = id => document.querySelector(`[data-testid=${id}]`);
    const until = async selector => { while (!document.querySelector(selector)) await tick(100); };
    const play = async frames => { for (let frame = 0; frame < frames; frame++) await tick(100); };
    const click = async id => { await until(`[data-testid=${id}]`); find(id).click(); await play(2); };
    const press = async (key, times = 1) => {
        for (let time = 0; time < times; time++) {
            document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
            await play(3);
        }
    };
    const settle = async () => { await press('+', 3); await play(20); await press('-', 3); };
    const elect = async () => { while (!document.querySelector('[data-role=leader]')) await settle(); await settle(); };
    await until('body:not(:has(#start))');";

/// Each picture's file in `docs/`, its address, and the steps from there.
const SCREENS: [(&str, &str, &str); 17] = [
    ("logs-view", "#scene=a-log-is-repaired&pause=3", "await until('[data-answered=true]')"),
    ("pictures/first-cluster", "#nodes=5&seed=7",
        "await elect(); await click('try-put'); await settle()"),
    ("pictures/page", "#nodes=5&seed=7",
        "await elect(); await press(' '); await click('try-put');
        while (!document.querySelector('.headline').textContent.includes('commits')) await press('ArrowRight')"),
    ("pictures/lecture", "#nodes=5&seed=3",
        "await elect(); await click('try-put'); await settle(); await click('present'); await press('l');
        await until('[data-role=candidate]'); await press('ArrowRight', 2)"),
    ("pictures/class", "&pause=2",
        "await until('[data-testid=join][data-phones=\"24\"]'); await press('PageDown');
        await until('[data-answered=\"17\"]')"),
    ("pictures/debugging-a-lab", "#trace",
        "const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([arguments[0]], 'trace.jsonl'));
        find('app').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }));
        await until('[data-testid=trace-diagram]')"),
    ("pictures/experiments", "#experiment=failover", "await until('[data-done=true]')"),
    ("pictures/explore", "#explore&break=forget-vote", "await click('explore-start'); await until('[data-testid=storyboard]')"),
    ("pictures/hand-ins", "#teach",
        "await click('check-homework');
        const dataTransfer = new DataTransfer();
        // This task only asks for a write, so the picture gives away no built-in solution.
        const task = '#task=1.bA2MhFWOQQrCMBBF93OKD64riDtBQXDhAQS3icloQ2NTM5NKb29aQXD7_-PxmqYhDRp5hyPuIYvinYMy9cmz7LClphJ0nTdYjDYWXhM\
            ZY1zqJUWm0muIiGw953knWq1wYhckjIxHsnFWL1JIcY7Zy58gdd9XcNhj81OcQ68VvEwDw7A67zRiKForbma9INd2QqjBKXfsiY54lZTLE60Vi\
            KbMvt4V_QA';
        const rows = ['Name;Link', `Student 1;${task}&run=1.tVjIbOJiZGRkZuTj0C_OSM1J0zdhSSnNSwVoT5hEEWAMjAwMAA`, `Student 2;${task}`];
        dataTransfer.items.add(new File([rows.join('\\n')], 'responses.csv'));
        find('homework-dialog').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
        await until('[data-testid=marks]')"),
    ("pictures/publishing", "#nodes=5&seed=7&at=493.2850000&view=embed", ""),
    ("pictures/questions", "#nodes=5&seed=7", "await elect(); await click('try-put'); await settle(); await click('more-questions')"),
    ("pictures/homework", "#task=two-crashes", ""),
    ("pictures/learning", "#learn", ""),
    ("pictures/practice", "#practice=vote1-48213", ""),
    ("pictures/rules", "#change=vote-for-longest-log", ""),
    ("pictures/tables", "#logs=124+12+12+1+13", ""),
    ("pictures/timing", "#timing=timeouts+160+190+240;+delay+15", ""),
];

const SCREEN: View = View {
    height: 800,
    ..VIEWS[2]
};

/// A figure has about the size of the frame that replaces it in the manual.
const FIGURE: View = View {
    width: 800,
    height: 480,
    ..VIEWS[2]
};

/// Buttons would be of no use in a figure that stands still.
const WITHOUT_BUTTONS: &str = "for (const it of document.querySelectorAll('.embedded-row, .picture-switch')) it.hidden = true";

pub(super) struct Still {
    file: String,
    fragment: String,
    steps: &'static str,
    view: View,
}

/// The screens of the app, and the figures whose links `docs/raft.md` defines.
pub(super) fn all() -> Result<Vec<Still>> {
    let screens = SCREENS.map(|(file, fragment, steps)| Still {
        file: file.to_owned(),
        fragment: fragment.to_owned(),
        steps,
        view: SCREEN,
    });
    let introduction = fs::read_to_string(crate::root().join("docs/raft.md"))?;
    let figures = introduction.lines().filter_map(|line| {
        let (name, link) = line.strip_prefix('[')?.split_once("]: ")?;
        Some(Still {
            file: format!("pictures/{name}"),
            fragment: link[link.find('#')?..].to_owned(),
            steps: WITHOUT_BUTTONS,
            view: FIGURE,
        })
    });
    Ok(figures.chain(screens).collect())
}

impl Still {
    pub(super) fn name(&self) -> &str {
        self.file.trim_start_matches("pictures/")
    }

    pub(super) fn record(&self, browser: &Browser) -> Result<()> {
        if self.name() == CLASS {
            with_class(|phones, projector| {
                let first = browser.session.open_window()?;
                // Any address of that server will do, and the phones' own page would count as one more.
                browser.session.go(&format!("{phones}picture/0"))?;
                browser.session.run(PHONES, &[])?;
                browser.session.switch(&first)?;
                self.record_at(browser, &format!("{projector}{}", self.fragment))
            })
        } else {
            self.record_at(browser, &browser.url(&self.fragment))
        }
    }

    fn record_at(&self, browser: &Browser, url: &str) -> Result<()> {
        let session = &browser.session;
        session.set_view(self.view)?;
        session.go(url)?;
        let trace = fs::read_to_string(crate::root().join("cli/tests/longest-log.jsonl"))?;
        let script = format!("{HELPERS} {}; await play(12)", self.steps);
        session.run(&script, &[json!(trace)])?;
        let screenshot = crate::target().join("still.png");
        session.screenshot(&screenshot)?;
        let file = crate::root().join(format!("docs/{}.png", self.file));
        reduce_colours(&screenshot, &file)?;
        let bytes = fs::metadata(&file)?.len();
        say(format_args!("saved {} ({bytes} bytes)", file.display()));
        ensure!(bytes <= MAX_BYTES, "the picture exceeds {MAX_BYTES} bytes");
        Ok(())
    }
}

/// Runs `glassraft class` for a while, and passes on the addresses for the phones and the projector.
fn with_class(record: impl FnOnce(&str, &str) -> Result<()>) -> Result<()> {
    let program = crate::target().join("debug/glassraft");
    let mut class = Command::new(&program)
        .args(["class", "the-leader-dies", "--no-open"])
        .args(["--listen", "127.0.0.1", "--page-port", "0"])
        .stdout(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot start {}", program.display()))?;
    let output = BufReader::new(class.stdout.as_mut().expect("it is piped"));
    let lines = Vec::from_iter(output.lines().take(2).map_while(Result::ok)).join(" ");
    let mut urls = lines.split(' ').filter(|word| word.starts_with("http://"));
    let both = urls
        .next()
        .zip(urls.next())
        .context("the program printed no addresses");
    let result = both.and_then(|(phones, projector)| record(phones, projector));
    class.kill()?;
    class.wait()?;
    result
}

/// With 256 colours, a picture is less than half as large.
fn reduce_colours(screenshot: &Path, file: &Path) -> Result<()> {
    let filter = "split[a][b];[a]palettegen=reserve_transparent=0[p];[b][p]paletteuse=dither=none";
    let mut ffmpeg = Command::new("ffmpeg");
    ffmpeg.args(["-v", "error", "-y", "-i"]).arg(screenshot);
    check(ffmpeg.args(["-vf", filter, "-pred", "none"]).arg(file))
}
