//! The features for cores with tasks and for other designs of Raft, and the help for an author, each tried with a variant of the toy.

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk};

/// A desk with `core.py`, which has these methods and takes further features as arguments, and `busy.json`, with these steps.
pub fn variant(name: &str, methods: &str, steps: &str) -> Desk {
    let desk = Desk::new(&format!("designs/{name}"));
    let main = "if __name__ == \"__main__\":";
    let changes = format!("HELLO['features'] += sys.argv[1:]\nclass Node(Node):{methods}\n{main}");
    desk.write("core.py", toy_in_one_file().replace(main, &changes));
    let scenario = format!(
        r#"{{ "about": "Appends arrive during syncs.", "version": 1, "voters": 3, "duration": "3s", "steps": [{steps}],
              "settings": {{ "sync": ["1ms", "20ms"] }}, "workload": [{{ "clients": 3, "kind": "append", "rate": "20/s" }}] }}"#
    );
    desk.write("busy.json", scenario);
    desk
}

pub fn run(desk: &Desk, arguments: &str) -> Answer {
    desk.call(&["run", "busy.json", "--core", format!("python3 core.py {arguments}").trim_end()])
}

#[track_caller]
pub fn passes(answer: Answer) {
    assert_eq!(answer.code, 0, "{}{}", answer.stdout, answer.stderr);
}

#[track_caller]
pub fn violates(property: &str, answer: Answer) {
    assert!(answer.stdout.starts_with(&format!("FAILED {property}: ")), "{}{}", answer.stdout, answer.stderr);
}

#[test]
fn a_background_sync_does_not_cover_later_appends() {
    let methods = "
    begun, done, held = 0, 0, ()
    def on_synced(self, message):
        self.done = self.begun if 'trusting' in sys.argv else message['id']
    def step(self, message):
        answer, outputs = super().step(message), []
        for output in answer['outputs']:
            if output['type'] == 'sync' and message['type'] != 'start':
                self.begun += 1
                outputs.append({**output, 'type': 'begin_sync', 'id': self.begun})
            elif output['type'] in ('label', 'send'):
                self.held += ((self.begun, output),)
            else:
                outputs.append(output)
        outputs += [output for sync, output in self.held if sync <= self.done]
        self.held = tuple(held for held in self.held if held[0] > self.done)
        return {**answer, 'outputs': outputs}";
    let desk = variant("syncs", methods, "");
    passes(run(&desk, "background_syncs"));
    violates("said_only_durable", run(&desk, "background_syncs trusting"));
    violates("core_keeps_rules", run(&desk, ""));
}

#[test]
fn a_task_stall_outlasts_a_restart_and_ends_with_the_faults() {
    let methods = "
    def on_stall_tasks(self, message):
        self.note(f\"notice: 1 in {message['one_in']} for {message['max_ms']} ms\")
    def on_resume_tasks(self, _):
        self.note('notice: over')";
    let steps = r#"{ "at": "1s", "do": { "task_stall": 0, "by": "70ms", "odds": "1/9" } },
                   { "at": "2s", "do": { "kill": 0, "lasting": "100ms" } }"#;
    let desk = variant("stalls", methods, steps);
    let told = desk.call(&["run", "busy.json", "--core", "python3 core.py task_stalls", "--trace"]).printed;
    let notices = Vec::from_iter(told.lines().filter_map(|line| Some(line.split_once("notice: ")?.1)));
    assert_eq!(notices, ["1 in 9 for 70 ms", "1 in 9 for 70 ms", "over"]);
    assert!(run(&desk, "").stderr.contains("the scenario stalls single tasks"));
}

#[test]
fn a_random_task_stall_shrinks_to_a_step() {
    let desk = variant("shrunk", "\n    def on_stall_tasks(self, _): raise ValueError('stalled')", "");
    let told =
        desk.call(&["shrink", "pauses", "--seed", "1", "--core", "python3 core.py task_stalls", "-o", "small.json"]);
    passes(told);
    let small = desk.read("small.json");
    assert!(small.contains("\"steps\"") && small.contains("\"task_stall\"") && !small.contains("\"pause\""), "{small}");
}

#[test]
fn an_initial_state_must_be_declared() {
    let methods = "
    def on_start(self, start):
        super().on_start(start)
        if not self.log:
            self.save(1, None, 0, [[1, None]])";
    let desk = variant("initial", methods, "");
    passes(run(&desk, "initial_state"));
    violates("recovery_keeps_durable", run(&desk, ""));
}

#[test]
fn a_vote_in_a_write_of_its_own_must_be_declared_and_counts_only_on_disk() {
    let methods = "
    def save(self, term, vote, at, entries):
        if term > self.term:
            super().save(term, None, at, entries)
            self.flush()
        super().save(term, None if vote == self.id and 'forgetful' in sys.argv else vote, at, entries)";
    // With two of three nodes, the winner needs its own vote.
    let desk = variant("votes", methods, r#"{ "at": "1ms", "do": { "isolate": 2 } }"#);
    passes(run(&desk, "separate_vote_writes"));
    violates("leaders_are_elected", run(&desk, "separate_vote_writes forgetful"));
    assert!(run(&desk, "").stdout.contains("\nWARNING candidate_voted_for_another, in 1 run: "));
    violates("roles_are_valid", run(&desk, "forgetful"));
}

#[test]
fn a_resumed_leadership_must_be_declared_or_waived() {
    let methods = "
    def on_start(self, start):
        super().on_start(start)
        if self.vote == self.id and self.up_to_date()[0] == self.term:
            self.role, self.leader, self.copied = 'leader', self.id, dict.fromkeys(self.others, 0)
            self.next = self.now + 1";
    let desk = variant("resumed", methods, r#"{ "at": "2800ms", "do": { "kill": "leader", "lasting": "10ms" } }"#);
    passes(run(&desk, "resumed_leadership"));
    violates("leaders_are_elected", run(&desk, ""));
    let waive = |property| desk.call(&["run", "busy.json", "--core", "python3 core.py", "--waive", property]);
    passes(waive("leaders_are_elected"));
    passes(waive("leads_again_after_restart"));
    violates("leaders_are_elected", waive("leads_without_majority"));
    assert!(waive("committed_stays").stdout.contains(" --waive committed_stays "), "the replay line has the flag");
    assert!(waive("leader_are_elected").stderr.contains("did you mean leaders_are_elected?"));
}

#[test]
fn a_misspelt_name_gets_a_warning_with_the_right_one() {
    let methods = "
    HELLO['promises'] = {'leader_step_down': [], 'of_a_later_version': []}
    def post(self, dest, data, label):
        kinds = {'append_response': 'AppendResponse', 'append_request': 'read_request'}
        super().post(dest, data, {**label, 'kind': kinds.get(label['kind'], label['kind'])})";
    let told = run(&variant("misspelt", methods, ""), "promises snapshot +entrys_max=5 +vote_once").stderr;
    let meant = Vec::from_iter(told.split("did you mean \"").skip(1).filter_map(|rest| rest.split('"').next()));
    assert_eq!(meant, ["+entries_max", "snapshots", "append_response", "leader_steps_down"], "{told}");
}

/// Node 0 comes first in every run, and the lost random number does not show in its answers.
#[test]
fn core_check_notices_a_node_that_differs_as_the_first_of_its_process() {
    let methods = "
    cache = []
    def on_start(self, start):
        if not self.cache:
            self.cache.append(self.id and self.random.random())
        super().on_start(start)";
    let told = variant("first", methods, "").call(&["core", "check", "python3 core.py"]);
    assert!(told.code == 1 && told.stdout.contains("BROKEN  rule 6, "), "{}", told.stdout);
}

#[test]
fn faults_and_limits_keep_pace_with_a_constant_timeout() {
    let methods = "
    def __init__(self, start):
        super().__init__(start)
        self.patience = 900_000
if 'declared' in sys.argv:
    HELLO['settings']['election_timeout_ms'] = [900_000, 900_000]";
    let desk = variant("constant timeout", methods, "");
    violates("leader_emerges", run(&desk, ""));
    passes(run(&desk, "declared"));
}
