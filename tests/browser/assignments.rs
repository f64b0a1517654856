//! Assignments on the page, from the teacher's file to the table of marks.

use anyhow::{Context as _, Result, ensure};

use crate::page::{FASTEST, Page, with_page};
use crate::viewports::{PHONE, resize};

const ASSIGNMENT: &str = "---\nassignment: Week 2\n---\n\n# Task\npoints: 3\nexplain: Why?\n\n---\ntitle: Few\nnodes: 5\n---\n\n\
    ```console\nuntil leader and quiet\n```\n\n## Goal: One is down\n\n```console\nrunning <= 4\n```\n\n\
    ## Decisive goal: Two are down\n\n```console\nrunning <= 3\n```\n\n## Why it worked\n\nIt had to.\n\n\
    # Task: a-new-leader\nhints: 1\n\n# Question: commit\npoints: 0\n";

const EXPLANATION: &str = "<b>a quorum</b>";

fn wait_until_shown(page: &Page, name: &str) -> Result<()> {
    page.wait_for(
        name,
        &format!("document.querySelector('[data-testid=\"{name}\"]') !== null"),
    )
    .map(drop)
}

fn click(page: &Page, name: &str) -> Result<()> {
    wait_until_shown(page, name)?;
    page.click(name)
}

fn type_into(page: &Page, name: &str, text: &str) -> Result<()> {
    wait_until_shown(page, name)?;
    page.session()
        .type_into(&format!("[data-testid=\"{name}\"]"), text)
}

fn choose_file(page: &Page, name: &str, text: &str) -> Result<()> {
    let file = format!("{}/assignment-{name}.txt", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, text)?;
    type_into(page, name, &file)
}

fn download(page: &Page, button: &str) -> Result<String> {
    let listen = "const make = URL.createObjectURL; window.taken = null;
        URL.createObjectURL = blob => { window.taken = blob.text(); return make.call(URL, blob); };";
    page.session().run(listen, &[])?;
    click(page, button)?;
    Ok(serde_json::from_value(
        page.wait_for("the file", "await window.taken")?,
    )?)
}

/// Does half of the first task and answers the question. Returns the link to hand in, and the file with the progress.
fn begin(page: &Page) -> Result<(String, String)> {
    page.go_to("teach")?;
    choose_file(page, "lesson-file", ASSIGNMENT)?;
    type_into(page, "student-name", "student 1")?;
    page.check_accessibility()?;
    page.go_to("teach")?;
    choose_file(page, "lesson-file", ASSIGNMENT)?;
    page.wait_for(
        "the unconfirmed name",
        "document.querySelector('[data-testid=student-name]')?.value === 'student 1'",
    )?;
    page.session().run(
        "navigator.storage.persist = async () => window.isPersistent = true",
        &[],
    )?;
    click(page, "begin-assignment")?;
    page.wait_for("the request for persistent storage", "window.isPersistent")?;
    page.wait_for_text("keep-link", "Safari")?;
    click(page, "open-part-2")?;
    click(page, "show-hint")?;
    page.wait_for_attribute("show-hint", "aria-disabled", "true")?;
    ensure!((page.count("hint")?, page.count("watch-solution")?) == (1, 0));
    click(page, "leave-task")?;

    click(page, "open-part-1")?;
    click(page, "node-2")?;
    page.wait_for_attribute("goal-1", "data-holds", "true")?;
    crate::pause(page)?;
    crate::sessions::wait_until_saved(page)?;
    page.reload()?;
    page.wait_until_crashed(2, true)?;
    click(page, "leave-task")?;
    page.wait_for_attribute("state-1", "data-state", "begun")?;
    type_into(page, "explanation-1", EXPLANATION)?;
    click(page, "part-0-yes")?;
    page.wait_for("the address", "location.hash.startsWith('#assignment=')")?;
    page.reload()?;
    page.wait_for_attribute("state-3", "data-state", "answered")?;
    ensure!(
        page.text("lacking")?
            .context("a reminder")?
            .ends_with(": 2.")
    );
    page.check_accessibility()?;
    let link = download(page, "save-link")?;
    click(page, "leave-assignment")?;
    page.go_to("learn")?;
    Ok((link, download(page, "save-progress")?))
}

#[test]
fn an_assignment_is_begun_on_one_device_finished_on_another_and_marked() -> Result<()> {
    let (mut unfinished, mut progress) = Default::default();
    with_page("assignment", "", |page| {
        (unfinished, progress) = begin(page)?;
        Ok(())
    })?;
    let fragment = unfinished[unfinished.find('#').context("a fragment")?..].trim();
    with_page("assignment-elsewhere", fragment, |page| {
        page.wait_for_attribute("part-0-yes", "aria-pressed", "true")?;
        click(page, "leave-assignment")?;
        page.go_to("learn")?;
        ensure!(
            page.count("begun-assignment")? == 0,
            "looking at a link has stored it"
        );
        choose_file(page, "progress-file", &progress)?;
        click(page, "begun-assignment")?;
        click(page, "open-part-1")?;
        page.wait_for_attribute("goal-1", "data-holds", "true")?;
        click(page, "node-3")?;
        click(page, "back-to-assignment")?;
        page.wait_for_attribute("state-1", "data-state", "done")?;
        let finished = download(page, "save-link")?;

        click(page, "leave-assignment")?;
        page.go_to("teach")?;
        click(page, "check-homework")?;
        let class = format!(
            "Name,Link\nstudent 1,{unfinished}student 1,{finished}student 2,{finished}student 3,\n"
        );
        choose_file(page, "links-file", &class)?;
        choose_file(page, "task-file", ASSIGNMENT)?;
        let marks = download(page, "save-marks")?;
        let grades: Vec<&str> = marks
            .lines()
            .filter_map(|row| row.split(',').nth(1))
            .collect();
        ensure!(grades == ["Grade", "1.5", "3", "", "0"], "{marks}");
        ensure!(
            page.text("marks")?
                .context("the table")?
                .contains(EXPLANATION)
        );
        fill_gradebook(page)?;
        page.check_accessibility()?;
        resize(page, PHONE)?;
        page.wait_for(
            "marks that fit a phone",
            "[...document.querySelectorAll('[data-testid=marks] :is(td, button, select)')].every(it => it.getBoundingClientRect().right <= innerWidth)",
        )?;
        page.wait_for(
            "rows that do not overlap",
            "[...document.querySelectorAll('[data-testid=marks] tr')].every(it => it.scrollHeight <= it.offsetHeight)",
        )?;
        page.check_accessibility()
    })
}

fn fill_gradebook(page: &Page) -> Result<()> {
    let table = |marks: &str| {
        format!(
            "Student,ID,Section,Lab (7),Week 2 (8)\nstudent 1,4101,A,{marks}\nstudent 2,4102,A,,\n"
        )
    };
    choose_file(page, "gradebook-file", &table(","))?;
    page.wait_for_text("gradebook", "does not say how many points")?;
    ensure!(page.count("save-gradebook")? == 0);
    type_into(page, "gradebook-out-of", "4")?;
    ensure!(download(page, "save-gradebook")? == table(",3"));
    page.wait_for_text("gradebook", "for you to decide")?;
    page.choose("gradebook-column", 1)?;
    page.wait_for_text("gradebook", "the column Lab (7) is out of")?;
    type_into(page, "gradebook-out-of", "4")?;
    page.wait_for_text("gradebook", "Lab (7): 1 of 2")?;
    ensure!(download(page, "save-gradebook")? == table("3,"));

    let with_maximum = |own: &str, missing: &str| {
        format!(
            "Student,ID,Week 2 (8)\nPoints Possible,,60\nstudent 1,4101,{own}\nEli Stone,4109,{missing}\n"
        )
    };
    choose_file(page, "gradebook-file", &with_maximum("", ""))?;
    page.wait_for_text("gradebook", "out of 60")?;
    click(page, "gradebook-zeros")?;
    page.wait_for_text("gradebook", "given 0")?;
    ensure!(page.count("gradebook-warning")? == 0);
    ensure!(download(page, "save-gradebook")? == with_maximum("45", "0"));
    // The warning comes with the first key, which must not take the focus from the field.
    type_into(page, "gradebook-out-of", "12,5")?;
    page.wait_for_text("gradebook-warning", "12.5")?;
    Ok(())
}

#[test]
fn progress_that_the_browser_cannot_store_is_offered_as_a_file() -> Result<()> {
    with_page("full-storage", "#task=a-new-leader", |page| {
        page.set_pace(FASTEST)?;
        click(page, "show-hint")?;
        ensure!(page.count("storage-warning")? == 0);
        // The bookmark would give up its room to the progress.
        let fill = "localStorage.removeItem('glassraft.bookmark');
            let all = ''; for (let size = 1 << 23; size; size >>= 1)
            try { localStorage.setItem('other', all + 'x'.repeat(size)); all += 'x'.repeat(size); } catch {}";
        page.session().run(fill, &[])?;
        click(page, "node-1")?;
        page.wait_for_text("storage-warning", "cannot store")?;
        ensure!(download(page, "rescue-progress")?.contains("a-new-leader"));
        page.check_accessibility()?;

        page.session().run(
            "localStorage.removeItem('other'); location.hash = '#task=two-crashes'",
            &[],
        )?;
        page.wait_for_attribute("task", "data-solved", "false")?;
        click(page, "show-hint")?;
        page.wait_for(
            "the solved task in the storage",
            "localStorage['glassraft.progress'].includes('a-new-leader')",
        )?;
        page.wait_for(
            "no warning",
            "!document.querySelector('[data-testid=storage-warning]')",
        )
        .map(drop)
    })
}

#[test]
fn a_solution_can_be_watched_after_the_last_hint_and_does_not_count() -> Result<()> {
    with_page("task-solution", "#task=a-new-leader", |page| {
        page.set_pace(FASTEST)?;
        for _ in 0..2 {
            ensure!(page.count("watch-solution")? == 0);
            click(page, "show-hint")?;
        }
        type_into(page, "watch-solution", "\u{e007}")?;
        page.wait_for_attribute("task", "data-solved", "true")?;
        click(page, "try-yourself")?;
        page.wait_for_attribute("task", "data-solved", "false")?;
        click(page, "leave-task")?;
        page.go_to("learn")?;
        ensure!(page.attribute("task-a-new-leader", "data-state")? == "new");
        Ok(())
    })
}
