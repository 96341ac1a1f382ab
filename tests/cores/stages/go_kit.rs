//! Projects of the Go kit with other tools: git's bisection, Antithesis' SDK, and coverage.

use std::fs;
use std::process::Command;

use crate::support::coverage::{advice, column, measure, sweep};
use crate::support::program::{call, call_line, folder, go, shell};
use crate::support::projects::{edited_example, edited_go_example};
use crate::{ROOT, tested};

#[test]
fn the_tutorials_bisection_finds_a_kept_bug_and_skips_broken_commits() {
    let example = edited_go_example("bisection", &[(" && r.term == args.Term", "")]);
    let (_, told) = call(&example, &["sweep", "dense_losses", "--max-fail", "1", "-j", "1", "--core", "./core"]);
    let result = told.lines().find_map(|line| line.strip_prefix("files: ")).expect(&told);
    assert_eq!(call(&example, &["keep", result, "--time-limit", "10m", "--run-commands", "yes"]).0, 0);
    // Git tries the commits in the middle first.
    let history = r#"
        PATH="$(dirname "$1"):$PATH" good="$2/src/kits/go-example/raft.go" bad="$(cat raft/raft.go)"
        git init --quiet; git config user.name test; git config user.email test@example.org
        commit() { cat > raft/raft.go; git add raft/raft.go; git commit --quiet -m "$1"; git tag "$1"; }
        commit GOOD < "$good"
        echo "package main" | commit no_build
        { cat "$good"; echo 'func init() { panic("no hello") }'; } | commit no_hello
        sed 's/go r.ticker()/panic("no node")/' "$good" | commit no_node
        commit repaired < "$good"
        printf '%s' "$bad" | commit bug
        printf '%s' "$bad // later" | commit BAD
        unset GOFLAGS # The other tests build with -trimpath, which a user does not set.
        export TMPDIR="$PWD/.."
    "#;
    let page = fs::read_to_string(format!("{ROOT}/src/adapters/README.md")).expect("the tutorial");
    let mut blocks = page.split("```").filter_map(|block| block.strip_prefix("sh"));
    let script = history.to_owned() + blocks.find(|block| block.contains("git bisect")).expect("the commands");
    let arguments = ["-ec", &script, "sh", tested::program(), ROOT];
    let output = Command::new("sh").args(arguments).current_dir(example.join("..")).output().expect("a shell");
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(told.contains("] no_node\n") && told.contains("\n    bug\n"), "{output:?}");
}

#[test]
fn a_loop_or_a_fatal_error_is_reported_in_the_function_of_the_raft() {
    let submit = "func (r *Raft) Submit(command []byte) (int, error) {";
    for (name, body, property) in [
        ("pure-loop", "for { slices.Reverse(r.followers) }", "no_busy_loop"),
        ("clock-loop", "for !time.Now().IsZero() {}", "no_busy_loop"),
        ("recursion", "r.store()", "never_panics"),
    ] {
        let edited = format!("func (r *Raft) store() {{ {body} }}\n{submit} r.store()");
        let (_, told) = call_line(&edited_go_example(name, &[(submit, &edited)]), "run check_calm --core ./core");
        let stack = told.split_once("where in the core's code:\n\n  at main.(*Raft).store (raft.go:");
        let is_called = stack.is_some_and(|(_, rest)| rest.contains(")\n  at main.(*Raft).Submit (raft.go:"));
        assert!(told.contains(&format!("FAILED {property}: ")) && is_called, "{told}");
    }
}

#[test]
fn calls_of_antithesis_sdk_are_assertions() {
    let example = edited_example("antithesis", ("go-server", "server.go"), &[]);
    let calls = r#"assert.Sometimes(found != nil, "a key is found", nil)
        assert.AlwaysLessThan(len(s.log.Entries), 9, "the log is short", map[string]any{"key": request.Key})
        if request.Start < 0 { assert.Reachable("a start is negative", nil) }
        if request.Operation == PutAll {"#;
    let server = fs::read_to_string(example.join("server.go")).expect("the server");
    let server = server.replace("if request.Operation == PutAll {", calls);
    let server = server.replace("import (", "import (\n\"github.com/antithesishq/antithesis-sdk-go/assert\"");
    fs::write(example.join("server.go"), server).expect("a file");
    for command in ["get github.com/antithesishq/antithesis-sdk-go@v0.5.0", "run kraftbed/kit/build -o core ."] {
        let (has_worked, told) = go(&example, &command.split(' ').collect::<Vec<_>>());
        assert!(has_worked, "{told}");
    }
    let (code, told) = call(&example, &["sweep", "server_alone", "--seeds", "4", "--core", "./core"]);
    assert_eq!(code, 1, "{told}");
    for words in ["\"the log is short\" is broken", "\"left\":9", "a key is found (", "a start is negative\n"] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn a_project_of_the_go_kit_is_measured_also_with_a_process_for_each_node() {
    let folder = folder("coverage-go-kit");
    assert_eq!(call_line(&folder, "core new mine --kit go").0, 0);
    shell(
        &folder.join("mine/raft"),
        &format!("GOFLAGS='-trimpath -buildvcs=false' {}", advice(&folder, ("Go kit", "\n"))),
    );
    let [shared, apart] = ["mine/raft/core", "mine/raft/core +process_per_node"].map(|it| measure(&folder, it));
    assert_eq!(column(&shared["files"], "file"), ["raft/raft.go"]);
    assert_eq!(shared["files"], apart["files"]);
}

#[test]
fn the_go_kit_counts_listed_packages_of_another_module() {
    let folder = folder("coverage-go-module");
    assert_eq!(call_line(&folder, "core new mine --kit go-server").0, 0);
    let project = folder.join("mine/raft");
    fs::create_dir(folder.join("mine/other")).expect("a folder");
    fs::write(folder.join("mine/other/go.mod"), "module example.com/other").expect("a file");
    fs::write(folder.join("mine/other/other.go"), "package other\n\nfunc init() { println() }\n").expect("a file");
    fs::write(project.join("uses.go"), "package main\n\nimport _ \"example.com/other\"\n").expect("a file");
    let adapter = fs::read_to_string(project.join("adapter.go")).expect("the adapter");
    fs::write(project.join("adapter.go"), adapter.replace(r#"{"main"}"#, r#"{"main", "example.com/other"}"#))
        .expect("a file");
    shell(&project, "go mod edit -require example.com/other@v0.0.0 -replace example.com/other=../other");
    shell(&project, &format!("GOFLAGS='-trimpath -buildvcs=false' {}", advice(&folder, ("Go kit", "\n"))));
    let output = sweep(&folder, &["server_alone", "--seeds", "1", "--coverage", "--core", "mine/raft/core"]);
    assert!(column(&output["coverage"][0]["files"], "file").iter().any(|file| file.ends_with("other.go")), "{output}");
}
