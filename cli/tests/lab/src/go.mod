// A stand-in for a course's Raft lab, for the tests of `glassraft record`. It shares only the names of its interfaces
// with MIT's harness. It has no timers and delivers each request at once, so every run is the same.
module lab

go 1.13
