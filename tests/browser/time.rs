//! Time in the page: the list of events, conditions, branches and hashes. The page is compared with
//! a native run from the same link.

use anyhow::{Context as _, Result, ensure};
use glassraft_console::{ConditionWait, Player, WaitResult};
use glassraft_run::{MarkKind, Run, TraceLimits, text};
use glassraft_world::{EventId, Setup};

use glassraft_webdriver::VIEWS;

use crate::dragging::point;
use crate::page::{Page, with_page};
use crate::{first_events, pause, wait_until_event, wait_until_playing};

const START: &str = "#nodes=5&seed=7";

/// A native run of [`START`] with at least this number of events.
fn native_run(events: u64) -> Run {
    let mut run = Run::new(Setup::default(), 7).expect("the setup is valid");
    while run.trace().len() < events {
        assert!(run.step().is_some(), "the run continues");
    }
    run
}

/// Enlarges the window for the tables.
fn enlarge_window(page: &Page) -> Result<()> {
    page.session().set_view(VIEWS[0])
}

/// Presses a key without a focused field.
fn press(page: &Page, key: &str) -> Result<()> {
    press_in(page, "body", key)
}

fn press_in(page: &Page, selector: &str, key: &str) -> Result<()> {
    let script = format!(
        "document.querySelector(`{selector}`).dispatchEvent(new KeyboardEvent('keydown',
            {{ key: '{key}', bubbles: true, cancelable: true }}))"
    );
    page.session().run(&script, &[]).map(drop)
}

/// Replaces the text of a field.
fn fill(page: &Page, name: &str, value: &str) -> Result<()> {
    let script = format!(
        "const input = document.querySelector('[data-testid=\"{name}\"]');
        input.focus();
        input.value = `{value}`;
        input.dispatchEvent(new Event('input', {{ bubbles: true }}));
        input.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    );
    page.session().run(&script, &[])?;
    page.two_frames()
}

fn choose(page: &Page, name: &str, nth: usize) -> Result<()> {
    page.session()
        .click(&format!("[data-testid=\"{name}\"] option:nth-child({nth})"))?;
    page.two_frames()
}

fn wait_for_dialog(page: &Page, name: &str, open: bool) -> Result<()> {
    page.wait_for(
        &format!("{name} open: {open}"),
        &format!("document.querySelector('[data-testid=\"{name}\"]').dataset.open === '{open}'"),
    )
    .map(drop)
}

fn wait_for_state(page: &Page, state: &str) -> Result<()> {
    page.wait_for(
        &format!("the status {state}"),
        &format!(
            "(document.querySelector('[data-testid=\"wait-status\"]')?.dataset.state ?? 'none') === '{state}'"
        ),
    )
    .map(drop)
}

/// Evaluates a JavaScript expression with a text as result.
fn eval(page: &Page, expression: &str) -> Result<String> {
    let value = page.session().eval(expression)?;
    let text = value.as_str().map(str::to_owned);
    text.with_context(|| format!("the result of {expression} is not a text: {value}"))
}

const SHOWN: &str = "document.querySelector('[data-testid=\"event-row\"].shown')";

#[test]
fn events_can_be_listed_filtered_and_inspected() -> Result<()> {
    with_page("events", START, |page| {
        enlarge_window(page)?;
        page.leader_after(0)?;
        page.show_tab("tab-events")?;
        let titles = "[...document.querySelectorAll('[data-testid=\"event-row\"] .what')].map(cell => cell.title)";
        let heartbeats = format!("{titles}.some(title => title.includes('heartbeat'))");
        page.wait_for(
            "a list without heartbeats",
            &format!("{titles}.length > 0 && !{heartbeats}"),
        )?;
        page.click("list-heartbeats")?;
        page.wait_for("heartbeats in the list", &heartbeats)?;
        page.wait_for("a list that follows the run", &format!("{SHOWN} !== null"))?;
        pause(page)?;
        let events = page.event()?;
        let run = native_run(events);
        let shown = eval(page, &format!("{SHOWN}.dataset.event"))?;
        ensure!(shown == (events - 1).to_string(), "{shown} of {events}");
        let rows = page
            .session()
            .eval("document.querySelectorAll('[data-testid=\"event-row\"]').length")?;
        ensure!(rows.as_u64() < Some(200), "the list has {rows} elements");
        check_selected_row(page, &run, events - 1)?;
        let [height, room] = ["scrollHeight", "clientHeight"]
            .map(|which| format!("document.documentElement.{which}"));
        let too_long = page.session().eval(&format!("{height} - {room}"))?;
        ensure!(too_long == 0, "the page is {too_long} pixels too high");

        // The list can be navigated with arrow keys and clicks.
        press_in(page, "[data-testid=\"event-list\"]", "ArrowUp")?;
        wait_until_event(page, &format!("=== {}", events - 1))?;
        check_selected_row(page, &run, events - 2)?;
        press_in(page, "[data-testid=\"event-list\"]", "Home")?;
        wait_until_event(page, "=== 1")?;
        check_selected_row(page, &run, 0)?;
        press_in(page, "[data-testid=\"event-list\"]", "End")?;
        wait_until_event(page, &format!("=== {events}"))?;

        // The first role events are the starts of the five nodes.
        choose(page, "filter-kind", 3)?;
        press_in(page, "[data-testid=\"event-list\"]", "Home")?;
        wait_until_event(page, "=== 1")?;
        let cells = "[...document.querySelectorAll('[data-testid=\"event-row\"] .what')]";
        let is_about_roles = "/^(started|became|voted|crashed|halted) /.test(cell.title + ' ')";
        let roles = format!("{cells}.length > 5 && {cells}.every(cell => {is_about_roles})");
        page.wait_for("role events only", &roles)?;

        // Votes that n2 sends or receives.
        choose(page, "filter-kind", 1)?;
        choose(page, "filter-node", 3)?;
        choose(page, "filter-type", 7)?;
        let is_vote = "/^\\w+ vote /.test(cell.title) && cell.textContent.includes('n2')";
        let votes = format!("{cells}.length > 0 && {cells}.every(cell => {is_vote})");
        page.wait_for("votes of n2 only", &votes)?;
        let first = eval(
            page,
            "document.querySelector('[data-testid=\"event-row\"]').dataset.event",
        )?;
        page.session().click("[data-testid=\"event-row\"]")?;
        let id: u64 = first.parse()?;
        wait_until_event(page, &format!("=== {}", id + 1))?;
        let detail = page.text("event-detail")?.context("a detail")?;
        for part in [
            "type", "vote", "from", "to", "log-term", "commit", "entries", "reject",
        ] {
            ensure!(detail.contains(part), "the detail has no {part}: {detail}");
        }

        // The event has a sentence in two styles, and its line of the text trace.
        let event = run.trace().get(EventId(id)).context("the event is kept")?;
        let line = page.text("trace-line")?.context("a line")?;
        ensure!(line == text::event_text(&event.kind), "{line}");
        let sentence = page.text("event-told")?.context("a sentence")?;
        ensure!(sentence.contains(" a vote"), "{sentence}");
        page.choose_in_menu("app-menu", "voice", "library")?;
        page.wait_for(
            "the sentence in the library style",
            "document.querySelector('[data-testid=\"event-told\"]').textContent.includes('a note of support')
                && document.querySelector('[data-testid=\"event-row\"] .what').textContent.includes('a note of support')",
        )?;

        // The cause is a link, and its list of effects contains the event.
        let why = run
            .trace()
            .causes(EventId(id))
            .context("the event is kept")?;
        let cause = why.events[1];
        page.session()
            .click("[data-testid=\"event-detail\"] .event-links li:first-child button")?;
        wait_until_event(page, &format!("=== {}", cause.0 + 1))?;
        page.wait_for(
            "the effect of the cause",
            &format!(
                "document.querySelector('[data-testid=\"effects\"] [data-event=\"{id}\"]') !== null"
            ),
        )
        .map(drop)
    })
}

/// Checks that the selected row shows the same event as the native run.
fn check_selected_row(page: &Page, run: &Run, id: u64) -> Result<()> {
    page.wait_for(
        &format!("event {id} to be selected and visible"),
        &format!(
            "(() => {{
                const row = {SHOWN};
                const place = row?.getBoundingClientRect();
                const list = row?.closest('.scroller').getBoundingClientRect();
                return row?.dataset.event === '{id}' && place.top >= list.top && place.bottom <= list.bottom + 1;
            }})()"
        ),
    )?;
    let event = run.trace().get(EventId(id)).context("the event is kept")?;
    let shown = eval(page, &format!("{SHOWN}.querySelector('.what').title"))?;
    ensure!(shown == text::event_text(&event.kind), "{shown}");
    let when = eval(page, &format!("{SHOWN}.querySelector('.when').textContent"))?;
    let at = format!("{}.{:06}", event.at / 1_000_000, event.at % 1_000_000);
    ensure!(when == at, "{when} is not {at}");
    Ok(())
}

#[test]
fn a_run_can_advance_until_a_condition_is_met() -> Result<()> {
    with_page("until", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        page.click_in_tool("tab-events", "to-start")?;
        wait_until_event(page, &format!("=== {}", first_events(7)))?;

        page.click_in_tool("tab-events", "until")?;
        wait_for_dialog(page, "until-dialog", true)?;
        fill(page, "until-line", "commit >= banana")?;
        page.click("until-run")?;
        page.wait_for(
            "an error in the dialog",
            "document.querySelector('[data-testid=\"until-problem\"]').textContent.includes('banana')",
        )?;
        // Tab completes unambiguous words.
        fill(page, "until-line", "lead")?;
        press_in(page, "[data-testid=\"until-line\"]", "Tab")?;
        page.wait_for(
            "a completed word",
            "document.querySelector('[data-testid=\"until-line\"]').value.startsWith('leader')",
        )?;
        fill(page, "until-line", "leader")?;
        page.click("until-run")?;
        wait_for_state(page, "met")?;
        wait_until_playing(page, false)?;
        // In the recorded past, the run stops exactly at the event.
        let run = native_run(page.event()?);
        let mut frame = run.frame_after(0).context("the event is kept")?;
        let until = ConditionWait::parse("leader", &frame, 0).map_err(anyhow::Error::msg)?;
        let mut events = run.trace().since(EventId(0));
        let found = events.find(|(_, event)| {
            frame.apply(event);
            until.check(&frame, frame.at, None).is_some()
        });
        let (id, _) = found.context("the run has a leader")?;
        wait_until_event(page, &format!("=== {}", id.0 + 1))?;

        // A preset fills in the condition. The search ends at its time limit.
        page.click_in_tool("tab-events", "until")?;
        wait_for_dialog(page, "until-dialog", true)?;
        choose(page, "until-preset", 3)?;
        fill(page, "until-number", "99")?;
        let line = eval(
            page,
            "document.querySelector('[data-testid=\"until-line\"]').value",
        )?;
        ensure!(line == "term > 99", "{line}");
        fill(page, "until-line", "term > 99 within 100ms")?;
        page.click("until-run")?;
        wait_for_state(page, "timed-out")?;
        wait_until_playing(page, false)?;

        // Escape cancels the search.
        page.click_in_tool("tab-events", "until")?;
        wait_for_dialog(page, "until-dialog", true)?;
        fill(page, "until-line", "term > 99")?;
        page.click("until-run")?;
        wait_for_state(page, "until")?;
        press(page, "Escape")?;
        wait_for_state(page, "none")?;
        wait_until_playing(page, false)?;

        // Beyond the record, the run stops after the step, as in the console.
        page.to_live()?;
        let newest = page.event()?;
        page.click_in_tool("tab-events", "until")?;
        wait_for_dialog(page, "until-dialog", true)?;
        choose(page, "until-preset", 6)?;
        fill(page, "until-number", &(newest + 200).to_string())?;
        page.click("until-run")?;
        wait_for_state(page, "met")?;
        wait_until_playing(page, false)?;
        let repeated = native_run(newest + 201);
        wait_until_event(page, &format!("=== {}", repeated.trace().len()))
    })
}

#[test]
fn an_event_or_a_time_can_be_entered() -> Result<()> {
    with_page("goto", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        let enter = |place: &str| {
            page.click_in_tool("tab-events", "go-to")?;
            wait_for_dialog(page, "place-dialog", true)?;
            fill(page, "place", place)?;
            page.click("place-go")
        };
        enter("41")?;
        wait_for_dialog(page, "place-dialog", false)?;
        wait_until_event(page, "=== 42")?;
        let at = native_run(600)
            .trace()
            .get(EventId(499))
            .context("the event is kept")?
            .at;
        let run = native_run(600);
        enter(&format!("{at}us"))?;
        let events = run.event_count_at(at).context("the event is kept")?;
        wait_until_event(page, &format!("=== {events}"))?;
        enter("tomorrow")?;
        page.wait_for(
            "an error in the dialog",
            "document.querySelector('[data-testid=\"place-problem\"]').textContent.includes('tomorrow')",
        )?;
        page.session()
            .click("[data-testid=\"place-dialog\"] header button")?;
        // The run advances to a future event.
        page.to_live()?;
        let later = page.event()? + 2_000;
        enter(&later.to_string())?;
        wait_for_state(page, "met")?;
        wait_until_playing(page, false)?;
        wait_until_event(
            page,
            &format!("=== {}", native_run(later + 1).trace().len()),
        )?;
        enter("11m")?;
        wait_for_state(page, "met")?;
        wait_until_event(page, "> 130000")?;

        // The first events are no longer recorded. The run is repeated to play them.
        page.click_in_tool("tab-events", "to-start")?;
        wait_until_event(page, &format!("=== {}", first_events(7)))?;
        page.click("play")?;
        wait_until_event(page, &format!("> {}", first_events(7)))?;
        ensure!(page.event()? < 2_000, "the run did not play from its start");
        page.leader_after(0).map(drop)
    })
}

#[test]
fn the_run_can_advance_for_a_waiting_command() -> Result<()> {
    with_page("serve", START, |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        let submit = |line: &str| {
            page.choose("console-node", leader.id)?;
            page.session().type_into(
                "[data-testid=\"console-input\"]",
                &format!("{line}\u{E007}"),
            )
        };
        submit("etcdctl put /shelf/4 dune")?;
        wait_for_state(page, "paused")?;
        let event = page.event()?;
        page.two_frames()?;
        ensure!(
            page.event()? == event,
            "the run advanced while it was paused"
        );
        page.click("serve")?;
        let ended =
            "document.querySelectorAll('[data-testid=\"console-entry\"][data-exit=\"0\"]').length";
        page.wait_for("the result of the put", &format!("{ended} === 1"))?;
        wait_for_state(page, "none")?;
        wait_until_playing(page, false)?;
        let served = page.event()?;
        page.two_frames()?;
        ensure!(
            page.event()? == served,
            "the run advanced without a waiting command"
        );

        // A command like `until` advances the run by itself, and can be stopped.
        submit("until term > 99")?;
        wait_for_state(page, "running")?;
        page.click("stop")?;
        wait_for_state(page, "none")?;
        page.wait_for(
            "the end of the command",
            "document.querySelector('[data-testid=\"console-entry\"][data-exit=\"130\"]') !== null",
        )
        .map(drop)
    })
}

#[test]
fn branches_can_be_compared_renamed_deleted_and_restored() -> Result<()> {
    with_page("branches", START, |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        page.step_by("event")?;
        let event = page.event()?;
        for _ in 0..5 {
            page.click("step-back")?;
        }
        wait_until_event(page, &format!("=== {}", event - 5))?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;

        page.click_in_tool("tab-events", "branches")?;
        wait_for_dialog(page, "branches-dialog", true)?;
        let rows = "document.querySelectorAll('[data-testid=\"branch-row\"]')";
        page.wait_for("two branches", &format!("{rows}.length === 2"))?;
        page.wait_for(
            "a hash of each",
            &format!("[...{rows}].every(row => /^[0-9a-f]{{32}}$/.test(row.querySelector('[data-testid=\"branch-hash\"]').textContent))"),
        )?;
        page.click("compare")?;
        page.wait_for(
            "the first difference",
            "document.querySelector('[data-testid=\"compared\"]')?.dataset.event ?? null",
        )?;
        let first_difference: u64 = eval(
            page,
            "document.querySelector('[data-testid=\"compared\"]').dataset.event",
        )?
        .parse()?;
        let found = page
            .text("compared")?
            .context("the result of the comparison")?;
        let expected = native_run(event);
        let line = text::line(
            EventId(first_difference),
            expected
                .trace()
                .get(EventId(first_difference))
                .context("the event is kept")?,
        );
        ensure!(found.contains(&line), "{line} is not in {found}");
        ensure!(
            found.contains(&format!("acted crash n{}", leader.id)),
            "{found}"
        );
        ensure!(
            page.session()
                .eval("document.querySelectorAll('[data-testid=differences] tbody tr').length")?
                .as_u64()
                > Some(1),
            "no difference is marked"
        );

        // A duplicate name is refused, and another one is accepted.
        let name = "[data-testid=\"branch-row\"][data-branch=\"2\"] [data-testid=\"branch-name\"]";
        let rename = |new: &str| {
            let script = format!(
                "const input = document.querySelector(`{name}`);
                input.value = '{new}';
                input.dispatchEvent(new Event('change', {{ bubbles: true }}));"
            );
            page.session().run(&script, &[])
        };
        rename("main")?;
        page.wait_for(
            "an error in the dialog",
            "document.querySelector('[data-testid=\"branches-dialog\"] .problem') !== null",
        )?;
        rename("leader dies")?;
        page.wait_for(
            "the new name",
            "document.querySelector('[data-testid=\"branch\"] option[value=\"2\"]')?.textContent === 'leader dies'",
        )?;

        // Go to the first difference in the first branch, where the node is still the leader.
        page.session()
            .click("[data-testid=\"compared\"] .side:nth-of-type(1) [data-testid=\"visit\"]")?;
        wait_for_dialog(page, "branches-dialog", false)?;
        wait_until_event(page, &format!("=== {}", first_difference + 1))?;
        page.wait_until_crashed(leader.id, false)?;

        page.click_in_tool("tab-events", "branches")?;
        wait_for_dialog(page, "branches-dialog", true)?;
        page.session().click(
            "[data-testid=\"branch-row\"][data-branch=\"2\"] [data-testid=\"branch-delete\"]",
        )?;
        page.wait_for("one branch", &format!("{rows}.length === 1"))?;
        page.click("branch-undo")?;
        page.wait_for("two branches", &format!("{rows}.length === 2"))?;
        page.session().click(
            "[data-testid=\"branch-row\"][data-branch=\"2\"] [data-testid=\"branch-show\"]",
        )?;
        page.wait_until_crashed(leader.id, true)
    })
}

#[test]
fn the_hash_is_the_same_as_that_of_the_command_line() -> Result<()> {
    with_page("hash", START, |page| {
        let leader = page.leader_after(0)?;
        let put = page.command(leader.id, "etcdctl put /shelf/4 dune")?;
        ensure!(put.exit == 0, "{put:?}");
        pause(page)?;
        page.click("share")?;
        page.click("share-more")?;
        page.click("take-hash")?;
        page.wait_for(
            "a hash",
            "document.querySelector('[data-testid=\"hash\"]') !== null",
        )?;
        let hash = page.text("hash")?.context("a hash")?;
        let line = page.text("hash-line")?.context("a line")?;
        let link = eval(page, "location.hash")?;
        let recording =
            glassraft_share::read(&link).map_err(|error| anyhow::anyhow!("{link}: {error}"))?;
        // The condition after --until.
        let until = line.split('\'').nth(1).context("a condition")?;
        let played = Player::new(recording, TraceLimits::default())
            .until(until)
            .play(|_, _| true)?;
        ensure!(played.wait == WaitResult::Met, "{until} is not met");
        ensure!(
            played.hash.to_string() == hash,
            "{line} prints {}, the page shows {hash}",
            played.hash
        );
        let events = eval(
            page,
            "document.querySelector('[data-testid=\"hash\"]').dataset.events",
        )?;
        ensure!(events == played.hash.events().to_string());
        ensure!(page.event()? == played.hash.events());
        Ok(())
    })
}

#[test]
fn a_step_stays_if_no_such_event_follows() -> Result<()> {
    with_page("nothing-follows", START, |page| {
        page.leader_after(0)?;
        pause(page)?;
        for kind in ["message", "commit", "role", "request"] {
            page.step_by(kind)?;
            // Some events of this kind may still follow.
            let nothing_follows =
                "document.querySelector('[data-state=\"nothing-follows\"]') !== null";
            for _ in 0..100 {
                page.click("step")?;
                page.two_frames()?;
                if page.session().eval(nothing_follows)? == true {
                    break;
                }
            }
            let event = page.event()?;
            page.click("read")?;
            wait_for_state(page, "none")?;
            page.click("step")?;
            wait_for_state(page, "nothing-follows")?;
            ensure!(page.event()? == event, "a step by {kind} moved");
            page.click("read")?;
        }
        // The run has not continued, so an action begins no branch.
        page.click("node-1")?;
        page.wait_until_crashed(1, true)?;
        ensure!(page.text("notice")?.is_none(), "a branch began");
        Ok(())
    })
}

/// In the past, the bar offers the way back to the present, which takes room from the timeline.
#[test]
fn the_timeline_stays_in_its_place_while_it_is_dragged() -> Result<()> {
    with_page("scrub-in-place", "", |page| {
        page.leader_after(0)?;
        pause(page)?;
        let timeline = "[data-testid=timeline]";
        let place =
            format!("JSON.stringify(document.querySelector('{timeline}').getBoundingClientRect())");
        let before = page.session().eval(&place)?;
        let newest = page.event()?;
        point(page, "mousePressed", timeline)?;
        point(page, "mouseMoved", "[data-testid=ribbon] .leaderless")?;
        wait_until_event(page, &format!("< {newest}"))?;
        page.two_frames()?;
        ensure!(page.session().eval(&place)? == before, "it has moved");
        point(page, "mouseReleased", timeline)?;
        page.wait_for(
            "the way back",
            "!!document.querySelector('[data-testid=to-live]')",
        )
        .map(drop)
    })
}

#[test]
fn a_click_on_a_mark_goes_to_its_event() -> Result<()> {
    with_page("marks", START, |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        point(page, "mouseMoved", "[data-testid=timeline]")?;
        page.session()
            .click("[data-testid=\"timeline-mark\"].elected text")?;
        let run = native_run(page.event()?);
        let elected = run
            .timeline()
            .marks
            .iter()
            .find(|mark| {
                matches!(mark.kind, MarkKind::Elected { .. })
                    && u64::from(mark.node.number()) == leader.id
            })
            .context("the election has a mark")?
            .event;
        wait_until_event(page, &format!("=== {}", elected.0 + 1))?;

        // After a reload, the paused page still shows the run.
        page.reload()?;
        wait_until_event(page, &format!("=== {}", elected.0 + 1))?;
        page.wait_for(
            "the ribbon",
            "document.querySelector('[data-testid=\"ribbon\"]')?.getBoundingClientRect().width > 100",
        )
        .map(drop)
    })
}

#[test]
fn an_action_in_the_past_names_the_way_back() -> Result<()> {
    with_page("way-back", START, |page| {
        let leader = page.leader_after(0)?;
        pause(page)?;
        page.click("step-back")?;
        page.click(&format!("node-{}", leader.id))?;
        page.wait_until_crashed(leader.id, true)?;
        page.click("back-to-branch")?;
        page.wait_until_crashed(leader.id, false)?;
        ensure!(page.text("notice")?.is_none(), "the notice stays");
        Ok(())
    })
}
