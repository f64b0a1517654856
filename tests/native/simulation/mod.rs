//! The simulated world: its faults, its past, and the checks that judge a run.

mod check;
mod clients;
mod external;
mod faults;
mod recovery;
mod rules;
mod scripts;
mod soak;
mod time;
mod world;
