//! ZooKeeper against recordings of a real ensemble of version 3.8.0: what its client prints, and what its
//! servers log during failovers.

mod chaos;
mod commands;
mod ensemble;
mod failovers;
mod masks;
mod packet_limit;
mod programs;
mod recording;
mod restarts;
mod transcript;
