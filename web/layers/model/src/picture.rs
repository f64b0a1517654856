//! Which of the views shows the run: the one that the user has chosen, or else that of the lesson.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::ViewKind;
use glassraft_share::link;
use glassraft_world::SystemKind;

/// What the user and the lesson want to see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ViewChoice {
    chosen: Option<ViewKind>,
    /// The view of the open lesson or task at its current pause.
    scripted: Option<ViewKind>,
    /// The node whose knowledge takes the place of the view, by the user's choice and by the lesson's at a pause.
    observer: Option<NodeId>,
    scripted_observer: Option<(NodeId, usize)>,
    /// Whether the user has overridden the lesson's choice to show only what one node knows.
    is_revealed: bool,
    /// Whether the catalogs of the Cluster view are enlarged.
    is_enlarged: bool,
}

impl ViewChoice {
    /// Records the view that the user has chosen. `None` leaves the choice to the lesson.
    pub fn choose(&mut self, picture: Option<ViewKind>) {
        self.is_enlarged &= picture.is_some();
        self.chosen = picture;
        self.observer = None;
        self.is_revealed = picture.is_some();
    }

    /// Chooses what an address asks for.
    pub fn choose_from(&mut self, address: &str) {
        self.choose(link::picture_of(address).and_then(|name| ViewKind::parse(&name)));
        self.observer = link::witness_of(address);
        self.is_revealed = false;
        self.is_enlarged = link::has_whole_catalog(address);
    }

    /// Gives most of the Cluster view to the catalogs, or returns it to the logs.
    pub fn enlarge_catalogs(&mut self, is_enlarged: bool) {
        self.is_enlarged = is_enlarged;
    }

    pub fn has_enlarged_catalogs(self) -> bool {
        self.is_enlarged
    }

    /// Shows only what a node knows, or everything.
    pub fn see_as(&mut self, node: Option<NodeId>) {
        self.observer = node;
        self.is_revealed = true;
    }

    /// Follows the lesson's choice of the node whose knowledge is shown, which overrides the user's choice at each pause that names one.
    pub fn follow_observer(&mut self, scripted: Option<(NodeId, usize)>) {
        if scripted != self.scripted_observer {
            self.observer
                .take_if(|_| self.is_revealed || self.scripted_observer.is_some());
            self.scripted_observer = scripted;
            self.is_revealed = false;
        }
    }

    /// The node whose knowledge is shown.
    pub fn observer(self, system: SystemKind) -> Option<NodeId> {
        if !matches!(system, SystemKind::Etcd | SystemKind::Raft) {
            return None;
        }
        match (self.observer, self.scripted_observer) {
            (None, Some((node, _))) if !self.is_revealed => Some(node),
            (chosen, _) => chosen,
        }
    }

    /// The user's own choice.
    pub fn chosen(self) -> Option<ViewKind> {
        self.chosen
    }

    /// Follows the lesson, which overrides the user's choice whenever it changes the view. When the lesson ends, its
    /// view stays.
    pub fn follow(&mut self, scripted: Option<ViewKind>) {
        match (self.scripted, scripted) {
            (Some(before), Some(now)) if before != now => self.chosen = None,
            (Some(before), None) => self.chosen = self.chosen.or(Some(before)),
            _ => {}
        }
        self.scripted = scripted;
    }

    /// Forgets the lesson of a run that was replaced.
    pub fn forget_lesson(&mut self) {
        self.scripted = None;
        self.scripted_observer = None;
    }

    /// The view to show for a system.
    pub fn shown(self, system: SystemKind) -> ViewKind {
        let wanted = self.chosen.or(self.scripted);
        wanted.filter(|it| it.can_show(system)).unwrap_or_default()
    }

    /// Adds the view to a fragment, unless the fragment opens in it anyway.
    pub fn add_to(self, fragment: &str, system: SystemKind) -> String {
        let shown = self.shown(system);
        let mut pictured = if shown == self.scripted.unwrap_or_default() {
            fragment.to_owned()
        } else {
            link::with_picture(fragment, shown.name())
        };
        if self.is_enlarged {
            pictured = link::with_whole_catalog(&pictured);
        }
        match self.observer.and(self.observer(system)) {
            Some(node) => link::with_witness(&pictured, node),
            None => pictured,
        }
    }
}

/// The views that a system has.
pub fn pictures_of(system: SystemKind) -> impl Iterator<Item = ViewKind> + Clone {
    ViewKind::ALL
        .iter()
        .copied()
        .filter(move |it| it.can_show(system))
}

/// The view that follows this one, in a circle.
pub fn next_picture(picture: ViewKind, system: SystemKind) -> ViewKind {
    let mut later = pictures_of(system).skip_while(|it| *it != picture);
    later.nth(1).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ETCD: SystemKind = SystemKind::Etcd;

    #[test]
    fn a_choice_holds_until_the_lesson_changes_the_view() {
        let mut choice = ViewChoice::default();
        choice.choose(Some(ViewKind::Sequence));
        for _pause in 0..2 {
            choice.follow(Some(ViewKind::Cluster));
            assert_eq!(choice.shown(ETCD), ViewKind::Sequence);
        }
        choice.follow(Some(ViewKind::Logs));
        assert_eq!(choice.shown(ETCD), ViewKind::Logs);
        assert_eq!(choice.add_to("scene=a", ETCD), "scene=a");
        choice.follow(None);
        assert_eq!(choice.add_to("seed=7", ETCD), "seed=7&picture=logs");
    }

    #[test]
    fn a_system_without_a_raft_log_has_no_logs_view() {
        let mut choice = ViewChoice::default();
        choice.choose(Some(ViewKind::Logs));
        assert_eq!(choice.shown(SystemKind::Redis), ViewKind::Cluster);
        assert_eq!(
            next_picture(ViewKind::Cluster, SystemKind::Redis),
            ViewKind::Sequence
        );
        assert_eq!(next_picture(ViewKind::Roles, ETCD), ViewKind::Cluster);
    }
}
