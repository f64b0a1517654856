//! Whatever the user was working on comes back after a reload and after a restart of the browser.

use anyhow::{Context as _, Result, ensure};
use glassraft_assignments::{Assignment, Work};
use serde_json::{Value, json};

use crate::keyboard::{press, retype};
use crate::learn::{answer, arrive_in};
use crate::page::{Page, with_empty_window, with_page};
use crate::pause;
use crate::sessions::{check_page_state, create_fork, in_database, page_state, wait_until_saved};

const OWN_RUN: &str = "#nodes=5&seed=7";

/// An assignment whose only question has several parts.
const ASSIGNMENT: &str = "---\nassignment: Week 2\n---\n\n# Question: append\n";

/// The names of the chosen answers.
const CHOSEN: &str = "[...document.querySelectorAll('main :is(.question, .part) [aria-pressed=true]')].map(it => it.dataset.testid).join()";

/// Makes every write to the database fail from now on, until the page is loaded again.
const FILL_STORAGE: &str = "IDBObjectStore.prototype.put = () => { throw new DOMException('full', 'QuotaExceededError'); }";

/// Takes away the locks, which a page lacks if it comes over plain HTTP.
const WITHOUT_LOCKS: &str = "delete Navigator.prototype.locks";

/// Checks something after a reload, and again after a restart.
fn after_each_return(page: &Page, check: impl Fn() -> Result<()>) -> Result<()> {
    page.reload()?;
    check().context("after a reload")?;
    page.restart()?;
    check().context("after a restart")
}

fn follow_link(page: &Page, fragment: &str) -> Result<()> {
    page.session()
        .run("location.hash = arguments[0]", &[json!(fragment)])?;
    page.two_frames()
}

fn wait_for_chosen(page: &Page, names: &str) -> Result<()> {
    page.wait_for(names, &format!("{CHOSEN} === '{names}'"))
        .map(drop)
}

/// Lets the address catch up, which changes at most every 400 ms.
fn wait_for_address(page: &Page) -> Result<()> {
    page.session().run("await testClock.pass(6)", &[]).map(drop)
}

fn work_in_a_task(page: &Page) -> Result<()> {
    follow_link(page, "#task=two-crashes")?;
    page.attribute("task", "data-solved")?;
    page.click("node-5")?;
    page.wait_until_crashed(5, true)?;
    pause(page)?;
    wait_until_saved(page)
}

#[test]
fn a_restart_in_a_task_keeps_the_attempt_and_the_own_run() -> Result<()> {
    with_page("restart-task", OWN_RUN, |page| {
        let own = create_fork(page)?;
        work_in_a_task(page)?;
        page.restart()?;
        page.attribute("task", "data-solved")?;
        page.wait_until_crashed(5, true)?;
        page.reload()?;
        page.go_to("cluster")?;
        check_page_state(page, &own)
    })
}

#[test]
fn the_form_keeps_a_write_until_it_is_sent() -> Result<()> {
    with_page("restart-draft", OWN_RUN, |page| {
        let typed = "document.querySelector('[data-testid=own-value]').value === 'Moby Dick'";
        page.leader_after(0)?;
        page.click("node-5")?;
        page.click("node-5")?;
        press(page, ">")?;
        page.click("own-value")?;
        retype(page, "Moby Dick")?;
        wait_until_saved(page)?;
        after_each_return(page, || page.wait_for("the draft", typed).map(drop))?;
        page.click("try-put")?;
        page.reload()?;
        page.wait_for("a new proposal", &format!("!({typed})"))
            .map(drop)
    })
}

/// An earlier release has left only its sessions, and no bookmark.
#[test]
fn the_sessions_alone_bring_back_a_task_and_the_own_run() -> Result<()> {
    with_page("restart-earlier", OWN_RUN, |page| {
        let own = create_fork(page)?;
        work_in_a_task(page)?;
        page.before_each_page("try { localStorage.removeItem('glassraft.bookmark') } catch {}")?;
        page.restart()?;
        page.attribute("task", "data-solved")?;
        page.go_to("cluster")?;
        check_page_state(page, &own)
    })
}

#[test]
fn a_lesson_keeps_its_chosen_answer_until_the_user_leaves_it() -> Result<()> {
    with_page("restart-lesson", "#scene=the-leader-dies&pause=2", |page| {
        page.click("answer-2")?;
        after_each_return(page, || wait_for_chosen(page, "answer-2"))?;
        page.go_to("learn")?;
        page.restart()?;
        page.wait_for_attribute("to-cluster", "aria-current", "page")
    })
}

#[test]
fn the_answers_that_a_tab_with_an_earlier_release_has_noted_survive_a_reload() -> Result<()> {
    with_page(
        "restart-answers",
        "#scene=the-leader-dies&pause=2",
        |page| {
            page.attribute("question", "data-answered")?;
            let earlier = r#"history.replaceState('{"run":5,"is_own_attempt":false,"way_back":{"destination":"Learn","fragment":null}}', '');
            sessionStorage['glassraft.answers'] = '[5,{"guesses":{"1":1},"counted":[]}]'"#;
            page.session().run(earlier, &[])?;
            page.reload()?;
            wait_for_chosen(page, "answer-2")
        },
    )
}

#[test]
fn a_lesson_that_was_only_looked_up_is_not_finished_by_coming_back() -> Result<()> {
    with_page("restart-looked-up", "#search=split+brain", |page| {
        page.wait_for_text("search-status", "result")?;
        page.session().click("[data-address*='=why-a-majority&']")?;
        page.wait_for_attribute("lesson", "data-arrived", "true")?;
        after_each_return(page, || {
            page.wait_for_attribute("lesson", "data-arrived", "true")?;
            let stored =
                "`${localStorage['glassraft.seen']} ${localStorage['glassraft.progress']}`";
            let progress = page.session().eval(stored)?.to_string();
            ensure!(!progress.contains("why-a-majority"), "{progress}");
            Ok(())
        })
    })
}

#[test]
fn a_quiz_goes_on_with_the_same_question_and_counts_each_answer_once() -> Result<()> {
    with_empty_window("restart-quiz", |page| {
        page.before_each_page("try { localStorage['glassraft.seen'] = 'an-election' } catch {}")?;
        page.open("#learn")?;
        page.click("test-yourself")?;
        let questions: u32 = page.attribute("quiz", "data-questions")?.parse()?;
        ensure!(questions > 1, "the quiz has only one question");
        let mut right = u32::from(answer(page, "a")?);
        after_each_return(page, || {
            page.wait_for_attribute("quiz", "data-state", "Answered")
        })?;
        press(page, "ArrowRight")?;
        page.wait_for_attribute("quiz", "data-number", "2")?;
        arrive_in(page, "Open")?;
        press(page, "b")?;
        wait_for_chosen(page, "answer-2")?;
        let asked = page.text("question")?;
        after_each_return(page, || {
            page.wait_for_attribute("quiz", "data-state", "Guessed")?;
            ensure!(page.attribute("quiz", "data-number")? == "2");
            ensure!(page.text("question")? == asked);
            Ok(())
        })?;
        press(page, "ArrowRight")?;
        arrive_in(page, "Answered")?;
        let is_right = "document.querySelector('[data-right=true]').ariaPressed === 'true'";
        right += u32::from(page.session().eval(is_right)? == true);
        for number in 3..=questions {
            press(page, "ArrowRight")?;
            page.wait_for_attribute("quiz", "data-number", &number.to_string())?;
            right += u32::from(answer(page, "a")?);
        }
        press(page, "ArrowRight")?;
        page.wait_for_attribute("quiz-result", "data-right", &right.to_string())?;
        page.wait_for_attribute(
            "quiz-result",
            "data-wrong",
            &(questions - right).to_string(),
        )?;
        let result = page.text("quiz-result")?;
        after_each_return(page, || {
            ensure!(page.text("quiz-result")? == result);
            Ok(())
        })
    })
}

#[test]
fn a_practice_question_keeps_its_answer_and_its_feedback() -> Result<()> {
    with_page("restart-practice", "#practice=commit1-7", |page| {
        page.click("part-0-yes")?;
        after_each_return(page, || wait_for_chosen(page, "part-0-yes"))?;
        page.click("check-answer")?;
        let verdict = page.attribute("feedback", "data-right")?;
        after_each_return(page, || {
            page.wait_for_attribute("feedback", "data-right", &verdict)?;
            page.wait_for_text("practice-score", "of 1 correct")
        })
    })
}

#[test]
fn half_an_answer_to_homework_is_kept_even_after_work_on_something_else() -> Result<()> {
    let link = format!("#{}", Assignment::parse(ASSIGNMENT)?.to_fragment());
    with_page("restart-homework", &link, |page| {
        page.session()
            .type_into("[data-testid=student-name]", "Ada")?;
        page.click("begin-assignment")?;
        page.attribute("state-1", "data-state")?;
        page.click("part-0-yes")?;
        let is_half_answered = || {
            wait_for_chosen(page, "part-0-yes")?;
            page.wait_for_attribute("state-1", "data-state", "new")
        };
        after_each_return(page, is_half_answered)?;
        page.open("#scene=the-leader-dies&pause=2")?;
        page.restart()?;
        page.open(&link)?;
        is_half_answered()
    })
}

#[test]
fn a_teachers_browser_keeps_nothing_of_a_link_that_was_handed_in() -> Result<()> {
    let work = Work::new(&Assignment::parse(ASSIGNMENT)?, "Ada", 1).context("a work")?;
    let fragment = work.to_fragment().context("a link")?;
    with_page("restart-hand-in", &format!("#{fragment}"), |page| {
        page.attribute("state-1", "data-state")?;
        let stored = page.session().eval("JSON.stringify(localStorage)")?;
        ensure!(!stored.to_string().contains(&fragment), "{stored}");
        page.restart()?;
        page.wait_for_attribute("to-cluster", "aria-current", "page")
    })
}

#[test]
fn a_lecture_comes_back_for_some_hours() -> Result<()> {
    const PART: &str = "document.querySelector('main[data-part]')?.dataset.part";
    with_page("restart-lecture", "#lecture=raft-in-15-minutes", |page| {
        let part = page.wait_for("the first slide", PART)?;
        wait_for_address(page)?;
        page.restart()?;
        page.wait_for("the same slide", &format!("{PART} === {part}"))?;
        page.before_each_page(
            "{ const now = Date.now; Date.now = () => now() + 5 * 3600 * 1000; }",
        )?;
        page.restart()?;
        page.wait_for_attribute("to-cluster", "aria-current", "page")
    })
}

/// Fills the storage after the run has been saved with two branches, and then writes twice.
fn write_with_full_storage(page: &Page) -> Result<()> {
    create_fork(page)?;
    page.to_live()?;
    wait_until_saved(page)?;
    page.session().run(FILL_STORAGE, &[])?;
    page.click("play")?;
    let leader = page.leader_after(0)?.id;
    for key in ["b", "c"] {
        let put = page.command(leader, &format!("etcdctl put {key} 2"))?;
        ensure!(put.exit == 0, "{put:?}");
    }
    page.two_frames()?;
    pause(page)?;
    wait_for_address(page)
}

#[test]
fn full_storage_costs_nothing_that_the_address_has() -> Result<()> {
    with_page("restart-full", OWN_RUN, |page| {
        write_with_full_storage(page)?;
        let before = page_state(page)?;
        page.before_each_page(FILL_STORAGE)?;
        after_each_return(page, || check_page_state(page, &before))?;
        // The run is just as complete if it waits behind another screen.
        page.go_to("learn")?;
        page.reload()?;
        page.go_to("cluster")?;
        check_page_state(page, &before)
    })
}

#[test]
fn without_locks_a_duplicated_tab_leaves_the_other_tabs_session_alone() -> Result<()> {
    with_empty_window("restart-duplicate", |page| {
        page.before_each_page(WITHOUT_LOCKS)?;
        page.open(OWN_RUN)?;
        let before = create_fork(page)?;
        wait_until_saved(page)?;
        wait_for_address(page)?;
        let id = page.session().eval("sessionStorage['glassraft.session']")?;
        page.reload()?;
        check_page_state(page, &before)?;
        ensure!(
            page.session().eval("sessionStorage['glassraft.session']")? == id,
            "a reload has made a copy"
        );
        wait_for_address(page)?;
        let saved = || in_database(page, &format!("return await asked(texts.get({id}));"));
        let original = saved()?;
        duplicate_tab(page)?;
        check_page_state(page, &before)?;
        page.click("step")?;
        page.two_frames()?;
        wait_until_saved(page)?;
        ensure!(
            saved()? == original,
            "the duplicate has written to the session"
        );
        Ok(())
    })
}

/// Opens a second window with the address and a copy of the storage of this one, and without locks.
fn duplicate_tab(page: &Page) -> Result<()> {
    let notes: Value = page.session().eval("{ ...sessionStorage }")?;
    let address = page.session().eval("location.hash")?;
    page.second_window()?;
    page.before_each_page(WITHOUT_LOCKS)?;
    page.open("#teach")?;
    page.session()
        .run("history.replaceState(null, '', arguments[0])", &[address])?;
    page.before_each_page(&format!("Object.assign(sessionStorage, {notes})"))?;
    page.reload()
}

#[test]
fn on_a_spare_port_the_app_says_where_the_work_is() -> Result<()> {
    with_page("restart-port", "?usual-port=8080#nodes=3&seed=7", |page| {
        page.wait_for_text("notice", ":8080/")?;
        ensure!(page.session().eval("location.search")? == "");
        ensure!(page.nodes()?.len() == 3);
        Ok(())
    })
}

#[test]
fn the_console_keeps_a_line_until_it_is_sent() -> Result<()> {
    const LINE: &str = "document.querySelector('[data-testid=console-input]').value";
    with_page("restart-console", OWN_RUN, |page| {
        create_fork(page)?;
        page.open_console()?;
        page.click("console-input")?;
        retype(page, "etcdctl get a")?;
        after_each_return(page, || {
            page.open_console()?;
            page.wait_for("the line", &format!("{LINE} === 'etcdctl get a'"))
                .map(drop)
        })?;
        page.click("console-input")?;
        press(page, "Enter")?;
        page.reload()?;
        page.open_console()?;
        page.wait_for("an empty line", &format!("{LINE} === ''"))
            .map(drop)
    })
}

#[test]
fn a_lecture_keeps_the_guess_in_its_lesson() -> Result<()> {
    let question = "#lecture=raft-in-15-minutes&part=4&pause=2";
    with_page("restart-guess", question, |page| {
        page.click("answer-2")?;
        after_each_return(page, || wait_for_chosen(page, "answer-2"))
    })
}
