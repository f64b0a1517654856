//! The files of a console. They are kept in memory.
//!
//! `etcdctl snapshot save` writes them, `restore` reads them. The app offers them as downloads
//! and adds the files that the user brings.

use std::collections::BTreeMap;

use bytes::Bytes;

const MAX_FILES: usize = 32;

/// The limit for the size of all files together.
const MAX_BYTES: usize = 64 << 20;

/// Files by name.
#[derive(Clone, Debug, Default)]
pub struct Files(BTreeMap<String, Bytes>);

impl Files {
    /// All files, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Bytes)> {
        self.0.iter().map(|(name, bytes)| (name.as_str(), bytes))
    }

    /// The content of a file.
    #[must_use]
    pub fn read(&self, name: &str) -> Option<&Bytes> {
        self.0.get(relative(name))
    }

    /// Writes a file, and replaces one with the same name.
    ///
    /// # Errors
    /// The name contains a directory, or a limit is reached. The text is that of the operating
    /// system's error.
    pub fn write(&mut self, name: &str, bytes: Bytes) -> Result<(), &'static str> {
        let name = relative(name);
        if name.is_empty() || name.contains('/') {
            return Err("no such file or directory");
        }
        self.write_in_directory(name, bytes)
    }

    /// Writes a file whose name may contain directories.
    pub fn write_in_directory(&mut self, name: &str, bytes: Bytes) -> Result<(), &'static str> {
        let others = self.iter().filter(|(other, _)| *other != name);
        let (files, size) = others.fold((1, bytes.len()), |(files, size), (_, bytes)| {
            (files + 1, size + bytes.len())
        });
        if files > MAX_FILES || size > MAX_BYTES {
            return Err("no space left on device");
        }
        self.0.insert(name.to_owned(), bytes);
        Ok(())
    }

    /// Deletes a file, if it exists.
    pub fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }
}

fn relative(name: &str) -> &str {
    name.trim_start_matches("./")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_kept_within_limits() {
        let mut files = Files::default();
        assert!(files.write("./a.db", Bytes::from_static(b"1")).is_ok());
        assert_eq!(files.read("a.db").map(Bytes::len), Some(1));
        assert!(files.write("/x/a", Bytes::new()).is_err());
        let large = Bytes::from(vec![0; MAX_BYTES]);
        assert_eq!(
            files.write("b", large.clone()),
            Err("no space left on device")
        );
        assert!(files.write("a.db", large).is_ok());
        for number in 1..MAX_FILES {
            assert!(files.write(&number.to_string(), Bytes::new()).is_ok());
        }
        assert!(files.write("more", Bytes::new()).is_err());
        files.remove("a.db");
        assert!(files.write("more", Bytes::new()).is_ok());
    }
}
