//! Links, files and exports: encoding, decoding, and hostile input.

mod corpus;
mod exports;
mod files;
mod links;
mod samples;
mod streams;
