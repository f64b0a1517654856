//! Whether what the clients saw is linearizable: as if each operation had taken effect in one moment
//! between its start and its end.
//!
//! [`LinearizabilityChecker`] follows a run, or any other history. It knows nothing of Raft. The
//! verdict is *no* only if no order of the operations explains all responses.
//!
//! The crates `todc-utils` and `stateright` cannot take this job, because they judge a finished history of certain
//! operations, without a time limit, whereas the app needs a verdict during the run. `todc-utils` is the second judge in
//! the tests.
//!
//! # Outcomes
//! An operation without a response may take effect at any moment after its start, or never. If it was
//! refused, it never does. See [`Outcome`].
//!
//! # Keys
//! Linearizability is local: if the operations on each key have an order, all have one. So keys are
//! searched apart. An operation on several keys joins their searches.
//!
//! # Revisions
//! Clients see the revisions of pairs, and later pairs have higher ones. That decides the order of
//! most writes, and finds old reads even where a value was written twice.
//!
//! # Not judged
//! - Serializable reads and reads of old revisions, which promise less.
//! - The moment at which a lease deletes its keys: a leased key may be missing at any time.
//! - Conditions on versions, create revisions and leases beyond "the key exists", and conditions on
//!   ranges. They count as true or false, whichever fits.
//!
//! # When
//! A response is judged at once, unless many operations have ended since the start of one that is
//! still in flight. Then it is judged once that operation has ended, or the number of waiting
//! responses has doubled.
//!
//! # Limits
//! The search for the place of one operation ends after a fixed number of tries, and a search can
//! have a fixed number of operations without an end. Beyond that the keys are
//! [`Linearizability::Undecided`] for the rest of the run. Of many keys, those without open operations
//! are forgotten: their next operations are judged as if they had any contents, so the verdict is
//! *undecided* at best.

mod checker;
mod clients;
mod effect;
mod keys;
mod requests;
mod search;
mod smallest_conflict;
mod unanswered_puts;

pub use checker::{Linearizability, LinearizabilityChecker};
pub use clients::ClientChecker;
pub use effect::{Effect, Outcome, Step};
pub use keys::{KeySpan, Pair};
pub use smallest_conflict::{Operation, smallest_conflict};
