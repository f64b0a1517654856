//! Who uses each subcommand, how, and where the manual explains it. `cli/tests/examples/` runs the examples.

pub(super) struct Topic {
    pub(super) name: &'static str,
    /// A file of the manual, perhaps with an anchor.
    pub(super) page: &'static str,
    /// Each purpose with its command line, the most common first.
    pub(super) examples: &'static [(&'static str, &'static str)],
}

pub(super) const GENERAL: Topic = Topic {
    name: "glassraft",
    page: "command-line.md",
    examples: &[
        ("Open the app", "glassraft"),
        (
            "Present a lesson while the class votes by phone",
            "glassraft class an-election",
        ),
        (
            "Ask in your own words",
            "glassraft search what is split brain",
        ),
    ],
};

/// The headings of the main help, with their subcommands.
pub(super) const GROUPS: [(&str, &[Topic]); 6] = [
    ("For everyone", EVERYONE),
    ("For teaching", TEACHING),
    ("For exam practice", EXAMS),
    ("For implementing Raft", IMPLEMENTING),
    ("For testing real software", TESTING),
    ("For scripts and shells", SCRIPTS),
];

const EVERYONE: &[Topic] = &[
    Topic {
        name: "open",
        page: "command-line.md#opening-a-run-a-lesson-or-an-answer",
        examples: &[
            ("Watch a built-in lesson", "glassraft open an-election"),
            ("Look at a saved run", "glassraft open lecture.json"),
        ],
    },
    Topic {
        name: "search",
        page: "command-line.md#opening-a-run-a-lesson-or-an-answer",
        examples: &[
            (
                "Ask in your own words",
                "glassraft search what is split brain",
            ),
            (
                "Get the results for a script",
                "glassraft search quorum --format json",
            ),
        ],
    },
    Topic {
        name: "manual",
        page: "README.md",
        examples: &[
            ("Read an introduction to Raft", "glassraft manual raft"),
            (
                "Print the console's conditions",
                "glassraft manual --print 'console#conditions'",
            ),
        ],
    },
    Topic {
        name: "help",
        page: "command-line.md",
        examples: GENERAL.examples,
    },
];

const TEACHING: &[Topic] = &[
    Topic {
        name: "class",
        page: "lecture.md#class-voting",
        examples: &[
            (
                "Let the class vote during a lesson",
                "glassraft class an-election",
            ),
            ("Give a whole lecture", "glassraft class raft-in-45-minutes"),
        ],
    },
    Topic {
        name: "lesson",
        page: "scenes/README.md",
        examples: &[
            (
                "Read a built-in lesson",
                "glassraft lesson --text the-leader-dies",
            ),
            (
                "Check your own lesson with another seed",
                "glassraft lesson --seed 42 my-lesson.md",
            ),
            (
                "Try your program on the first exercise",
                "glassraft lesson --program 'python3 node.py' exercise-1",
            ),
        ],
    },
    Topic {
        name: "task",
        page: "tasks/README.md",
        examples: &[
            (
                "Verify a task, and get its link for the class",
                "glassraft task two-crashes --base-url https://example.org/raft/",
            ),
            (
                "Print one student's variant of an assignment",
                "glassraft task week3.md --student 'Ada Brandt'",
            ),
        ],
    },
    Topic {
        name: "task check",
        page: "homework.md",
        examples: &[
            (
                "Mark an assignment, and save the marks",
                "glassraft task check submissions.zip --task week3.md --output marks.csv",
            ),
            (
                "Mark the links to a single task for a script",
                "glassraft task check class.csv --format json",
            ),
        ],
    },
    Topic {
        name: "experiment",
        page: "lecture.md#experiments",
        examples: &[
            (
                "Compare two ranges of election timeouts",
                "glassraft experiment failover --timeout 150..155/150..300 --trials 100",
            ),
            (
                "List every write across data centres",
                "glassraft experiment data-centres --distance 40 --trials 10 --format csv",
            ),
        ],
    },
];

const EXAMS: &[Topic] = &[
    Topic {
        name: "logs",
        page: "tables.md",
        examples: &[
            (
                "Ask about the logs of five nodes",
                "glassraft logs 124 12 12 1 13",
            ),
            (
                "Name a leader, and leave two logs unknown",
                "glassraft logs '124 12 12 ? ?; n1 leads term 4'",
            ),
            (
                "Include a membership change",
                "glassraft logs '12 1 1 12 -; entry 2 is joint n1 n2 n3 to n3 n4 n5'",
            ),
            (
                "Include a snapshot",
                "glassraft logs 'snapshot(5,2)3 11222 11; n1 leads'",
            ),
            (
                "Ask what a leader may commit",
                "glassraft logs '1133; matchIndex 4 3 2 0'",
            ),
            (
                "Read a file, and print JSON",
                "glassraft logs --format json - < table.txt",
            ),
        ],
    },
    Topic {
        name: "timing",
        page: "tables.md#timing-with-given-numbers",
        examples: &[
            (
                "Find out which of three nodes wins",
                "glassraft timing 'timeouts 160 190 240; delay 15'",
            ),
            (
                "Slow one link down, and cut another",
                "glassraft timing 'timeouts 150 170 300; delay 10; n1-n2 50; n3>n1 cut'",
            ),
            (
                "Start from given logs",
                "glassraft timing 'logs 11 12 12; n3 down; timeouts 150 160; n2 then 90; delay 20'",
            ),
            (
                "Crash the leader",
                "glassraft timing 'n1 leads; n1 crashes at 70; n2 150, n3 160; delay 5'",
            ),
        ],
    },
    Topic {
        name: "explore",
        page: "exam-questions.md#searching-all-states",
        examples: &[
            (
                "See what goes wrong if nodes forget their votes",
                "glassraft explore --break forget-vote",
            ),
            (
                "Ask whether an entry can be lost",
                "glassraft explore --logs '12 1 1' --goal 'entry 2 of n1 is lost'",
            ),
            (
                "Check correct Raft within small bounds",
                "glassraft explore --terms 2 --entries 1",
            ),
        ],
    },
    Topic {
        name: "practice",
        page: "exam-questions.md#testing-yourself-with-generated-questions",
        examples: &[
            (
                "Practise two kinds of questions",
                "glassraft practice --kinds vote,append --questions 10",
            ),
            (
                "Print a sheet in four variants",
                "glassraft practice --variants 4 --key without > sheets.txt",
            ),
            (
                "Print its answer key",
                "glassraft practice --seed 482913570264 --variants 4 --key only > key.txt",
            ),
            (
                "Turn a question into a class vote",
                "glassraft practice vote1-48213 --lesson ask > vote.md",
            ),
        ],
    },
];

const IMPLEMENTING: &[Topic] = &[
    Topic {
        name: "record",
        page: "debugging-a-lab.md",
        examples: &[
            (
                "Add the recorder to the lab in this folder",
                "glassraft record",
            ),
            (
                "Remove it before you hand the lab in",
                "glassraft record --undo",
            ),
        ],
    },
    Topic {
        name: "diagnose",
        page: "debugging-a-lab.md",
        examples: &[
            (
                "Find out why a test failed",
                "glassraft diagnose trace.jsonl",
            ),
            (
                "Step through that test in the app",
                "glassraft diagnose --open trace.jsonl",
            ),
            ("Summarise many runs", "glassraft diagnose trace-*.jsonl"),
        ],
    },
    Topic {
        name: "soak",
        page: "command-line.md#searching-for-violations",
        examples: &[
            (
                "Check five random runs of the simulated etcd",
                "glassraft soak --seeds 0..5",
            ),
            (
                "Search for a mistake in your own program",
                "glassraft soak --program 'python3 raft.py'",
            ),
        ],
    },
    Topic {
        name: "grade",
        page: "your-own-nodes.md#grading-students-programs",
        examples: &[
            (
                "Grade three challenges, and save the grades",
                "glassraft grade submissions/ --exercises 1,2,3a --json grades.json",
            ),
            ("See which exercises there are", "glassraft grade --list"),
        ],
    },
];

const TESTING: &[Topic] = &[
    Topic {
        name: "live",
        page: "live.md",
        examples: &[
            (
                "Start three nodes for etcdctl and other clients",
                "glassraft live --nodes 3",
            ),
            (
                "Run your own program on each node",
                "glassraft live --program 'python3 node.py'",
            ),
            (
                "Watch a real cluster",
                "glassraft live --attach http://127.0.0.1:2379",
            ),
        ],
    },
    Topic {
        name: "check",
        page: "command-line.md#judging-a-recorded-history",
        examples: &[
            (
                "Judge two histories",
                "glassraft check etcd_000.log etcd_002.log",
            ),
            (
                "Print the verdict as JSON",
                "glassraft check --format json etcd_002.log",
            ),
        ],
    },
];

const SCRIPTS: &[Topic] = &[
    Topic {
        name: "exec",
        page: "command-line.md#running-console-commands",
        examples: &[
            (
                "Crash the leader, and wait for the next one",
                "echo 'kill leader && until leader && show' | glassraft exec --nodes 3",
            ),
            (
                "Fail a script if any of its commands fails",
                "echo 'expect leader; show' | glassraft exec --strict",
            ),
        ],
    },
    Topic {
        name: "run",
        page: "command-line.md#replaying-a-run",
        examples: &[
            (
                "Print the events of a saved run",
                "glassraft run lecture.json",
            ),
            (
                "Summarise the first election of a new cluster",
                "glassraft run 'nodes=3&seed=42' --until leader --format summary",
            ),
        ],
    },
    Topic {
        name: "link",
        page: "command-line.md#opening-a-run-a-lesson-or-an-answer",
        examples: &[(
            "Share a saved run",
            "glassraft link lecture.json --base-url https://example.org/raft/",
        )],
    },
    Topic {
        name: "unlink",
        page: "command-line.md#opening-a-run-a-lesson-or-an-answer",
        examples: &[(
            "Save a link as a file that you can edit",
            "glassraft unlink 'nodes=3&seed=42' > scenario.json",
        )],
    },
    Topic {
        name: "completions",
        page: "command-line.md#getting-help",
        examples: &[(
            "Save the completions for bash",
            "glassraft completions bash > glassraft.bash",
        )],
    },
    Topic {
        name: "man",
        page: "command-line.md#getting-help",
        examples: &[(
            "Install all man pages",
            "glassraft man --folder ~/.local/share/man/man1",
        )],
    },
];
