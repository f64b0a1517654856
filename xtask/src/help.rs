//! The text of `cargo xtask help`.

pub(crate) const TEXT: &str = "\
usage: cargo xtask COMMAND [OPTIONS]

Builds, tests and measures Glassraft. The commands are:

  setup [--tests]        Install the Rust target that the app needs. With --tests, also
                         install the tools that the tests need.
  serve [--port N] [--open]
                         Do what `cargo run` does, and rebuild the app after every change.
                         Only --open opens it in a browser.
  build [--app-only]     Build the app into dist/, ready for any static web host, along
                         with the single-file version glassraft.html. Then, without
                         --app-only, build target/release/glassraft with that app embedded.
  book [--repository URL]
                         Build only the manual into dist/manual/, and check its links. Those
                         to source files lead to URL, or by default to copies in the manual.
  smoke                  Open the app in dist/ below a sub-path, and crash its leader.
  package                Build the downloads into target/package/: an archive with the
                         program, a wheel for pip, an archive with the static app, and
                         glassraft.html.
  test [STEP… | --all | --rest] [--full] [--seed N] [-- NAME…]
                         Run the given steps, or else those that need nothing but Rust:
                         fmt clippy native
                         --all   Run the remaining steps as well:
                                 eslint stylelint go actionlint interop conformance
                                 clients clippy-wasm doc library build book smoke wasm
                                 browser soak
                         --rest  Run only those remaining steps.
                         --full  Check every case where a test usually takes a sample, use the
                                 published build of the app, and add the browser's sweeps,
                                 WebKit, etcd during faults and the suites of etcd's clients.
                         --seed  Seed the samples with N instead of the usual, fixed seed.
                         --after-cargo-test
                                 Leave out the tests that a plain `cargo test` runs.
                         With NAME, run only the tests whose names contain it.
  screenshots [--out DIR] [--only TEXT] [--hash '#…'] [--script FILE] [--url URL]
                         Take screenshots of the app in six views once it has a leader.
                         --out     Save them in DIR instead of target/screenshots.
                         --only    Capture only the views whose names contain TEXT,
                                   such as 1440x900-dark.
                         --hash    Append this fragment to the app's URL.
                         --script  Run this JavaScript before each screenshot. It is the
                                   body of an async function and can await
                                   waitFor(() => condition).
                         --url     Use an app that `serve` is already serving, instead
                                   of building one.
  readme [--no-build] [NAME …]
                         Record the pictures of the README and the manual, or the named
                         ones, from the app, in the font Inter, and save them in docs/.
                         --no-build  Use the app and the debug build of the program as they are.
  bench [PART …] [--url URL]
                         Measure the download size and run the benchmarks, both natively
                         and in the browser. `loading` times a first visit, and --url
                         sets the app that `frames` and `keys` measure, and the one with
                         which `busy` compares this one.
  fuzz [--inputs N] [--seed S]
                         Parse N corrupted links and files (1000000 by default), and
                         print the input and seed of any failure.
  claims [--seeds A..B]  Play random runs and check every caption in the cluster view
                         against the nodes' state. The seeds default to 0..2000.
  kubernetes [--test] [-- OPTION…]
                         Run kube-apiserver on a live cluster and print kubectl commands
                         to try. Each OPTION is passed to `glassraft live`. With --test,
                         write through the API for a minute while injecting faults.
  conformance [--programs N] [--requests N] [--seed S] [--grpc]
                         Send random requests to both a real etcd 3.7 and Glassraft, and
                         compare the responses. If they differ, print a minimal program
                         that shows the difference. The default is 200 programs of 60
                         requests. With --grpc, the requests go to `glassraft live`.
  conformance --lines N [--seed S]
                         Compare the output of N random etcdctl commands.
  conformance --faults   Compare each etcdctl command without a quorum, and after an election.
  conformance --failover Compare clients whose first endpoint fails.
  conformance --client COMMAND
                         Run a client program against both and compare its output.
  help                   Print this help.

All clones share the tools in $GLASSRAFT_TOOLS, which defaults to glassraft/tools in
your cache folder. To use a different browser, set CHROME and CHROMEDRIVER to the paths
of the browser and its driver.
";
