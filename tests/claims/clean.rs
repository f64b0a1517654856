//! The Cluster view can be read at every size, and draws what its lesson needs and no more.

use std::collections::BTreeSet;

use glassraft_lessons::lesson::{LessonSource, ViewKind, built_in_lessons};
use scraper::{ElementRef, Html};

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS, SMALL_SCREENS, Screen};

use super::marks::element::{attribute, has, inside, text, texts};

fn cluster_view(store: &Store, pause: usize, screen: Screen) -> Html {
    store.show_still_pause(pause);
    store.show_as(ViewKind::Cluster);
    Html::parse_fragment(&static_html::html(store, screen))
}

/// The texts of some elements on the projector, at a pause that is counted from 1.
fn projected(lesson: &str, pause: usize, selector: &str) -> Vec<String> {
    let found = built_in_lessons().find(|shown| shown.name == lesson);
    let store = Store::still_lesson(LessonSource::BuiltIn(found.expect("the lesson exists")));
    texts(
        cluster_view(&store, pause - 1, SCREENS[1]).root_element(),
        selector,
    )
}

/// The size of a text's letters on the screen.
fn font_px(element: ElementRef<'_>) -> f64 {
    let outwards = || {
        [element]
            .into_iter()
            .chain(element.ancestors().filter_map(ElementRef::wrap))
    };
    let size = outwards().find_map(|outer| outer.attr("font-size")?.parse::<f64>().ok());
    let scales = outwards().filter_map(|outer| {
        let (_, factor) = attribute(outer, "transform").split_once("scale(")?;
        factor.trim_end_matches(')').parse::<f64>().ok()
    });
    size.expect("every text has a size") * scales.product::<f64>()
}

#[test]
fn no_lesson_has_tiny_letters_or_a_projected_node_without_its_role() {
    let screens: Vec<Screen> = SCREENS.into_iter().chain(SMALL_SCREENS).collect();
    let mut wrong = Vec::new();
    for lesson in built_in_lessons() {
        let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
        let shown = store.view().throttled.lesson.clone().expect("it is open");
        // A node says its role and its term, but a server of Redis has no term.
        let details =
            1 + usize::from(store.view().setup.system != glassraft_world::SystemKind::Redis);
        for pause in 0..shown.pauses.len() {
            let hides_roles = shown
                .focus
                .as_ref()
                .is_some_and(|focus| focus[pause].hides_roles);
            let hides_terms = shown
                .focus
                .as_ref()
                .is_some_and(|focus| focus[pause].hides_terms);
            // The screens take turns.
            for screen in screens.iter().skip(pause % 3).step_by(3) {
                let html = cluster_view(&store, pause, *screen);
                let at = format!("{}, pause {}, {}", lesson.name, pause + 1, screen.name);
                let least = if screen.is_projected() { 16.0 } else { 11.0 };
                for drawn in inside(html.root_element(), "svg text") {
                    if font_px(drawn) < least {
                        wrong.push(format!("{at}: “{}” has {} px", text(drawn), font_px(drawn)));
                    }
                }
                for node in inside(html.root_element(), ".card-head") {
                    if hides_roles
                        && (has(node, ".crown")
                            || texts(node, ".detail")
                                .iter()
                                .any(|detail| detail != "crashed"))
                    {
                        wrong.push(format!("{at}: “{}” is not explained yet", text(node)));
                    } else if !hides_roles
                        && screen.is_projected()
                        && inside(node, ".detail").len() < details - usize::from(hides_terms)
                    {
                        wrong.push(format!("{at}: a node says only “{}”", text(node)));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn an_election_has_no_catalogs_and_its_distant_nodes_have_marked_links() {
    assert!(projected("an-election", 2, ".card-paper").is_empty());
    assert_eq!(projected("an-election", 2, ".wire").len(), 4);
    assert_eq!(projected("an-election", 2, ".wire.changed").len(), 2);
}

#[test]
fn no_lost_message_is_left_after_the_network_has_healed() {
    assert!(projected("an-entry-is-overwritten", 5, ".message.lost").is_empty());
}

#[test]
fn consul_shows_the_health_of_each_instance() {
    let lesson = "consul-a-service-fails";
    let health = |pause| projected(lesson, pause, "[data-column='3'] .turns text");
    assert_eq!(health(3), ["critical"]);
    assert_eq!(health(5), ["critical", "critical"]);
    assert_eq!(
        projected(lesson, 5, ".key-name title"),
        ["search (n1)", "search (n2)"]
    );
}

#[test]
fn promoted_nodes_are_no_learners_and_both_majorities_have_labels() {
    for pause in 1..=3 {
        assert!(projected("break-change-at-once", pause, ".body.learner").is_empty());
    }
    assert_eq!(projected("a-node-joins", 2, ".body.learner").len(), 1);
    assert_eq!(
        projected("break-change-at-once", 3, ".copies .count"),
        ["3 of 5 new", "1 of 3 old"]
    );
}

#[test]
fn a_term_of_two_digits_stays_inside_its_entry() {
    let transfers =
        "transfer n1\nuntil leader n1 and quiet\ntransfer n2\nuntil leader n2 and quiet\n";
    let source = format!(
        "---\ntitle: Terms\nnodes: 3\nseed: 7\n---\n\n## Terms\n\nThe leader changes often.\n\n\
         ```console\nelection-timeout n3 10\nelection-timeout n1 n2 19\nuntil leader and quiet\n{}run 1s\nexpect term = 17 on all\n```\n",
        transfers.repeat(8)
    );
    let store = Store::still_lesson(LessonSource::Text(source));
    for screen in SCREENS {
        let html = cluster_view(&store, 0, screen);
        let terms = texts(html.root_element(), ".term");
        assert!(
            terms.contains(&"t17".to_owned()),
            "{}: {terms:?}",
            screen.name
        );
        for entry in inside(html.root_element(), ".chip")
            .into_iter()
            .filter(|chip| has(*chip, ".term"))
        {
            let width: f64 = attribute(inside(entry, ".box")[0], "width")
                .parse()
                .expect("it is a number");
            // In DejaVu Sans, which is wide, “t17” takes 1.66 em.
            assert!(
                width > 1.7 * font_px(inside(entry, "text")[0]),
                "{}",
                screen.name
            );
        }
    }
}

/// What stands between two pieces of a style sheet.
fn between<'a>(sheet: &'a str, start: &str, end: char) -> &'a str {
    let (_, rest) = sheet
        .split_once(start)
        .unwrap_or_else(|| panic!("`{start}` is missing"));
    rest.split(end).next().unwrap_or_default()
}

/// The relative luminance of `#rrggbb`, as WCAG defines it.
fn luminance(colour: &str) -> f64 {
    let channel = |at: usize| {
        let part =
            f64::from(u8::from_str_radix(&colour[at..at + 2], 16).expect("it is a colour")) / 255.0;
        if part <= 0.04045 {
            part / 12.92
        } else {
            ((part + 0.055) / 1.055).powf(2.4)
        }
    };
    0.2126 * channel(1) + 0.7152 * channel(3) + 0.0722 * channel(5)
}

#[test]
fn each_of_eight_terms_has_its_own_readable_colour_in_both_themes() {
    let colours = |name: &str| {
        between(
            include_str!("../../web/style/scales.css"),
            &format!("{name}: light-dark("),
            ')',
        )
        .split(", ")
    };
    // Grey stands for an unknown term.
    let mut used: BTreeSet<&str> = colours("--term-0").collect();
    for term in 9..=16 {
        let rule = between(
            include_str!("../../web/style/figures.css"),
            &format!("\n.term-{} {{", term % 8),
            '}',
        );
        for (variable, letters) in [("--term-tint", "--on-term"), ("--term-ink", "--on-message")] {
            let fills = colours(between(rule, &format!("{variable}: var("), ')'));
            for (fill, ink) in fills.zip(colours(letters)) {
                let ratio = (luminance(fill) + 0.05) / (luminance(ink) + 0.05);
                assert!(
                    ratio.max(1.0 / ratio) >= 4.5,
                    "term {term}: {ink} on {fill}"
                );
                assert!(used.insert(fill), "term {term} shares {fill}");
            }
        }
    }
}

#[test]
fn the_client_of_a_lesson_s_preparation_is_not_drawn() {
    assert_eq!(projected("the-leader-dies", 2, ".client").len(), 1);
    assert_eq!(
        projected("one-value-then-five-copies", 4, ".client").len(),
        2
    );
}
