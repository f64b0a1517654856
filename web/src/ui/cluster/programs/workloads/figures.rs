//! The messages and latencies of the last test, beside the limits of the challenges 3d and 3e.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_maelstrom::figures::{Broadcast, Figure, Figures, Measure};
use glassraft_world::Topology;
use yew::prelude::*;

use crate::model::Inspection;
use crate::session::{SessionCommand, Store, use_clock, use_store, use_view};
use crate::texts::numbers::grouped;
use crate::texts::{Argument, phrase, workloads};
use crate::ui::shared::widgets::{Button, Select, px};
use crate::words::workloads::{figure_name, figure_value, rating_name};

/// The challenges with their limits, in the order of [`Figure::ALL`] (`fly.io/dist-sys`).
const LIMITS: [(&str, [u64; 3]); 2] = [
    ("3d", [30_000, 400_000, 600_000]),
    ("3e", [20_000, 1_000_000, 2_000_000]),
];

/// A limit stands at this part of its bar.
const LIMIT_AT: f64 = 0.6;

/// The size of the chart of latencies, in its own units.
const CHART: (f64, f64) = (360.0, 80.0);

/// The figures are computed again after this time of the run, or when the test ends.
const INTERVAL_US: u64 = 500_000;

#[component]
pub(crate) fn TestFigures() -> Html {
    let store = use_store();
    let time = use_clock(|_, clock| clock.end / INTERVAL_US);
    let may_act = use_view(|view| {
        view.throttled
            .cluster
            .as_ref()
            .is_some_and(|live| live.may_act)
    });
    let challenge = use_state_eq(|| 0);
    let copy = use_memo(time, |_| {
        store.query(|session| Some(session.programs().checks()?.figures.clone()))
    });
    let Some(figures) = (*copy).as_ref().filter(|all| all.operations > 0) else {
        return html! {};
    };
    let title = if figures.is_finished {
        workloads::figures()
    } else {
        workloads::figures_so_far()
    };
    if figures.broadcasts.is_empty() {
        return html! {
            <section class="test-figures" data-testid="figures">
                <h3>{ title }</h3>{ row(figures, Figure::Messages, None) }
            </section>
        };
    }
    let (_, limits) = LIMITS[*challenge];
    let options = LIMITS
        .map(|(name, _)| (name.to_owned(), workloads::limits_of(name).text()))
        .to_vec();
    let set = challenge.setter();
    let of_network = |figure| figures.of_network(figure).unwrap_or(0) / 1_000;
    let busy = figures.busy_us().map(|us| {
        phrase!(
            workloads::Busy,
            ms = us / 1_000,
            median = of_network(Figure::MedianLatency),
            maximum = of_network(Figure::MaxLatency)
        )
    });
    html! {
        <section class="test-figures" data-testid="figures" data-finished={figures.is_finished.to_string()}>
            <h3>{ title }
                <Select test_id="limits" label={workloads::limits()} {options} selected={Some(*challenge)}
                    on_select={Callback::from(move |index| set.set(index))} />
            </h3>
            { for Figure::ALL.into_iter().zip(limits).map(|(figure, limit)| row(figures, figure, Some(limit))) }
            <p>{ workloads::method() }</p>
            if let Some(busy) = busy { <p class="busy" data-testid="busy">{ busy.text() }</p> }
            { chart(&store, &figures.broadcasts, limits[2]) }
            if figures.news > 0 {
                <p class="news">
                    <span>{ workloads::news(grouped(figures.news)).text() }</span>
                    <span>{ workloads::repetitions(grouped(figures.repetitions)).text() }</span>
                </p>
                <svg class="news" height="8" aria-hidden="true">
                    <rect width="100%" height="8" />
                    <rect width={percent(figures.news as f64 / (figures.news + figures.repetitions) as f64)} height="8" />
                </svg>
            }
            { tried(figures, limits) }
            if may_act { { try_others(&store) } }
        </section>
    }
}

fn row(figures: &Figures, figure: Figure, limit: Option<u64>) -> Html {
    let Some(value) = figures.get(figure) else {
        return html! {};
    };
    let rated = limit.and_then(|most| Some((most, rating_name(figures.rate(figure, most)?))));
    html! {
        <div class="figure" data-testid={figure.name()} data-rating={rated.map(|(_, rating)| rating)}>
            <span>{ figure_name(figure) }</span><b>{ figure_value(figure, value) }</b>
            if let Some((most, rating)) = rated {
                <small>{ phrase!(workloads::Rating, limit = figure_value(figure, most), rating = Argument::Choice(rating)).text() }</small>
                <svg height="12" aria-hidden="true">
                    <rect class="track" y="3" width="100%" height="6" rx="3" />
                    <rect y="3" width={percent(LIMIT_AT * value as f64 / most as f64)} height="6" rx="3" />
                    <rect class="limit" x={percent(LIMIT_AT)} width="2" height="12" />
                </svg>
            }
        </div>
    }
}

fn percent(part: f64) -> String {
    format!("{:.1}%", part.min(1.0) * 100.0)
}

/// A dot for each broadcast. A click on one follows it, and the button does so for the slowest.
fn chart(store: &Store, all: &[Broadcast], limit_us: u64) -> Html {
    let measured = all.iter().filter_map(|one| Some((one, one.latency_us()?)));
    let Some((slowest, longest_us)) = measured.clone().max_by_key(|(_, us)| *us) else {
        return html! {};
    };
    let follow =
        |one: &Broadcast| store.on_click(SessionCommand::Inspect(Inspection::Request(one.event)));
    let first_at = all[0].at;
    let last_at = all[all.len() - 1].at;
    let y = |us: u64| 4.0 + (CHART.1 - 8.0) * (1.0 - us as f64 / longest_us.max(limit_us) as f64);
    let dots = measured.map(|(one, us)| {
        let x = 4.0 + (CHART.0 - 8.0) * (one.at - first_at) as f64 / (last_at - first_at).max(1) as f64;
        html! {
            <circle key={one.event.0} class={(us >= limit_us).then_some("above")} cx={px(x)} cy={px(y(us))} r="2.5" onclick={follow(one)}>
                <title>{ phrase!(workloads::LatencyOf, number = one.number.to_string(), ms = us / 1_000).text() }</title>
            </circle>
        }
    });
    html! {
        <>
            <svg viewBox={format!("0 0 {} {}", CHART.0, CHART.1)} role="img" aria-label={workloads::latencies()}>
                <line x2={px(CHART.0)} y1={px(y(limit_us))} y2={px(y(limit_us))} /><g>{ for dots }</g>
            </svg>
            <Button test_id="follow-slowest" label={workloads::follow_slowest()} onclick={follow(slowest)} />
        </>
    }
}

/// A table of the figures of this test and of the earlier ones, each labelled with its topology.
fn tried(figures: &Figures, limits: [u64; 3]) -> Html {
    let present = figures.summary();
    let cell = |((figure, limit), measure): ((Figure, u64), &Option<Measure>)| {
        let rated = measure.map(|known| {
            (
                figure_value(figure, known.value),
                rating_name(known.rate(limit)),
            )
        });
        html! {
            <td data-rating={rated.as_ref().map(|(_, rating)| *rating)}>
                { rated.map(|(value, rating)| phrase!(workloads::Rated, value, rating = Argument::Choice(rating)).text()) }
            </td>
        }
    };
    let rows = [&present]
        .into_iter()
        .chain(&figures.earlier)
        .map(|(topology, measures)| {
            let cells = Figure::ALL.into_iter().zip(limits).zip(measures).map(cell);
            html! { <tr><th scope="row">{ topology.name() }</th>{ for cells }</tr> }
        });
    let names = [
        workloads::tried(),
        workloads::tried_messages(),
        workloads::tried_median(),
        workloads::tried_maximum(),
    ];
    html! {
        <table data-testid="tried">
            <thead><tr>{ for names.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

/// A list that starts another test. Its first item only names it.
fn try_others(store: &Store) -> Html {
    let names = [workloads::try_others()]
        .into_iter()
        .chain(Topology::ALL.map(Topology::name));
    let options: Vec<_> = names
        .map(|name| (name.to_owned(), name.to_owned()))
        .collect();
    let acting = store.clone();
    let on_select = Callback::from(move |index: usize| {
        let topology = Topology::ALL.get(index.wrapping_sub(1));
        let lines = topology
            .and_then(|chosen| acting.query(|session| session.programs().test_with(*chosen)));
        if let Some((node, text)) = NodeId::new(1).zip(lines) {
            acting.send(SessionCommand::RunLine(node, text));
        }
    });
    html! { <Select test_id="try-others" label={workloads::try_others_hint()} {options} selected={Some(0)} {on_select} /> }
}
