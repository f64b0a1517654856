//! The heading of a part, such as `Lesson: an-election (5 min)`.

/// What a heading announces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Slide,
    Lesson,
    Table,
    Change,
    Vote,
}

#[derive(Debug)]
pub(super) struct Heading<'a> {
    pub(super) kind: Kind,
    /// What follows the colon, or the whole title of a slide.
    pub(super) subject: &'a str,
    pub(super) seconds: Option<u32>,
}

impl<'a> Heading<'a> {
    pub(super) fn read(typed: &'a str) -> Self {
        let timed = || {
            let (before, time) = typed.strip_suffix(')')?.rsplit_once('(')?;
            // Neither `Elections (2)` nor `Paxos (1990s)` states a time.
            let is_decade = time.len() == 5 && time.ends_with("0s");
            let has_unit = time.contains(char::is_alphabetic) && !is_decade;
            if !has_unit {
                return None;
            }
            Some((before.trim(), seconds(time)?))
        };
        let (before, seconds) = timed().unzip();
        let whole = before.unwrap_or(typed);
        let (word, rest) = whole.split_once([':', '：']).unwrap_or((whole, ""));
        let (kind, subject) = match &*word.trim().to_lowercase() {
            "lesson" | "scene" => (Kind::Lesson, rest),
            "table" => (Kind::Table, rest),
            "change" => (Kind::Change, rest),
            "vote" => (Kind::Vote, rest),
            "slide" => (Kind::Slide, rest),
            _ => (Kind::Slide, whole),
        };
        Self {
            kind,
            subject: subject.trim(),
            seconds,
        }
    }

    /// Whether a code block below this heading names an experiment. Without such a block, the part is a slide, because
    /// lectures may have slides with any such title.
    pub(super) fn takes_experiment(&self) -> bool {
        let word = self.subject.trim_end_matches([':', '：', ' ']);
        self.kind == Kind::Slide && word.eq_ignore_ascii_case("experiment")
    }

    /// The subject without the quotes or the Markdown link around it.
    pub(super) fn name(&self) -> &'a str {
        let link = self.subject.split_once("](");
        let target = link.and_then(|(_, rest)| rest.strip_suffix(')'));
        unquoted(target.unwrap_or(self.subject))
    }
}

pub(super) fn unquoted(text: &str) -> &str {
    let inside = |(open, close)| text.strip_prefix(open)?.strip_suffix(close);
    let mut quotes = "`\"'“‘<".chars().zip("`\"'”’>".chars());
    quotes.find_map(inside).unwrap_or(text)
}

/// Reads a number of minutes, such as `45`, `5 min` or `1,5 minutes`, or of seconds, such as `90 s`.
pub(super) fn seconds(minutes: &str) -> Option<u32> {
    let small = minutes.trim().trim_end_matches('.').to_lowercase();
    let number = small.trim_end_matches(char::is_alphabetic);
    let factor = match &small[number.len()..] {
        unit if ["", "m"].contains(&unit) || unit.starts_with("min") => 60.0,
        unit if unit == "s" || unit.starts_with("sec") => 1.0,
        _ => return None,
    };
    let value: f64 = number.trim().replace(',', ".").parse().ok()?;
    let duration = std::time::Duration::try_from_secs_f64(value * factor).ok()?;
    duration.as_secs().try_into().ok()
}
