//! Alarms (`etcdserver/api/v3alarm/alarms.go`). They are replicated, so one member without
//! space makes all members refuse writes.

use std::sync::Arc;

use glassraft_base::etcd_api::{AlarmAction, AlarmMember, AlarmRequest, AlarmResponse, AlarmType};
use glassraft_base::invariant;

use super::Catalog;

impl Catalog {
    /// The active alarms, by type and member.
    #[must_use]
    pub fn alarms(&self) -> &[AlarmMember] {
        &self.metadata.alarms
    }

    /// Whether any member has an alarm of this type.
    #[must_use]
    pub fn has_alarm(&self, alarm: AlarmType) -> bool {
        let mut alarms = self.metadata.alarms.iter();
        alarms.any(|active| active.alarm == alarm as i32)
    }

    /// Lists, activates or deactivates alarms. The response has the alarms that match the
    /// request or that it changed, and no header, as etcd's.
    pub fn alarm(&mut self, request: &AlarmRequest) -> AlarmResponse {
        let alarm = AlarmMember {
            member_id: request.member_id,
            alarm: request.alarm,
        };
        let alarms = match request.action() {
            AlarmAction::Get => {
                let matches = |active: &&AlarmMember| {
                    [AlarmType::None as i32, active.alarm].contains(&request.alarm)
                };
                self.alarms().iter().filter(matches).cloned().collect()
            }
            AlarmAction::Activate => {
                self.raise_alarm(alarm.clone());
                vec![alarm]
            }
            AlarmAction::Deactivate => match self.alarm_position(&alarm) {
                Ok(position) => vec![Arc::make_mut(&mut self.metadata).alarms.remove(position)],
                Err(_) => Vec::new(),
            },
        };
        AlarmResponse {
            header: None,
            alarms,
        }
    }

    pub(super) fn raise_alarm(&mut self, alarm: AlarmMember) {
        if let Err(position) = self.alarm_position(&alarm) {
            let alarms = &mut Arc::make_mut(&mut self.metadata).alarms;
            alarms.insert(position, alarm);
            invariant!(alarms.is_sorted_by_key(|raised| (raised.alarm, raised.member_id)));
        }
    }

    fn alarm_position(&self, alarm: &AlarmMember) -> Result<usize, usize> {
        let order = |raised: &AlarmMember| (raised.alarm, raised.member_id);
        self.alarms().binary_search_by_key(&order(alarm), order)
    }
}
