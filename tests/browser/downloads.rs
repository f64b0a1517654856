//! Tests leave no saved files behind.

use std::time::Instant;

use anyhow::{Result, ensure};

use crate::page::{LIMIT, with_page};

#[test]
fn a_saved_file_goes_to_the_temporary_folder_of_its_browser() -> Result<()> {
    with_page("downloads", "#nodes=3&seed=7&picture=sequence", |page| {
        page.click("save-sequence")?;
        let folder = page.session().downloads();
        let start = Instant::now();
        while !folder
            .read_dir()
            .is_ok_and(|mut files| files.next().is_some())
        {
            ensure!(
                start.elapsed() < LIMIT,
                "nothing is in {}",
                folder.display()
            );
            page.two_frames()?;
        }
        Ok(())
    })
}
