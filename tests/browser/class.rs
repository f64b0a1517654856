//! A class votes: the page on the projector, and phones in browsers of their own.

use anyhow::{Context as _, Result, ensure};
use glassraft_lessons::lesson::{
    Lesson, LessonPlayer, LessonSource, Text, Translation, built_in_lessons,
};
use glassraft_tests::class_process::ClassProcess;
use glassraft_webdriver::{Driver, Programs, Session, View, capabilities};
use serde_json::{Value, json};

use crate::languages::{message, prefer, translated, wait_for_language};
use crate::live::program;
use crate::page::{LIMIT, Page, screenshots, with_real_time_at};
use crate::rules::MISMATCH;
use crate::viewports::PHONE;

const LESSON: &str = "minority-cannot-write";

/// A phone of the class.
pub(crate) struct Phone(Session);

impl Phone {
    pub(crate) fn open(driver: &Driver, address: &str) -> Result<Self> {
        Self::open_in("en-US", driver, address)
    }

    fn open_in(language: &str, driver: &Driver, address: &str) -> Result<Self> {
        let session = Session::open(
            &driver.url(),
            &capabilities(&Programs::find()?.without_interface().chrome),
        )?;
        prefer(&session, language)?;
        session.go(address)?;
        Ok(Self(session))
    }

    fn wait_for(&self, what: &str, expression: &str) -> Result<()> {
        self.0.wait_for(what, LIMIT, expression).map(drop)
    }

    pub(crate) fn wait_for_words(&self, id: &str, words: &str) -> Result<()> {
        let text = format!("document.getElementById('{id}').textContent");
        self.wait_for(words, &format!("{text}.includes({})", json!(words)))
    }

    /// Answers for the second time.
    pub(crate) fn answer_again(&self, number: usize) -> Result<()> {
        self.wait_for(
            "the second vote",
            "!document.getElementById('topic').hidden",
        )?;
        self.answer(number)
    }

    /// Waits until it can answer, and taps. Answers are counted from 1.
    pub(crate) fn answer(&self, number: usize) -> Result<()> {
        let button = format!("#answers li:nth-child({number}) button");
        let is_open = format!("document.querySelector('{button}:not([disabled])') !== null");
        self.wait_for("the answers", &is_open)?;
        self.0.click(&button)?;
        let is_taken = format!(
            "document.querySelector('{button}.yours') !== null && document.getElementById('notice').hidden"
        );
        self.wait_for("the own answer", &is_taken)
    }

    /// The system stops the page, as it does when a phone sleeps, or continues it.
    fn sleep(&self, is_asleep: bool) -> Result<()> {
        let state = if is_asleep { "frozen" } else { "active" };
        let params = json!({ "state": state });
        let command = "Page.setWebLifecycleState";
        self.0.developer_tools(command, &params).map(drop)
    }
}

/// Presses the key of a slide remote.
fn press(page: &Page, key: &str) -> Result<()> {
    let press = format!(
        "document.body.dispatchEvent(new KeyboardEvent('keydown', {{ key: '{key}', bubbles: true, cancelable: true }}))"
    );
    page.session().run(&press, &[]).map(drop)
}

/// Presses Next until the lesson waits at its next pause. Returns its number.
fn next_pause(page: &Page) -> Result<u64> {
    let pause = "Number(new URLSearchParams(location.hash.slice(1)).get('pause'))";
    let before = page.session().eval(pause)?;
    press(page, "PageDown")?;
    page.wait_for(
        "the next pause",
        &format!("{pause} > {before} && ({WAITS})"),
    )?;
    let pause = page.session().eval(pause)?;
    pause.as_u64().context("the number of the pause")
}

/// Whether the run stands still.
const WAITS: &str =
    "document.querySelector('[data-testid=keys], [data-testid=count], .choices.known') !== null";

const IS_ASKED: &str = "document.querySelector('[data-testid=count]') !== null";

fn wait_for_count(page: &Page, answered: usize, phones: usize) -> Result<()> {
    let count = format!(
        "(count => count && count.dataset.answered == {answered} && count.dataset.phones == {phones})(document.querySelector('[data-testid=count]'))"
    );
    let what = format!("{answered} of {phones} answers");
    page.wait_for(&what, &count).map(drop)
}

pub(crate) fn start(lesson: &str) -> Result<ClassProcess> {
    let program = program()?;
    ClassProcess::start(&program, &[lesson]).with_context(|| program.display().to_string())
}

/// The number of pauses of a lesson.
fn pauses(name: &str) -> Result<u64> {
    let source = LessonSource::built_in(name).context("the lesson")?;
    let mut player = LessonPlayer::new(Lesson::parse(source.text())?)?;
    while !player.advance(|| false)? {}
    Ok(player.into_played().1.pauses().len() as u64)
}

#[test]
fn a_class_votes_through_a_whole_lesson() -> Result<()> {
    let class = start(LESSON)?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "class", |page| {
        let here = |count| {
            format!("document.querySelector('[data-testid=join]').dataset.phones == {count}")
        };
        let awake = Phone::open(&driver, &class.phones)?;
        let sleepy = Phone::open(&driver, &class.phones)?;
        page.wait_for("two phones", &here(2))?;
        press(page, "PageDown")?;
        for _ in 0..10 {
            press(page, "+")?;
        }
        page.wait_for("the first pause", WAITS)?;
        while page.session().eval(IS_ASKED)? == false {
            next_pause(page)?;
        }

        // One phone sleeps, one comes late, and one page is reloaded.
        sleepy.sleep(true)?;
        awake.answer(1)?;
        wait_for_count(page, 1, 2)?;
        let late = Phone::open(&driver, &class.phones)?;
        late.answer(2)?;
        wait_for_count(page, 2, 3)?;
        awake.0.reload()?;
        awake.wait_for(
            "the answer from before",
            "document.querySelector('#answers li:first-child .yours') !== null",
        )?;
        page.reload()?;
        wait_for_count(page, 2, 3)?;

        // They do not agree, so everybody votes again.
        press(page, "PageDown")?;
        wait_for_count(page, 0, 3)?;
        sleepy.sleep(false)?;
        for phone in [&awake, &sleepy, &late] {
            phone.answer_again(3)?;
        }
        wait_for_count(page, 3, 3)?;
        press(page, "PageDown")?;
        page.wait_for(
            "the votes",
            "document.querySelectorAll('.choices.known .votes').length == 6",
        )?;
        let right = page.text("choice-3")?.unwrap_or_default();
        ensure!(
            right.contains('3'),
            "the votes for the right answer: {right}"
        );
        awake.wait_for(
            "the right answer",
            "document.querySelector('#answers li:last-child .right') !== null",
        )?;

        // A student steps through the run, until the next question.
        awake.0.click("#explore button")?;
        awake.wait_for(
            "the whole page",
            "document.getElementById('run')?.contentDocument?.querySelector('[data-ready]') \
             !== undefined",
        )?;
        let last = pauses(LESSON)?;
        loop {
            if page.session().eval(IS_ASKED)? == true {
                awake.wait_for("the vote", "document.getElementById('run') === null")?;
                for phone in [&awake, &sleepy, &late] {
                    phone.answer(1)?;
                }
                wait_for_count(page, 3, 3)?;
                // All agree.
                press(page, "PageDown")?;
                page.wait_for(
                    "the end of the vote",
                    "document.querySelector('[data-testid=count] [role=status]') === null",
                )?;
            }
            if next_pause(page)? == last {
                return Ok(());
            }
        }
    })
}

#[test]
fn a_class_votes_on_systems_side_by_side() -> Result<()> {
    let class = start("ok-then-a-crash")?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "class-systems", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        page.wait_for(
            "the phone",
            "document.querySelector('[data-testid=join]').dataset.phones == 1",
        )?;
        press(page, "PageDown")?;
        phone.answer(1)?;
        wait_for_count(page, 1, 1)?;
        press(page, "PageDown")?;
        page.wait_for(
            "the end of the vote",
            "document.querySelector('[data-testid=count] [role=status]') === null",
        )?;
        press(page, "PageDown")?;
        page.wait_for(
            "the votes",
            "document.querySelector('[data-testid=systems-votes] .right') !== null",
        )?;
        phone.wait_for(
            "the right answers",
            "document.querySelector('#answers .right') !== null",
        )
    })
}

#[test]
fn each_phone_has_its_own_language() -> Result<()> {
    let class = start("the-leader-dies")?;
    let file = "scenes/the-leader-dies";
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    let screen = format!("{}&pause=2&lang=de", class.screen);
    with_real_time_at(&screen, "class-languages", |page| {
        let japanese = Phone::open_in("ja", &driver, &class.phones)?;
        let italian = Phone::open_in("it", &driver, &class.phones)?;
        let both = "document.querySelector('[data-testid=join]').dataset.phones == 2";
        page.wait_for("two phones", both)?;
        press(page, "PageDown")?;
        let answer = |tag| translated(tag, file, "A timeout, once");
        japanese.wait_for_words("answers", &answer("ja")?)?;
        japanese.wait_for_words("tap", &message("ja", "phone", "tap")?)?;
        let picture = "await (await fetch(document.getElementById('picture').src)).text()";
        let label = json!(message("ja", "nodes", "client")?);
        // The label takes two lines in the narrow box of a client.
        let words = format!("({picture}).replace(/<[^>]*>/g, '')");
        japanese.wait_for("its picture", &format!("{words}.includes({label})"))?;
        // The page has no Italian.
        italian.wait_for_words("answers", &answer("de")?)?;
        wait_for_language(page, "de")?;
        ensure!(
            page.text("choice-2")?
                .unwrap_or_default()
                .contains(&answer("de")?)
        );

        // The votes outlast a change of the projector's language.
        japanese.answer(2)?;
        let french = "location.hash = location.hash.replace('lang=de', 'lang=fr')";
        page.session().run(french, &[])?;
        italian.wait_for_words("answers", &answer("fr")?)?;
        wait_for_count(page, 1, 2)
    })
}

#[test]
fn the_projector_and_the_phones_show_the_deciding_rule_after_the_vote() -> Result<()> {
    let class = start("a-log-is-repaired")?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "class-rules", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        page.wait_for_attribute("join", "data-phones", "1")?;
        press(page, "PageDown")?;
        for _ in 0..10 {
            press(page, "+")?;
        }
        page.wait_for("the first pause", WAITS)?;
        next_pause(page)?;
        phone.answer(2)?;
        wait_for_count(page, 1, 1)?;
        ensure!(page.count("rule-line")? == 0);
        ensure!(phone.0.eval("document.querySelector('.rule') === null")? == true);
        press(page, "PageDown")?;
        page.wait_for(
            "the end of the vote",
            "document.querySelector('.count [role=status]') === null",
        )?;
        next_pause(page)?;
        page.wait_for_text("rule-line", MISMATCH)?;
        page.wait_for(
            "the explanation above a picture that has all of its column",
            "document.querySelector('.ask-head small').textContent.length > 100
                && document.querySelector('.scaled-views .headline').offsetHeight === 0",
        )?;
        phone.wait_for_words("sentence", MISMATCH)
    })
}

/// No cluster can start from this table, so the phones get the table itself.
#[test]
fn a_class_votes_on_an_impossible_table() -> Result<()> {
    let class = start(LESSON)?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "class-table", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        page.wait_for_attribute("join", "data-phones", "1")?;
        press(page, "PageDown")?;
        page.wait_for(
            "the lesson",
            "location.hash.includes('pause=') && !document.querySelector('[data-testid=join]')",
        )?;
        page.session()
            .run("location.hash = 'logs=1123+1223+11&view=present'", &[])?;
        page.click("ask-class")?;
        phone.wait_for(
            "the question",
            "document.body.textContent.includes('Can Raft reach these logs?')",
        )?;
        phone.answer(2)?;
        wait_for_count(page, 1, 1)?;
        page.wait_for_attribute("table-figure", "aria-label", "1123 1223 11")
    })
}

/// The questions of all lessons on a single system in all languages, as phones get them.
fn all_votes() -> Result<Vec<Value>> {
    let pieces = |text: &Text| json!([[text.to_string(), ""]]);
    let mut screens = Vec::new();
    for lesson in built_in_lessons().filter(|each| !LessonSource::BuiltIn(each).is_for_several()) {
        let mut player = LessonPlayer::new(Lesson::parse(lesson.source)?)?;
        while !player.advance(|| false)? {}
        let mut played = player.into_played().1;
        for language in &*crate::languages::LANGUAGES {
            let file = language.po_files.get(&format!("scenes/{}", lesson.name));
            let pairs = file
                .into_iter()
                .flatten()
                .map(|(english, own)| (english.as_str(), own.as_str()));
            played.translate(&Translation::new(pairs, |words| words.join(", ")));
            screens.extend(played.steps.iter().filter_map(|step| {
                let question = step.question.as_ref()?;
                Some(json!({
                    "title": played.title.to_string(),
                    "sentence": pieces(&step.heading),
                    "question": pieces(&question.text),
                    "answers": Vec::from_iter(question.answers.iter().map(pieces)),
                }))
            }));
        }
    }
    Ok(screens)
}

/// The second vote needs the most room. After a real one, the phone is handed the texts of all the others.
#[test]
fn sweep_a_low_phone_shows_all_answers_of_every_vote_and_the_projector_the_whole_question()
-> Result<()> {
    let class = start(LESSON)?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&format!("{}&pause=6", class.screen), "class-low", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        let other = Phone::open(&driver, &class.phones)?;
        phone.0.set_size(View {
            height: 664,
            ..PHONE
        })?;
        let keep_socket = "const send = WebSocket.prototype.send;
            WebSocket.prototype.send = function (data) { window.used = this; send.call(this, data); };";
        phone.0.run(keep_socket, &[])?;
        page.wait_for_attribute("join", "data-phones", "2")?;
        press(page, "PageDown")?;
        phone.answer(1)?;
        other.answer(2)?;
        wait_for_count(page, 2, 2)?;
        press(page, "PageDown")?;
        wait_for_count(page, 0, 2)?;
        phone.answer_again(3)?;
        phone.wait_for(
            "the picture",
            "document.getElementById('picture').naturalWidth > 0",
        )?;
        phone.0.screenshot(&screenshots().join("vote-phone.png"))?;
        page.session()
            .screenshot(&screenshots().join("vote-projector.png"))?;

        let is_whole = "[...document.querySelectorAll('.ask-head .lead > *')].every(it => it.scrollWidth <= it.clientWidth)";
        ensure!(page.session().eval(is_whole)? == true);
        let is_even = "(word => ['color', 'fontSize', 'fontWeight'].every(
            name => getComputedStyle(word)[name] === getComputedStyle(word.parentElement)[name]
        ))(document.querySelector('#answers span b'))";
        ensure!(phone.0.eval(is_even)? == true, "an answer stands out");
        let find_cut = "return arguments[0].filter(screen => {
            used.onmessage({ data: JSON.stringify({ screen, ballot: 1, open: 1, yours: [0, 1], answered: 1, of: 2 }) });
            return scrollY + document.getElementById('answers').getBoundingClientRect().bottom > 664;
        })";
        let cut = phone.0.run(find_cut, &[all_votes()?.into()])?;
        ensure!(cut == json!([]), "{cut:#}");
        Ok(())
    })
}

#[test]
fn a_phone_that_scans_again_has_one_vote_and_learns_that_the_class_has_ended() -> Result<()> {
    let class = start(LESSON)?;
    let driver = Driver::start(&Programs::find()?.chromedriver)?;
    with_real_time_at(&class.screen, "class-again", |page| {
        let phone = Phone::open(&driver, &class.phones)?;
        page.wait_for_attribute("join", "data-phones", "1")?;
        press(page, "PageDown")?;
        for _ in 0..10 {
            press(page, "+")?;
        }
        page.wait_for("the first pause", WAITS)?;
        while page.session().eval(IS_ASKED)? == false {
            next_pause(page)?;
        }
        phone.answer(1)?;
        // A new tab has none of the old one's storage.
        phone.0.run("sessionStorage.clear()", &[])?;
        phone.0.go("about:blank")?;
        phone.0.go(&class.phones)?;
        phone.answer(2)?;
        wait_for_count(page, 1, 1)?;
        press(page, "q")?;
        press(page, "x")?;
        phone.wait_for_words("sentence", "The class has ended.")
    })
}
