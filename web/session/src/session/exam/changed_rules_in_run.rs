//! What the view says about changed rules.

use crate::model::Mistake;
use crate::session::view::View;

impl View {
    /// Whether a mistake can be switched on and off in the run. A lesson or a task has its own rules.
    pub fn can_switch(&self, mistake: Mistake) -> bool {
        let is_free = self.throttled.lesson.is_none() && self.throttled.task.is_none();
        is_free && mistake.is_of(self.setup.system)
    }

    /// Whether a kind of action is allowed, which only a task can deny.
    pub fn allows(&self, kind: &str) -> bool {
        self.throttled
            .task
            .as_ref()
            .is_none_or(|task| task.prepared.allows(kind))
    }

    /// Whether the nodes have been told to make a mistake. Members of etcd obey from their next start on.
    pub fn makes(&self, mistake: Mistake) -> bool {
        let frame = &self.throttled.frame;
        let nodes = frame.nodes.iter();
        let mut options = nodes.map(|it| it.next_options.as_deref().unwrap_or(&self.setup.options));
        mistake
            .in_paper()
            .is_some_and(|it| frame.raft_settings().breaks(it))
            || mistake
                .in_etcd()
                .is_some_and(|rule| options.any(|it| it.breaks(rule)))
    }

    /// The names of the rules that were broken or changed up to the shown moment, for the mark "modified Raft".
    pub fn modifications(&self) -> Vec<&'static str> {
        if self.shows_safeguard() {
            return Vec::new();
        }
        self.frame.broken_rule_names(&self.setup.options)
    }

    /// Whether rules were changed in this run, and all of them have been restored since.
    pub fn has_restored_rules(&self) -> bool {
        let changed = self.throttled.frame.broken_rule_names(&self.setup.options);
        !changed.is_empty()
            && !Mistake::all()
                .any(|mistake| changed.contains(&mistake.name()) && self.makes(mistake))
    }

    /// Whether a built-in lesson has restored the rules to show them at work. Marks of the earlier harm would then contradict
    /// its text, whereas any other run keeps them because more harm may follow.
    pub fn shows_safeguard(&self) -> bool {
        let lesson = self.throttled.lesson.as_ref();
        lesson.is_some_and(|open| open.lesson.is_some() && !open.left) && self.has_restored_rules()
    }
}
