//! Access to the page, through the `data-` attributes that it has for tests.

use anyhow::{Context as _, Result, bail, ensure};
use glassraft_webdriver::{Browser, Programs, Session, VIEWS, View};
use serde_json::{Value, json};
use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::harness::{self, Clock};

/// The longest wait for a condition, not counting the time that the frames of a test's own clock take.
pub(crate) const LIMIT: Duration = Duration::from_secs(30);

/// WebDriver's code for the Enter key.
const ENTER: &str = "\u{E007}";

/// The default window, as large as a projector. In a smaller one, the console covers other elements
/// until the page is scrolled.
pub(crate) const WINDOW: View = VIEWS[2];

/// A name of this machine under which the app installs its service worker. It looks as if it contained a hash, as some hosts do.
const PUBLISHED_HOST: &str = "course-20231234.localhost";

/// What a failed test reports: the run's seed, how far the page has loaded, and when each file was requested and received.
const STATE_AT_FAILURE: &str = "{
    seed: document.querySelector('[data-seed]')?.dataset.seed,
    frames: window.testClock?.frames,
    downloaded: document.getElementById('start-progress')?.position,
    files: performance.getEntriesByType('resource').slice(0, 8)
        .map(it => `${it.name.slice(-40)}: ${Math.round(it.startTime)} to ${Math.round(it.responseEnd)} ms`),
}";

/// The state of a node, as shown by the page.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub(crate) id: u64,
    pub(crate) role: String,
    pub(crate) term: u64,
    pub(crate) commit: u64,
    pub(crate) applied: u64,
}

/// A finished command in the console.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    pub(crate) exit: i64,
    pub(crate) text: String,
}

/// The built page in its own window.
pub(crate) struct Page {
    browser: Browser,
    test: String,
    clock: Clock,
    /// How many windows the test has opened.
    windows: Cell<u32>,
}

/// Opens the page with `fragment` as the end of its URL, and runs a test. The test fails if the
/// browser's console has errors. A failure saves a screenshot.
pub(crate) fn with_page(
    test: &str,
    fragment: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    with_empty_window(test, |page| {
        page.open(fragment)?;
        body(page)
    })
}

/// Like [`with_page`], for a test that prepares its window before it opens the page.
pub(crate) fn with_empty_window(test: &str, body: impl FnOnce(&Page) -> Result<()>) -> Result<()> {
    run(Some(&dist()), Clock::Owned, test, body)
}

/// The folder of the built page, which by default is that of `cargo run`.
pub(crate) fn dist() -> PathBuf {
    std::env::var_os("GLASSRAFT_DIST")
        .map_or_else(|| repository().join("target/app"), PathBuf::from)
}

/// Like [`with_page`], for a page that another program serves.
pub(crate) fn with_page_at(
    url: &str,
    test: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    run(None, Clock::Owned, test, |page| {
        page.go(url)?;
        body(page)
    })
}

/// Like [`with_page`], but time passes by itself.
pub(crate) fn with_real_time(
    test: &str,
    fragment: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    run(Some(&dist()), Clock::Real, test, |page| {
        page.open(fragment)?;
        body(page)
    })
}

/// Like [`with_page_at`], but time passes by itself.
pub(crate) fn with_real_time_at(
    url: &str,
    test: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    run(None, Clock::Real, test, |page| {
        page.go(url)?;
        body(page)
    })
}

/// Like [`with_page`], with the page in any folder. The browser keeps it for use without a network.
pub(crate) fn with_kept_page(
    folder: &Path,
    test: &str,
    fragment: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    let mut browser = shared_browser(Some(folder))?;
    browser.use_host(PUBLISHED_HOST);
    run_in(browser, Clock::Owned, test, |page| {
        page.open(fragment)?;
        body(page)
    })
}

/// Like [`with_page`], in a browser of its own that survives [`Page::crash`].
pub(crate) fn with_isolated_page(
    test: &str,
    fragment: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    run_in(
        Browser::open(&Programs::find()?, &dist())?,
        Clock::Owned,
        test,
        |page| {
            page.open(fragment)?;
            body(page)
        },
    )
}

fn shared_browser(folder: Option<&Path>) -> Result<Browser> {
    Browser::open_shared(&Programs::find()?.without_interface(), folder)
}

fn run(
    folder: Option<&Path>,
    clock: Clock,
    test: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    run_in(shared_browser(folder)?, clock, test, body)
}

fn run_in(
    browser: Browser,
    clock: Clock,
    test: &str,
    body: impl FnOnce(&Page) -> Result<()>,
) -> Result<()> {
    let page = Page {
        browser,
        test: test.to_owned(),
        clock,
        windows: Cell::new(0),
    };
    let result = page
        .prepare_window()
        .and_then(|()| body(&page))
        .and_then(|()| page.check_browser_console());
    if result.is_ok() {
        page.browser.release();
    } else {
        if let Ok(state) = page.session().eval(STATE_AT_FAILURE) {
            println!("the page's state: {state:#}");
        }
        let file = screenshots().join(format!("failed-{test}.png"));
        page.session().screenshot(&file)?;
        println!("the screenshot {} shows the page", file.display());
        for entry in page.session().take_log()? {
            println!("browser console: {}: {}", entry.level, entry.message);
        }
    }
    result
}

/// The folder of the screenshots.
pub(crate) fn screenshots() -> PathBuf {
    repository().join("target").join("screenshots")
}

fn attribute_of(name: &str, attribute: &str) -> String {
    format!("document.querySelector('[data-testid=\"{name}\"]')?.getAttribute('{attribute}')")
}

fn repository() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..")
}

impl Page {
    /// The window.
    pub(crate) fn session(&self) -> &Session {
        &self.browser.session
    }

    /// Goes to a destination in the header.
    pub(crate) fn go_to(&self, destination: &str) -> Result<()> {
        let name = format!("to-{destination}");
        self.click(&name)?;
        self.wait_for_attribute(&name, "aria-current", "page")
    }

    /// Opens the drawer, if the page has a closed one.
    pub(crate) fn open_console(&self) -> Result<()> {
        self.set_drawer(true)
    }

    pub(crate) fn close_drawer(&self) -> Result<()> {
        // The button closes only a console that is in sight.
        let show =
            "document.querySelector('[data-testid=drawer]')?.scrollIntoView({ block: 'nearest' })";
        self.session().run(show, &[])?;
        self.set_drawer(false)
    }

    fn set_drawer(&self, open: bool) -> Result<()> {
        let state = self
            .session()
            .eval(&attribute_of("drawer-toggle", "aria-expanded"))?;
        if state == json!((!open).to_string()) {
            let is_lesson = self.count("lesson-tools")? > 0;
            self.click(if is_lesson {
                "lesson-tools"
            } else {
                "drawer-toggle"
            })?;
            self.two_frames()?;
        }
        Ok(())
    }

    /// Opens *Console and tools*, and shows one of its tabs.
    pub(crate) fn show_tab(&self, name: &str) -> Result<()> {
        self.open_console()?;
        if self.attribute(name, "aria-pressed")? == "false" {
            self.click(name)?;
            self.two_frames()?;
        }
        Ok(())
    }

    /// Clicks a button in a tool of the drawer.
    pub(crate) fn click_in_tool(&self, tab: &str, name: &str) -> Result<()> {
        self.show_tab(tab)?;
        self.click(name)
    }

    /// Waits until the text of the element with this `data-testid` contains a part.
    pub(crate) fn wait_for_text(&self, name: &str, part: &str) -> Result<()> {
        let text = format!("document.querySelector('[data-testid=\"{name}\"]')?.textContent");
        let condition = format!("{text}?.includes({})", json!(part));
        self.wait_for(&format!("{part} in {name}"), &condition)
            .map(drop)
    }

    /// Waits until the outcome contains a part, in the caption or in what the panel adds to it.
    pub(crate) fn wait_for_outcome(&self, part: &str) -> Result<()> {
        let condition = format!(
            "!!document.querySelector('[data-testid=standing], [data-testid=outcome]')
            && [...document.querySelectorAll('[data-testid=sentence], [data-testid=outcome]')].some(it => it.textContent.includes({}))",
            json!(part)
        );
        self.wait_for(&format!("{part} in the outcome"), &condition)
            .map(drop)
    }

    /// Opens a lesson from a topic of the path.
    pub(crate) fn open_lesson(&self, topic: &str, name: &str) -> Result<()> {
        if topic == "rules" {
            self.go_to("exam")?;
            self.click("all-changes")?;
        } else {
            self.go_to("learn")?;
        }
        self.click(&format!("lesson-{name}"))
    }

    /// Waits for the element with this `data-testid`, and returns an attribute of it.
    pub(crate) fn attribute(&self, name: &str, attribute: &str) -> Result<String> {
        let value = self.wait_for(name, &attribute_of(name, attribute))?;
        Ok(value.as_str().context("an attribute")?.to_owned())
    }

    /// Waits until an attribute of the element with this `data-testid` has a value.
    pub(crate) fn wait_for_attribute(
        &self,
        name: &str,
        attribute: &str,
        value: &str,
    ) -> Result<()> {
        let condition = format!("{} === '{value}'", attribute_of(name, attribute));
        self.wait_for(&format!("{name} with {attribute}={value}"), &condition)
            .map(drop)
    }

    /// The number of elements with this `data-testid`.
    pub(crate) fn count(&self, name: &str) -> Result<u64> {
        let all = format!("document.querySelectorAll('[data-testid=\"{name}\"]').length");
        self.session().eval(&all)?.as_u64().context("a number")
    }

    /// Loads the page, and waits until it is ready.
    pub(crate) fn open(&self, fragment: &str) -> Result<()> {
        self.session().go(&self.browser.url(fragment))?;
        self.wait_until_ready()
    }

    /// Loads the page of another program, and waits until it is ready.
    pub(crate) fn go(&self, url: &str) -> Result<()> {
        self.session().go(url)?;
        self.wait_until_ready()
    }

    /// Reloads the page from its current URL.
    pub(crate) fn reload(&self) -> Result<()> {
        self.session().reload()?;
        self.wait_until_ready()
    }

    /// Does what closing the browser and opening the app's plain address does: the tab loses its storage, its history and its address.
    pub(crate) fn restart(&self) -> Result<()> {
        self.restart_at_own_speed()?;
        self.set_pace(FASTEST)
    }

    /// Like [`Page::restart`], but leaves the speed as the app restores it.
    pub(crate) fn restart_at_own_speed(&self) -> Result<()> {
        let session = self.session();
        session.run("sessionStorage.testRestart = true", &[])?;
        session.go(&self.browser.url(""))?;
        session.developer_tools("Page.resetNavigationHistory", &json!({}))?;
        self.wait_until_shown()
    }

    /// Stops the host of the page, as if the network was down.
    pub(crate) fn stop_server(&self) {
        self.browser.stop_server();
    }

    /// Crashes the page's process, and switches to a new, empty window.
    pub(crate) fn crash(&self) -> Result<()> {
        self.session().crash_into_new_window()?;
        self.prepare_window()
    }

    /// Opens a second, empty window, and switches to it.
    pub(crate) fn second_window(&self) -> Result<()> {
        self.session().open_window()?;
        self.prepare_window()
    }

    fn prepare_window(&self) -> Result<()> {
        let seed = harness::seed(&self.test, self.windows.get());
        self.windows.update(|count| count + 1);
        self.before_each_page(&harness::script(self.clock, seed))?;
        self.session().set_view(WINDOW)
    }

    /// Runs a script before those of each page that is loaded afterwards.
    pub(crate) fn before_each_page(&self, script: &str) -> Result<()> {
        let params = json!({ "source": script });
        let command = "Page.addScriptToEvaluateOnNewDocument";
        self.session().developer_tools(command, &params).map(drop)
    }

    /// Waits until a JavaScript expression is neither null nor false.
    pub(crate) fn wait_for(&self, what: &str, expression: &str) -> Result<Value> {
        self.session().wait_for(what, LIMIT, expression)
    }

    /// Waits for two animation frames.
    pub(crate) fn two_frames(&self) -> Result<()> {
        self.session().run("await testClock.pass(2)", &[]).map(drop)
    }

    /// Chooses the kind of event that a step goes to.
    pub(crate) fn step_by(&self, kind: &str) -> Result<()> {
        self.click(&format!("step-by-{kind}"))
    }

    /// Clicks the element with this `data-testid`, after opening the drawer or the menu that holds it.
    pub(crate) fn click(&self, name: &str) -> Result<()> {
        let selector = format!("[data-testid=\"{name}\"]");
        let script = "const element = document.querySelector(arguments[0]);
            // WebDriver would click on the bars at the bottom of a narrow window.
            if (innerWidth <= 1000 && element?.getBoundingClientRect().bottom > innerHeight - 130) element.scrollIntoView({ block: 'nearest' });
            return [!!element?.closest('.drawer[hidden], .playback.folded'),
                element?.closest('.dropdown-panel[hidden]')?.previousElementSibling.dataset.testid,
                !!element?.closest('.menu details:not([open]), details.chapter:not([open])')]";
        let holders = self.session().run(script, &[json!(selector)])?;
        if holders[0] == true {
            self.open_console()?;
        }
        if let Some(menu) = holders[1].as_str() {
            self.open_menu(menu)?;
        }
        if holders[2] == true {
            self.session()
                .click(&format!("details:has({selector}) > summary"))?;
        }
        self.session().click(&selector)
    }

    /// Opens a menu of buttons, and clicks one of them.
    pub(crate) fn click_in_menu(&self, menu: &str, name: &str) -> Result<()> {
        self.open_menu(menu)?;
        self.click(name)
    }

    fn open_menu(&self, menu: &str) -> Result<()> {
        let button = format!("document.querySelector('[data-testid=\"{menu}\"]')");
        let is_open = format!("{button}.ariaExpanded === 'true'");
        if self.session().eval(&is_open)? == false {
            self.click(menu)?;
        }
        self.wait_for(&format!("the open menu {menu}"), &is_open)
            .map(drop)
    }

    /// Chooses an option in a menu, and moves the focus away, which closes the menu.
    pub(crate) fn choose_in_menu(&self, menu: &str, name: &str, value: &str) -> Result<()> {
        self.open_menu(menu)?;
        let option = format!("[data-testid=\"{name}\"] option[value=\"{value}\"]");
        self.session().click(&option)?;
        let blur = "document.activeElement.blur()";
        self.session().run(blur, &[]).map(drop)
    }

    /// Moves the slider for the speed to one of its places, of which the last is the fastest.
    pub(crate) fn set_pace(&self, place: usize) -> Result<()> {
        let script = "const slider = document.querySelector('[data-testid=\"speed\"]');
            if (!slider) return;
            slider.value = arguments[0];
            slider.dispatchEvent(new Event('input', { bubbles: true }));";
        self.session().run(script, &[json!(place)]).map(drop)
    }

    /// Shows the newest moment, if another one is shown.
    pub(crate) fn to_live(&self) -> Result<()> {
        let script = "document.querySelector('[data-testid=\"to-live\"]')?.click()";
        self.session().run(script, &[])?;
        self.two_frames()
    }

    /// Chooses an option of the selection with this `data-testid`.
    pub(crate) fn choose(&self, name: &str, value: u64) -> Result<()> {
        if name == "console-node" {
            self.open_console()?;
        }
        self.session().click(&format!(
            "[data-testid=\"{name}\"] option[value=\"{value}\"]"
        ))
    }

    /// The text of the element with this `data-testid`, if it exists.
    pub(crate) fn text(&self, name: &str) -> Result<Option<String>> {
        let text = self.session().eval(&format!(
            "document.querySelector('[data-testid=\"{name}\"]')?.textContent"
        ))?;
        Ok(text.as_str().map(str::to_owned))
    }

    /// The number of events up to the shown one.
    pub(crate) fn event(&self) -> Result<u64> {
        let number = self.session().eval(&format!("Number({EVENT})"))?;
        number.as_u64().context("the page has no event counter")
    }

    /// All nodes.
    pub(crate) fn nodes(&self) -> Result<Vec<Node>> {
        let nodes = self.session().eval(
            "[...document.querySelectorAll('[data-testid^=\"node-\"][data-role]')]
                .map(node => [node.dataset.testid.slice(5), node.dataset.role,
                    node.dataset.term, node.dataset.commit, node.dataset.applied])",
        )?;
        nodes
            .as_array()
            .context("nodes")?
            .iter()
            .map(read_node)
            .collect()
    }

    /// One node.
    pub(crate) fn node(&self, id: u64) -> Result<Node> {
        let found = self.nodes()?.into_iter().find(|node| node.id == id);
        found.with_context(|| format!("the page has no node {id}"))
    }

    /// Waits for a leader with a term greater than `term`.
    pub(crate) fn leader_after(&self, term: u64) -> Result<Node> {
        self.wait_for(
            &format!("a leader with a term greater than {term}"),
            &format!(
                "[...document.querySelectorAll('[data-testid^=\"node-\"][data-role=\"leader\"]')]
                    .some(node => Number(node.dataset.term) > {term})"
            ),
        )?;
        let leaders = self
            .nodes()?
            .into_iter()
            .filter(|node| node.role == "leader");
        leaders
            .max_by_key(|node| node.term)
            .context("the leader disappeared")
    }

    /// Waits until a node has crashed, or is running.
    pub(crate) fn wait_until_crashed(&self, id: u64, crashed: bool) -> Result<()> {
        let role = if crashed {
            "[data-role=crashed]"
        } else {
            ":not([data-role=crashed])"
        };
        self.wait_for(
            &format!("node {id} crashed: {crashed}"),
            &format!("!!document.querySelector('[data-testid=node-{id}]{role}')"),
        )
        .map(drop)
    }

    /// Waits until all these nodes have the key from the same entry, later than `after`, and returns its index.
    /// A real cluster has revisions instead, and a value from a backup counts as the first.
    pub(crate) fn wait_for_key(&self, key: &str, nodes: &[u64], after: u64) -> Result<u64> {
        let condition = format!(
            "(() => {{
                const cells = {nodes:?}.map(node => document.querySelector(
                    `[data-testid^=\"catalog\"] [data-key=\"{key}\"] [data-node=\"${{node}}\"]`));
                const revisions = cells.map(cell => Number(cell?.dataset.held === 'true' ? cell.dataset.entry ?? 1 : cell?.dataset.mod || 0));
                const same = revisions.every(revision => revision === revisions[0]);
                return same && revisions[0] > {after} ? revisions[0] : null;
            }})()"
        );
        let what = format!("{key} on the nodes {nodes:?} with a revision greater than {after}");
        self.wait_for(&what, &condition)?
            .as_u64()
            .context("a revision")
    }

    /// The data attributes of every node, to compare two states of the page.
    pub(crate) fn node_states(&self) -> Result<String> {
        const NODE_STATES: &str =
            "JSON.stringify([...document.querySelectorAll('[data-testid^=\"node-\"][data-role]')]
            .map(node => ({ ...node.dataset })))";
        self.two_frames()?;
        Ok(self.session().eval(NODE_STATES)?.to_string())
    }

    /// Runs a command in the console of a node, and waits for its result.
    pub(crate) fn command(&self, node: u64, line: &str) -> Result<Entry> {
        self.submit(node, line, || {
            // Typing it key by key would paint the page for each letter.
            self.session().run(
                "document.querySelector(arguments[0]).focus()",
                &[json!(INPUT)],
            )?;
            let text = json!({ "text": line });
            self.session()
                .developer_tools("Input.insertText", &text)
                .map(drop)
        })
    }

    /// Like [`Page::command`], for very long lines. The line is the value of a JavaScript
    /// expression, and is inserted as if pasted.
    pub(crate) fn paste_command(&self, node: u64, line: &str) -> Result<Entry> {
        self.submit(node, line, || {
            let script = format!(
                "const input = document.querySelector(arguments[0]);
                input.focus();
                input.value = {line};
                input.dispatchEvent(new Event('input', {{ bubbles: true }}));"
            );
            self.session().run(&script, &[json!(INPUT)]).map(drop)
        })
    }

    fn submit(&self, node: u64, line: &str, fill: impl FnOnce() -> Result<()>) -> Result<Entry> {
        self.choose("console-node", node)?;
        let before = self.entries()?;
        fill()?;
        self.session().type_into(INPUT, ENTER)?;
        self.wait_for(
            &format!("the result of: {line}"),
            &format!("{ENTRIES}.length > {}", before.len()),
        )?;
        let mut after = self.entries()?;
        ensure!(after.len() == before.len() + 1, "a command adds one entry");
        // The page can add new entries at the end or at the start.
        let newest = if after.starts_with(&before) {
            after.len() - 1
        } else {
            0
        };
        Ok(after.swap_remove(newest))
    }

    fn entries(&self) -> Result<Vec<Entry>> {
        let entries = self.session().eval(&format!(
            "[...{ENTRIES}].map(entry => [entry.dataset.exit, entry.textContent])"
        ))?;
        let read = |entry: &Value| {
            let status = entry[0].as_str().unwrap_or_default();
            let exit = status
                .parse()
                .with_context(|| format!("invalid exit status: {status:?}"))?;
            Ok(Entry {
                exit,
                text: entry[1].as_str().unwrap_or_default().to_owned(),
            })
        };
        entries
            .as_array()
            .context("entries")?
            .iter()
            .map(read)
            .collect()
    }

    /// Waits until the app has replaced the start screen.
    pub(crate) fn wait_until_shown(&self) -> Result<()> {
        self.wait_for(
            "the page to be ready",
            "document.querySelector('[data-testid=\"app\"][data-ready=\"true\"]') !== null",
        )
        .map(drop)
    }

    fn wait_until_ready(&self) -> Result<()> {
        self.wait_until_shown()?;
        // A class needs time to follow, a test does not.
        self.set_pace(FASTEST)
    }

    /// Fails if the browser's console has got an error since the last check.
    pub(crate) fn check_browser_console(&self) -> Result<()> {
        let log = self.session().take_log()?;
        let errors: Vec<_> = log.iter().filter(|entry| entry.level == "SEVERE").collect();
        if !errors.is_empty() {
            bail!("errors in the browser's console: {errors:#?}");
        }
        Ok(())
    }
}

/// The place of the fastest speed on the slider.
pub(crate) const FASTEST: usize = 4;

/// The number of events up to the shown one.
pub(crate) const EVENT: &str = "document.querySelector('[data-testid=\"event\"]').dataset.event";

const INPUT: &str = "[data-testid=\"console-input\"]";
const ENTRIES: &str = "document.querySelectorAll('[data-testid=\"console-entry\"]')";

fn read_node(node: &Value) -> Result<Node> {
    let number = |index: usize| {
        let text = node[index].as_str().unwrap_or_default();
        text.parse()
            .with_context(|| format!("invalid number in a node: {node}"))
    };
    Ok(Node {
        id: number(0)?,
        role: node[1].as_str().unwrap_or_default().to_owned(),
        term: number(2)?,
        commit: number(3)?,
        applied: number(4)?,
    })
}
