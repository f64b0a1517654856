//! What `consul` and `curl` make of their command lines.

use glassraft_tests::{Lab, n};

use super::lab::{cluster, fail, run_line, succeed};

/// Types a line with a here-document below it.
fn with_input(lab: &mut Lab, line: &str, input: &str) -> (String, i32) {
    run_line(lab, n(1), &format!("{line} <<'END'\n{input}\nEND"))
}

#[test]
fn a_dash_is_the_standard_input() {
    let stored = |lab: &mut Lab, line| succeed(lab, n(1), line).trim_end().to_owned();
    let mut lab = cluster(1, 1);
    let (text, exit) = with_input(&mut lab, "consul kv put k -", "from stdin");
    assert_eq!((text.trim_end(), exit), ("Success! Data written to: k", 0));
    assert_eq!(stored(&mut lab, "consul kv get k"), "from stdin");
    let line = "curl -X PUT -d @- localhost:8500/v1/kv/c";
    assert_eq!(with_input(&mut lab, line, "posted").0.trim_end(), "true");
    let url = "localhost:8500/v1/kv/c?raw";
    assert_eq!(stored(&mut lab, &format!("curl -s {url}")), "posted");
    // A dash with more behind it is a value.
    succeed(&mut lab, n(1), "consul kv put k -5");
    assert_eq!(succeed(&mut lab, n(1), "consul kv get k").trim_end(), "-5");
}

#[test]
fn a_file_that_does_not_exist_is_no_value() {
    let mut lab = cluster(1, 1);
    let problem = "Error! Failed to read file: open nofile: no such file or directory";
    let printed = fail(&mut lab, n(1), "consul kv put k @nofile");
    assert_eq!(printed.trim_end(), problem);
    fail(&mut lab, n(1), "consul kv get k");
}

#[test]
fn an_export_can_be_imported() {
    let mut lab = cluster(1, 1);
    succeed(&mut lab, n(1), "consul kv put -flags=7 shop/a 1");
    succeed(&mut lab, n(1), "consul kv put shop/b 'two words'");
    let exported = succeed(&mut lab, n(1), "consul kv export shop/");
    succeed(&mut lab, n(1), "consul kv delete -recurse shop/");
    let json: String = exported.split_whitespace().collect();
    let printed = succeed(&mut lab, n(1), &format!("consul kv import '{json}'"));
    assert_eq!(printed.trim_end(), "Imported: shop/a\nImported: shop/b");
    assert_eq!(
        succeed(&mut lab, n(1), "consul kv export shop/")
            .split_whitespace()
            .collect::<String>(),
        json
    );
    succeed(&mut lab, n(1), "consul kv delete -recurse shop/");
    let (imported, exit) = with_input(&mut lab, "consul kv import -", &json);
    assert_eq!(
        (imported.trim_end(), exit),
        ("Imported: shop/a\nImported: shop/b", 0)
    );
    let value = succeed(&mut lab, n(1), "consul kv get shop/b");
    assert_eq!(value.trim_end(), "two words");
    let refused = fail(&mut lab, n(1), "consul kv import nonsense");
    assert!(refused.starts_with("Cannot unmarshal data: "), "{refused}");
}

#[test]
fn curl_reads_options_by_its_own_rule() {
    let mut lab = cluster(1, 1);
    let url = "localhost:8500/v1/kv/a";
    let put = format!("curl -XPUT -d 1 {url}");
    assert_eq!(succeed(&mut lab, n(1), &put).trim_end(), "true");
    for options in [
        "-XGET",
        "-sX GET",
        "-sXGET",
        "-sSL",
        "-H 'X-Consul-Token: t'",
        "-HX-Consul-Token:t",
        "--silent --location --header 'A: b'",
        "-m 5 -k --request GET",
        "--url",
    ] {
        let line = format!("curl {options} '{url}?raw'");
        assert_eq!(succeed(&mut lab, n(1), &line).trim_end(), "1", "{options}");
    }
    let shown = succeed(&mut lab, n(1), &format!("curl -i '{url}?raw'"));
    assert!(shown.starts_with("HTTP/1.1 200 OK\n"), "{shown}");
    let exchange = succeed(&mut lab, n(1), &format!("curl -sv '{url}?raw'"));
    assert!(
        exchange.contains("> GET /v1/kv/a?raw HTTP/1.1\n"),
        "{exchange}"
    );
    assert!(exchange.contains("< HTTP/1.1 200 OK\n"), "{exchange}");
    let line = format!("curl -s -o /dev/null -w '%{{http_code}}' {url}");
    assert_eq!(succeed(&mut lab, n(1), &line).trim_end(), "200");
    let delete = format!("curl -XDELETE {url}");
    assert_eq!(succeed(&mut lab, n(1), &delete).trim_end(), "true");
}

#[test]
fn curl_ends_with_the_status_of_the_real_one() {
    let mut lab = cluster(1, 1);
    for (options, exit) in [
        ("localhost:8500/v1/kv/none", 0),
        ("-f localhost:8500/v1/kv/none", 22),
        ("localhost:8600/v1/kv/none", 7),
        ("-s localhost:8600/v1/kv/none", 7),
        ("--nosuch localhost:8500/v1/kv/none", 2),
        ("-X", 2),
        ("--help", 0),
    ] {
        let (printed, status) = run_line(&mut lab, n(1), &format!("curl {options}"));
        assert_eq!(status, exit, "{options}: {printed}");
    }
    let printed = run_line(&mut lab, n(1), "curl -f localhost:8500/v1/kv/none").0;
    let problem = "curl: (22) The requested URL returned error: 404";
    assert_eq!(printed.trim_end(), problem);
}

#[test]
fn the_catalog_has_details() {
    let mut lab = cluster(1, 1);
    let line = "consul services register -name=web -tag=b -tag=a -port=80";
    succeed(&mut lab, n(1), line);
    succeed(&mut lab, n(1), "consul services register -name=database");
    let printed = succeed(&mut lab, n(1), "consul catalog services -tags");
    let expected = "consul\ndatabase\nweb           a,b";
    assert_eq!(printed.trim_end(), expected);
    let on_node = succeed(&mut lab, n(1), "consul catalog services -node=n1");
    assert_eq!(on_node.trim_end(), "consul\ndatabase\nweb");
    let nodes = succeed(
        &mut lab,
        n(1),
        "consul catalog nodes -detailed -service=web",
    );
    let lines: Vec<&str> = nodes.lines().collect();
    let names: Vec<&str> = lines[0].split_whitespace().collect();
    assert_eq!(
        names,
        ["Node", "ID", "Address", "DC", "TaggedAddresses", "Meta"]
    );
    assert!(lines[1].contains("lan=10.0.0.1, lan_ipv4=10.0.0.1, wan=10.0.0.1"));
}

#[test]
fn calls_for_help_and_wrong_calls_end_as_in_the_real_program() {
    let mut lab = cluster(1, 1);
    for (line, start, exit) in [
        ("consul", "Usage: consul <command> [<args>]", 127),
        ("consul --help", "Usage: consul <command> [<args>]", 0),
        ("consul --version", "Consul v1.16.0", 0),
        ("consul nosuch", "Usage: consul <command> [<args>]", 127),
        ("consul kv", "Usage: consul kv <subcommand>", 1),
        ("consul kv -h", "Usage: consul kv <subcommand>", 0),
        ("consul kv put -h", "Usage: consul kv put ", 0),
        ("consul kv put", "Error! Missing KEY argument", 1),
        (
            "consul snapshot save x",
            "the simulation has no consul snapshot",
            1,
        ),
    ] {
        let (printed, status) = run_line(&mut lab, n(1), line);
        assert!(printed.starts_with(start), "{line}: {printed}");
        assert_eq!(status, exit, "{line}");
    }
}
