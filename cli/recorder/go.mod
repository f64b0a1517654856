// The recorder is copied into a lab as plain files. This module only lets Go's tools check them, in the language of
// the oldest harness.
module recorder

go 1.13
