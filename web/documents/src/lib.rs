//! Opens the files that learning platforms deliver: archives, workbooks, and text in any encoding.
