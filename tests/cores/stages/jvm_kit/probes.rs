//! Faults, limits and builds of the JVM kit. Each test starts JVMs of its own.

use std::fs;
use std::process::Command;

use serde_json::json;

use crate::support::debugger::digest;
use crate::support::jvm_probe::{CORE, Probe, build_script, jdk, printed, stop};
use crate::support::program::{call, call_line, shell, succeed};
use crate::support::projects::{maven_test, new_java_server};
use crate::{ROOT, seeds, tested};

#[test]
fn a_write_waits_for_a_reader_on_another_node_which_can_reset_the_connection() {
    let writer = "wrote 16384 at once, waited for the reader: true, then SocketException: Connection reset";
    assert_eq!(Probe::new("jvm two nodes", 2, json!([])).lines("+two_nodes", 1), ["eth0 has read 1048576", writer]);
}

/// The folder is writable, so that the kernel does not hide a fault of the kit.
#[test]
fn neither_an_exit_nor_the_garbage_collector_acts_for_a_node() {
    let probe = Probe::new("jvm-real-files", 1, json!([]));
    let files = ["at exit", "by cleaner"].map(|name| probe.folder.join(name));
    files.iter().for_each(|file| fs::write(file, "real").expect("a file"));
    let lines = probe.lines(r#""-Dreal=$PWD" -Dkraftbed.writable=. +delete_later"#, 1);
    assert_eq!(lines, ["weak reference kept: true, lost executor runs: true"]);
    assert!(files.iter().all(|file| file.exists()));
}

#[test]
fn native_code_writes_only_the_folders_and_files_that_options_name() {
    let probe = Probe::new("jvm landlock", 1, json!([]));
    assert_eq!(probe.lines("-Dreal=. +create_natively", 1), ["refused"], "this test needs a kernel with Landlock");
    assert!(!probe.folder.join("native").exists());
    assert_eq!(probe.lines("-Dreal=data -Dkraftbed.writable=data +create_natively", 1), ["created"]);
    shell(
        &probe.folder,
        &format!("{CORE} -XX:StartFlightRecording=filename=\"$PWD/run.jfr\" </dev/null && test -s run.jfr"),
    );
}

#[test]
fn a_sweep_says_once_that_the_kernel_lacks_landlock() {
    let probe = Probe::new("jvm without landlock", 1, json!([]));
    let wrapper = format!("exec python3 '{ROOT}/tests/cores/jvm_probe/without_landlock.py' {CORE}");
    fs::write(probe.folder.join("core"), wrapper).expect("a file");
    shell(&probe.folder, "chmod +x core");
    let (code, told) = call_line(&probe.folder, "sweep probe.json --seeds 4 --jobs 2 --core ./core");
    assert_eq!((code, told.matches("this kernel offers no Landlock").count()), (0, 1), "{told}");
}

#[test]
fn two_runs_that_differ_name_the_first_step_with_both_stacks() {
    let probe = Probe::new("jvm difference", 1, json!([]));
    let core = format!("{CORE} +shared_cache");
    let (code, told) = call(&probe.folder, &["core", "check", &core]);
    assert_eq!(code, 1, "{told}");
    let (one, other) = told.split_once("\n    In the other run, the thread \"main\"").expect(&told);
    assert!(
        one.contains("\n    In one run, the thread \"main\"") && one.contains("\n        at probe.Probe.fillCache("),
        "{told}"
    );
    assert!(other.contains("at probe.Probe."), "{told}");
}

#[test]
fn a_limit_of_the_kit_leaves_the_run_undecided_with_its_cause() {
    let probe = Probe::new("jvm limits", 2, json!([]));
    for (flag, cause) in [
        ("+native_library", "cannot load z; load it before Core.serve"),
        ("+native_function", "cannot link a native function"),
        ("+shared_executor", "which another node has started"),
        ("+heap_dump", "HotSpotDiagnostic.dumpHeap"),
        ("+full_heap", "OutOfMemoryError in the heap that all nodes share"),
    ] {
        let (code, told) = probe.run(flag, 1);
        assert!(code == 3 && told.replace("\n    ", " ").contains(cause), "{flag}: {told}");
    }
}

/// The variables would stop a JVM that has the kit's options.
#[test]
fn the_build_takes_wildcards_manifests_and_jars_of_spring_boot_in_any_environment() {
    let probe = Probe::new("jvm class paths", 1, json!([]));
    let jars = format!(
        "PATH='{}':$PATH && mkdir -p lib boot/BOOT-INF/classes boot/BOOT-INF/lib
        echo 'Implementation-Version: 7' >version && jar cfm lib/probe.jar version -C ../jvm-probe/classes .
        echo 'Class-Path: missing.jar lib/probe.jar' >thin && jar cfm thin.jar thin
        cp lib/probe.jar boot/BOOT-INF/lib && jar cf boot.jar -C boot .",
        jdk().join("bin").display()
    );
    shell(&probe.folder, &jars);
    for class_path in ["build/resources/main:lib/*", "thin.jar", "boot.jar"] {
        let options = ["--main", "probe.Probe", "--class-path", class_path, "--output", "."];
        succeed(build_script().args(options).env("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC").current_dir(&probe.folder));
        let core = "env JAVA_TOOL_OPTIONS=-XX:+UseG1GC _JAVA_OPTIONS=-Xmx8m JDK_JAVA_OPTIONS=-verbose ./core +version";
        let (code, told) = call(&probe.folder, &["run", "probe.json", "--seed", "1", "--core", core, "--trace"]);
        assert_eq!((code, printed(&told)), (0, vec!["7"]), "{class_path}: {told}");
    }
}

#[test]
fn each_start_of_each_node_has_its_own_statics() {
    let probe = Probe::new("jvm statics", 2, stop("kill"));
    assert_eq!(probe.lines("+statics", 1), ["statics 1 11"; 3]);
}

#[test]
fn a_deadlock_fails_the_run_with_the_stacks_of_both_threads() {
    let probe = Probe::new("jvm deadlock", 1, json!([]));
    let (code, told) = probe.run("+deadlock", 1);
    assert_eq!(code, 1, "{told}");
    let monitor = "for a lock (Probe) that \"main\" holds";
    for words in ["deadlock: ", "in Probe.takeMonitorThenLock:", "in Probe.takeLockThenMonitor:", monitor] {
        assert!(told.contains(words), "{words}: {told}");
    }
    assert!(told.contains("for a lock (ReentrantLock) that") && !told.contains("the exception:"), "{told}");
}

#[test]
fn a_start_that_hangs_shows_the_owner_of_its_lock_and_the_request_of_that_owner() {
    let probe = Probe::new("jvm hanging start", 1, json!([]));
    let (_, told) = probe.run("+hanging_start", 1);
    let files = probe.folder.join(told.lines().find_map(|line| line.strip_prefix("files: ")).expect(&told));
    let [page, threads] = ["report.html", "threads.txt"].map(|name| fs::read_to_string(files.join(name)).expect(name));
    for words in [
        "when the start, begun at 0.000s, has not ended",
        "for a lock (Hangs.class) that",
        "a message to localhost:7000",
    ] {
        assert!([&told, &page, &threads].iter().all(|text| text.contains(words)), "{words}: {told}");
    }
    assert!(told.contains("in Hangs.ask:") && threads.contains("at probe.Hangs.ask(Hangs.java:"), "{told}");
    succeed(Command::new(tested::program()).arg("report").arg(&files));
    assert_eq!(fs::read_to_string(files.join("report.html")).expect("a page"), page);
}

/// The check goes on to another wait when it is interrupted, and ends there.
#[test]
fn an_overdue_call_shows_its_stack_at_its_deadline_and_the_thread_that_runs_its_task() {
    let (_, told) = Probe::new("jvm hanging check", 1, json!([])).run("+hanging_check", 1);
    for words in [
        "becomes overdue",
        "in FutureTask.get for \"worker\"",
        "in Hangs.check:",
        "in Semaphore.acquireUninterruptibly",
    ] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn a_call_that_is_never_answered_and_a_shutdown_that_never_ends_show_their_waits() {
    let probe = Probe::new("jvm hanging store", 1, json!([{ "at": "1s", "do": { "shutdown": 0 } }]));
    let classes = ["--main", "probe.Hangs", "--class-path", "../jvm-probe/classes", "--output", "."];
    succeed(build_script().args(classes).current_dir(&probe.folder));
    let (_, told) = call_line(&probe.folder, "run probe.json --seed 1 --core ./core");
    for words in ["when the call put, begun at", "in CompletableFuture.join, without a timeout", "in Hangs.put:"] {
        assert!(told.contains(words), "{words}: {told}");
    }
    assert!(told.contains("\"shutdown\" waits since 1.000s") && told.contains("in Hangs.shutdown:"), "{told}");
}

#[test]
fn the_real_threads_for_a_debugger_make_the_same_run() {
    let probe = Probe::new("jvm real threads", 2, stop("kill"));
    let agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:0";
    for flags in ["+sequences +seeds=10", "+ordinary +race +spin +two_nodes", "+deadlock", "+datagram"] {
        let [plain, debugged] = ["", agent].map(|option| probe.run(&format!("{option} {flags}"), 1));
        assert_eq!((debugged.0, printed(&debugged.1)), (plain.0, printed(&plain.1)), "{flags}");
        assert_eq!(digest(&debugged.1), digest(&plain.1), "{flags}");
    }
}

#[test]
fn time_passes_while_a_thread_spins() {
    let probe = Probe::new("jvm spin", 1, json!([]));
    assert_eq!(probe.lines("+spin", 1), ["spun on the clock", "spun on a flag", "spun on a selector"]);
}

#[test]
fn a_call_that_is_not_simulated_leaves_the_run_undecided_with_its_name() {
    let probe = Probe::new("jvm unsupported", 1, json!([]));
    for (flag, name) in [("+datagram", "UDP"), ("+symbolic_link", "symlink"), ("+child_process", "ProcessImpl")] {
        let (code, told) = probe.run(flag, 1);
        let told = told.replace("\n    ", " ");
        let verdict = told.lines().find(|line| line.starts_with("UNDECIDED")).expect(&told);
        assert!(code == 3 && verdict.contains("does not simulate") && verdict.contains(name), "{told}");
    }
}

#[test]
fn a_write_to_a_mapping_survives_a_kill() {
    let probe = Probe::new("jvm mapping killed", 1, stop("kill"));
    assert_eq!(probe.lines("+mapping", 1), ["found 0", "found 1"]);
}

#[test]
fn a_power_loss_takes_a_write_to_a_mapping_only_without_force() {
    let probe = Probe::new("jvm mapping without power", 1, stop("crash"));
    seeds::all([seeds::find("a lost write to a mapping", 30, |seed| {
        assert_eq!(probe.lines("+mapping +force", seed), ["found 0", "found 1"], "seed {seed}");
        let lines = probe.lines("+mapping", seed);
        if lines == ["found 0"; 2] { Ok(()) } else { Err(format!("{lines:?}")) }
    })]);
}

#[test]
fn a_jump_moves_the_wall_clock_and_not_the_monotonic_one() {
    let probe = Probe::new("jvm jump", 1, json!([{ "at": "1s", "do": { "jump": 0, "by": "60s" } }]));
    assert_eq!(probe.lines("+clocks", 1), ["nanoTime 2", "currentTimeMillis 62"]);
}

#[test]
fn the_test_of_a_new_java_server_passes() {
    let (has_passed, told) = maven_test(&new_java_server("java-server"), 3);
    assert!(has_passed && told.contains("3 passed, 0 failed"), "{told}");
}
