//! Every column has its place at every size.

use glassraft_base::NodeId;

use super::*;

/// The view on a desktop, a projector, a phone, in a frame, and others.
const SIZES: [(f64, f64, DisplayKind); 8] = [
    (1036.0, 536.0, DisplayKind::Page),
    (908.0, 414.0, DisplayKind::Page),
    (1280.0, 506.0, DisplayKind::Projected),
    (1920.0, 760.0, DisplayKind::Projected),
    (390.0, 444.0, DisplayKind::Page),
    (374.0, 350.0, DisplayKind::Page),
    (600.0, 260.0, DisplayKind::Page),
    (848.0, 446.0, DisplayKind::Page),
];

fn sides(groups: &[&[u8]]) -> Sides {
    let ids = |group: &&[u8]| group.iter().copied().filter_map(NodeId::new).collect();
    Sides {
        groups: groups.iter().map(ids).collect(),
        bridge: None,
    }
}

/// Asserts that the columns stand side by side within the view, and their parts one below the other. The button of a
/// menu has to be large enough for a finger, and clear of its node.
fn check(layout: &Layout) {
    let mut columns: Vec<_> = layout.columns.iter().collect();
    columns.sort_by(|a, b| (a.row, a.x).partial_cmp(&(b.row, b.x)).expect("numbers"));
    for pair in columns.windows(2) {
        let is_apart = pair[0].row != pair[1].row || pair[0].x + pair[0].width <= pair[1].x;
        assert!(is_apart, "{layout:?}");
    }
    for column in columns {
        let right = column.x + column.width;
        assert!(
            column.width > 10.0 && right <= layout.size.width,
            "{layout:?}"
        );
    }
    for node in 0..layout.columns.len() {
        let head = layout.head(node).expect("a head");
        let button = layout.menu_button(node).expect("a button");
        let diameter = 2.0 * layout.measures.radius;
        let shape = Area::around(layout.center(node).expect("a node"), diameter, diameter);
        assert!(!button.overlaps(&shape) && shape.x >= head.x, "{layout:?}");
        let is_wide = button.width >= MIN_MENU_BUTTON_PX.min(head.width);
        assert!(is_wide && button.height >= MIN_MENU_BUTTON_PX, "{layout:?}");
    }
    for row in &layout.rows {
        let heights = [
            row.band,
            row.card,
            row.center,
            row.log,
            row.catalog,
            row.end,
        ];
        assert!(heights.is_sorted(), "{layout:?}");
    }
}

#[test]
fn every_number_of_nodes_has_its_columns() {
    for (width, height, kind) in SIZES {
        for nodes in 1..=15 {
            let size = Size { width, height };
            for base in [
                Base::Catalogs,
                Base::EnlargedCatalogs,
                Base::ProgramEnds,
                Base::Nothing,
            ] {
                let needs = Needs {
                    nodes,
                    base,
                    ..Needs::default()
                };
                let layout = Layout::new(&needs, size, kind);
                assert_eq!(layout.columns.len(), nodes);
                check(&layout);
            }
        }
    }
}

#[test]
fn the_sides_of_a_partition_have_boxes() {
    let splits: [(usize, &[&[u8]]); 5] = [
        (5, &[&[1, 2, 3], &[4, 5]]),
        (5, &[&[1, 2, 3, 4], &[5]]),
        (3, &[&[1], &[2, 3]]),
        (7, &[&[1, 2, 6], &[3, 4, 5, 7]]),
        (5, &[&[1, 2], &[3], &[4, 5]]),
    ];
    for (width, height, kind) in SIZES {
        for (nodes, groups) in splits {
            let size = Size { width, height };
            for base in [
                Base::Catalogs,
                Base::EnlargedCatalogs,
                Base::ProgramEnds,
                Base::Nothing,
            ] {
                let needs = Needs {
                    nodes,
                    sides: sides(groups),
                    base,
                    is_modified: true,
                    key_em: 8.0,
                    ..Needs::default()
                };
                let layout = Layout::new(&needs, size, kind);
                assert_eq!(layout.sides.len(), groups.len(), "{groups:?} {size:?}");
                check(&layout);
                let middle = layout.center(0).expect("a node");
                let side = layout.sides[layout.columns[0].side.expect("a side")];
                assert!(side.x < middle.x && middle.x < side.right());
            }
        }
    }
}
