//! `glassraft open` reads backups as people keep them, and says what stands in the way of restoring them.

use std::fs::{self, File};
use std::io::{Cursor, Write as _};
use std::net::TcpListener;

use flate2::{Compression, GzBuilder};
use glassraft_catalog::bbolt;
use glassraft_share::backup::{Backup, unpack};
use glassraft_tests::{Lab, n, put};
use zip::write::{SimpleFileOptions, ZipWriter};

use crate::process::{output, text};

fn snapshot() -> Vec<u8> {
    let mut lab = Lab::with_leader(1, 7);
    for value in ["ulysses", "dune"] {
        lab.succeed(n(1), put("/shelf/4", value));
    }
    lab.run
        .view(n(1))
        .and_then(|view| view.catalog)
        .expect("it runs")
        .to_file()
}

/// Everything that `open` prints. It ends after its report, because its port is taken.
fn opened(source: &str, input: &[u8]) -> String {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = taken
        .local_addr()
        .expect("it has an address")
        .port()
        .to_string();
    let ended = output(&["open", "--no-open", "--port", &port, source], input);
    text(&[ended.stdout, ended.stderr].concat())
}

fn gzipped(content: &[u8]) -> Vec<u8> {
    let mut file = GzBuilder::new()
        .filename("a")
        .write(Vec::new(), Compression::fast());
    file.write_all(content).expect("it is in memory");
    file.finish().expect("it is in memory")
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        archive
            .start_file(*name, SimpleFileOptions::default())
            .expect("the name is new");
        archive.write_all(content).expect("it is in memory");
    }
    archive.finish().expect("it is in memory").into_inner()
}

fn tarred(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (name, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        archive
            .append_data(&mut header, name, *content)
            .expect("it is in memory");
    }
    archive.into_inner().expect("it is in memory")
}

#[test]
fn the_program_and_the_app_find_a_packed_backup() {
    let file = snapshot();
    let files = [("notes", &b"nightly"[..]), ("etcd/member/snap/db", &file)];
    for packed in [
        gzipped(&file),
        zipped(&files),
        tarred(&files),
        gzipped(&tarred(&files)),
    ] {
        let report = opened("-", &packed);
        assert!(
            report.contains("/shelf/4")
                && report.contains("must be unpacked")
                && !report.contains("hash"),
            "{report}"
        );
        assert_eq!(unpack(&packed, 1 << 20).as_ref(), Some(&file));
        // Damage anywhere gives a result, and never a panic.
        for at in 0..packed.len().min(700) {
            assert_eq!(unpack(&packed[..at], 1 << 10), None);
            let mut damaged = packed.clone();
            damaged[at] = 0xff;
            let _any = unpack(&damaged, 1 << 20);
        }
    }
    assert_eq!(unpack(&gzipped(&file), file.len() - 1), None);
}

#[test]
fn the_report_says_what_is_wrong_with_a_file() {
    let file = snapshot();
    let names = [&b"j\xf6rg"[..], b"joerg", b"j\xfcrg"].map(|name| {
        let size = u8::try_from(name.len()).expect("it is short");
        (name.into(), [&[0x0a, size], name].concat().into())
    });
    let latin = vec![
        ("key", Vec::new()),
        ("authUsers", names.to_vec()),
        ("authRoles", names.to_vec()),
    ];
    for (input, expected) in [
        (file[..file.len() - 10].to_vec(), "--skip-hash-check"),
        (file[..file.len() - 32].to_vec(), "--skip-hash-check"),
        ([&file[..], b"\n"].concat(), "--skip-hash-check"),
        ([&[0; 4096], &file[4096..]].concat(), "/shelf/4"),
        (
            [&[0; 8192], &file[8192..]].concat(),
            "neither an intact etcd snapshot",
        ),
        (bbolt::snapshot(latin), "revision 1,"),
        (zipped(&[("a.gz", &gzipped(&file))]), "/shelf/4"),
        (zipped(&[("a", &file), ("b", &file)]), "several backups"),
        (zipped(&[("a", b"text")]), "no etcd backup"),
        (b"\x28\xb5\x2f\xfd".to_vec(), "compressed with zstd"),
    ] {
        let report = opened("-", &input);
        assert!(report.contains(expected), "{expected}: {report}");
    }
}

#[test]
fn the_size_of_a_data_directory_is_explained() {
    let folder = tempfile::tempdir().expect("a folder");
    let mut file = snapshot();
    file.truncate(file.len() - 32);
    file.extend([0; 8192]);
    fs::create_dir_all(folder.path().join("etcd/member/snap")).expect("the folder can be written");
    fs::write(folder.path().join("etcd/member/snap/db"), &file).expect("the folder can be written");
    for inner in ["", "etcd", "etcd/member", "etcd/member/snap"] {
        let report = opened(&folder.path().join(inner).display().to_string(), b"");
        assert!(
            report.contains("etcdctl defrag") && report.contains("--skip-hash-check"),
            "{report}"
        );
    }
    let storage = Backup::read("db", file.into(), false)
        .expect("it is intact")
        .storage();
    assert_eq!(
        (storage.current_bytes, storage.old_bytes, storage.free_bytes),
        (12, 15, 8192)
    );
}

#[cfg(unix)]
#[test]
fn a_file_that_is_too_large_is_refused_by_its_size() {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("sparse").display().to_string();
    let mut file = File::create(&path).expect("the folder can be written");
    file.write_all(&snapshot())
        .and_then(|()| file.set_len(17 << 30))
        .expect("the file is sparse");
    for command in [
        &["open"][..],
        &["check"],
        &["run"],
        &["live", "--port=0", "--record"],
    ] {
        let errors = text(&output(&[command, &[&path]].concat(), b"").stderr);
        assert!(errors.contains("more than the limit"), "{errors}");
    }
}
