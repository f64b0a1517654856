//! The results of the search.

use crate::model::Unavailable;
use crate::texts::search;

pub fn unavailable(reason: Unavailable) -> &'static str {
    match reason {
        Unavailable::NoManual => search::no_manual(),
        Unavailable::Unknown => search::unknown(),
        Unavailable::InTask => search::in_task(),
        Unavailable::NotHere => search::not_here(),
        Unavailable::OtherSystem => search::other_system(),
        Unavailable::Outside => search::outside(),
        Unavailable::Unfit => search::unfit(),
        Unavailable::NoLeader => search::no_leader(),
        Unavailable::Full => search::full(),
        Unavailable::NoOutsider => search::no_outsider(),
        Unavailable::Needless => search::needless(),
    }
}
