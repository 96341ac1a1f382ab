//! The tools with what people have from Kafka: several directories, config providers, and addresses of either type.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpListener;
use std::path::PathBuf;

use crate::quorum::{Quorum, Start};
use crate::{client, folder, numbers, produce, read_all, tested, with_arguments};

/// The working directory of a test's commands.
struct Place(PathBuf);

/// The output and the exit code of a command.
#[derive(Debug)]
struct Ran {
    out: String,
    error: String,
    code: Option<i32>,
}

impl Place {
    fn new(name: &str) -> Place {
        let path = folder::of_this_run().join(name);
        let _ = fs::remove_dir_all(&path);
        fs::create_dir_all(&path).expect("a directory of this test");
        Place(path)
    }

    fn write(&self, name: &str, text: &str) {
        let file = self.0.join(name);
        fs::create_dir_all(file.parent().expect("it is in the place")).expect("a directory of this test");
        fs::write(file, text).expect("a file of this test");
    }

    fn has(&self, name: &str) -> bool {
        self.0.join(name).exists()
    }

    /// Runs the program with the words of `line`.
    fn run(&self, line: &str) -> Ran {
        let mut command = tested::command();
        command.args(line.split(' ')).current_dir(&self.0).envs(VARIABLES).env_remove("KB_UNSET");
        let output = command.output().expect("the binary can be run");
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("output is text");
        Ran { out: text(output.stdout), error: text(output.stderr), code: output.status.code() }
    }

    /// Runs an action of `storage` for a lone voter with these further properties.
    fn storage(&self, action: &str, properties: &str) -> Ran {
        let node = "node.id=4\nlisteners=PLAINTEXT://localhost:1\ncontroller.quorum.voters=4@localhost:1\n";
        self.write("node.properties", &format!("{node}{properties}\n"));
        self.run(&format!("storage {action} -c node.properties"))
    }
}

impl Ran {
    /// The directories that `storage format` has formatted, each with its kind.
    fn formatted(&self) -> Vec<&str> {
        assert_eq!(self.code, Some(0), "{self:?}");
        self.out.lines().filter_map(|line| line.strip_prefix("Formatting ")?.split(" with ").next()).collect()
    }

    fn assert_refused(&self, why: &str) {
        assert!(self.code == Some(1) && self.error.contains(why), "expected {why:?}, found {self:?}");
    }
}

#[test]
fn storage_covers_every_directory() {
    let place = Place::new("every-directory");
    let dirs = "log.dirs=b,a,./b\nmetadata.log.dir=m";
    let format = place.storage("format -t one", dirs);
    assert_eq!(format.formatted(), ["metadata directory m", "data directory ./b", "data directory a"]);
    assert!(place.has("m/__cluster_metadata-0") && !place.has("a/__cluster_metadata-0"));
    let [a, b] = ["a", "b"].map(|name| fs::read_to_string(place.0.join(name).join("meta.properties")).expect(name));
    assert!(a.contains("\nnode.id=4\n") && a.ends_with("\ncluster.id=one\n"), "{a}");
    assert_ne!(a, b, "each directory has its own id");

    let info = place.storage("info", "log.dirs=b,a\nmetadata.log.dir=m");
    assert!(info.out.starts_with("Found log directories:\n  a\n  b\n  m\n\nFound metadata: {cluster.id=one, "));
    assert_eq!(info.code, Some(0));
    place.write("empty/.keep", "");
    place.write("foreign/meta.properties", "version=1\nnode.id=4\ncluster.id=two\n");
    place.write("neighbour/meta.properties", "version=1\nnode.id=5\ncluster.id=one\n");
    let info = place.storage("info", "log.dirs=m,gone,empty,foreign,neighbour,a");
    let problems = "Found problems:\n  empty is not formatted.\n  Mismatched cluster IDs between storage directories.\n  \
                    gone does not exist\n  Mismatched node IDs between storage directories.\n\n";
    assert!(info.out.ends_with(problems) && info.code == Some(1), "{info:?}");
}

#[test]
fn storage_formats_the_rest_only_on_request() {
    let place = Place::new("partly-formatted");
    assert_eq!(
        place.storage("format -t one", "log.dirs=a,b").formatted(),
        ["metadata directory a", "data directory b"]
    );
    place.storage("format -t one", "log.dirs=a,b,c").assert_refused("Log directory a is already formatted.");
    place.storage("format -t one", "log.dirs=c,b").assert_refused("Log directory b is already formatted.");
    place.storage("format -g -t two", "log.dirs=c,b").assert_refused("Invalid cluster.id in: b/meta.properties.");
    assert!(!place.has("c"), "a refused command writes nothing");
    place.storage("format -g -t one", "log.dirs=d,a").assert_refused("there is a log in a, but");
    assert_eq!(place.storage("format -g -t one", "log.dirs=a,b,c").formatted(), ["data directory c"]);
    let again = place.storage("format -g -t one", "log.dirs=a,b,c");
    assert_eq!(again.out, "All of the log directories are already formatted.\n");
    fs::remove_dir_all(place.0.join("a")).expect("the data of this test");
    assert_eq!(place.storage("format -g -t one", "log.dirs=a,b,c").formatted(), ["metadata directory a"]);
}

#[test]
fn config_providers_replace_variables() {
    let place = Place::new("providers");
    place.write("values/all.properties", "dir=größe\n");
    place.write("values/name", "plain");
    let values = place.0.join("values").display().to_string();
    let limits = format!(
        "config.providers.e.param.allowlist.pattern=KB_(DIR|X)\nconfig.providers.f.param.allowed.paths={values}\n"
    );
    let dirs = format!("${{e:KB_DIR}}/log,${{f:{values}/all.properties:dir}},${{d:values:name}}-${{e:KB_DIR}}");
    // The key has no effect, so its provider is not needed.
    let unused = "ssl.key.password=${vault:kafka:key}";
    let format = place.storage("format -t one", &format!("{PROVIDERS}{limits}log.dirs={dirs}\n{unused}"));
    assert_eq!(
        format.formatted(),
        ["metadata directory disk/log", "data directory größe", "data directory plain-disk"]
    );
    assert!(format.error.contains("com.example.Vault is not supported"), "{format:?}");
    assert!(!format.error.contains("config.providers"), "{format:?}");
}

#[test]
fn a_variable_without_a_value_becomes_no_directory() {
    let place = Place::new("unresolved");
    place.write("values/all.properties", "dir=x\n");
    place.write("outside", "dir=x\n");
    let values = place.0.join("values").display().to_string();
    let only = |provider: &str| format!("config.providers.{provider}.param.allowed.paths={values}");
    for (variable, limit, why) in [
        ("${e:KB_UNSET}".to_owned(), String::new(), "the environment variable KB_UNSET is not set"),
        ("${e:KB_DIR:x}".into(), String::new(), "expected ${e:NAME}"),
        ("${e:KB_DIR}".into(), "config.providers.e.param.allowlist.pattern=KB_D|R".into(), "KB_DIR does not match"),
        ("${env:KB_DIR}".into(), String::new(), "config.providers does not list env"),
        ("${vault:a:b}".into(), String::new(), "the config provider com.example.Vault is not supported"),
        ("${f:values/all.properties:other}".into(), String::new(), "values/all.properties has no key other"),
        ("${f:nowhere:dir}".into(), String::new(), "nowhere: No such file"),
        (format!("${{f:{values}/../outside:dir}}"), only("f"), "is outside config.providers.f.param.allowed.paths"),
        (format!("${{d:{values}:../outside}}"), only("d"), "expected the name of a file"),
    ] {
        let format = place.storage("format -t one", &format!("log.dirs={variable}/log\n{PROVIDERS}{limit}"));
        format.assert_refused(&format!("node.properties: line 4: log.dirs: cannot replace {variable}: "));
        format.assert_refused(why);
        place.run("serve node.properties").assert_refused(why);
        assert_eq!(fs::read_dir(&place.0).expect("the place").count(), 3, "{variable} has made a directory");
    }
}

#[test]
fn a_log_in_a_directory_named_like_a_variable_stays_in_use() {
    let place = Place::new("literal-variable");
    place.write("${e:KB_DIR}/meta.properties", "version=1\nnode.id=4\ncluster.id=old\n");
    let info = place.storage("info", &format!("{PROVIDERS}log.dirs=${{e:KB_DIR}}"));
    assert!(info.out.contains("cluster.id=old") && info.error.contains("${e:KB_DIR} is not replaced"), "{info:?}");
}

#[test]
fn an_error_shows_the_variable_and_not_its_value() {
    let place = Place::new("secrets");
    let secret = |key: &str| format!("{PROVIDERS}log.dirs=a\n{key}=${{e:KB_SECRET}}");
    let mut errors = Vec::new();
    for key in ["node.id", "broker.id", "verbose", "listeners", "controller.quorum.voters"] {
        errors.push(place.storage("info", &secret(key)));
    }
    for key in ["security.protocol", "request.timeout.ms"] {
        place.write("client", &secret(key));
        errors.push(place.run("quorum --bootstrap-server localhost:1 --command-config client describe --status"));
        errors.push(place.run("verifiable-producer --topic t --bootstrap-server localhost:1 --command-config client"));
    }
    for ran in errors {
        ran.assert_refused("${e:KB_SECRET}");
        assert!(!ran.error.to_lowercase().contains("sesame"), "{ran:?}");
    }
}

#[test]
fn a_bootstrap_address_may_name_its_listener() {
    let (place, quorum) = (Place::new("schemes"), Quorum::start("scheme", 1));
    let at = format!("localhost:{}", quorum.port(1));
    for option in [format!("server PLAINTEXT://{at}"), format!("controller MY_LISTENER-1://{at},{at}")] {
        let ran = place.run(&format!("quorum --bootstrap-{option} describe --status"));
        assert!(ran.out.contains("LeaderId:               1\n"), "{ran:?}");
    }
    place.write("address", &format!("PLAINTEXT://{at}"));
    place.write("client", &format!("{PROVIDERS}bootstrap.servers=${{d:.:address}}"));
    let load = "producer-perf-test --topic __cluster_metadata --num-records 3 --record-size 1 --throughput -1";
    let ran = place.run(&format!("{load} --command-config client"));
    assert_eq!((ran.code, &*ran.error), (Some(0), ""));
    assert_eq!(read_all(&mut client(&quorum, 1)).len(), 3);
}

/// The port of a server that answers ApiVersions, and then DescribeCluster with this error.
fn refusing(error: i16) -> u16 {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let port = listener.local_addr().expect("it is bound").port();
    // No error, and two APIs: DescribeQuorum 0 to 2, and DescribeCluster 0 to 1.
    let versions = b"\0\0\0\0\0\x02\0\x37\0\0\0\x02\0\x3c\0\0\0\x01".to_vec();
    // No tags and no throttling; the error; no message, cluster id, controller or brokers.
    let cluster = [&[0; 5][..], &error.to_be_bytes(), b"\0\x01\x01\xff\xff\xff\xff\x01\x80\0\0\0\0"].concat();
    std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().expect("the tool connects");
        for body in [versions, cluster] {
            let mut length = [0; 4];
            stream.read_exact(&mut length).expect("a request");
            let mut request = vec![0; u32::from_be_bytes(length) as usize];
            stream.read_exact(&mut request).expect("a whole request");
            let frame = [&(body.len() as u32 + 4).to_be_bytes(), &request[4..8], &body[..]].concat();
            stream.write_all(&frame).expect("the tool waits");
        }
    });
    port
}

#[test]
fn describe_names_the_error_and_the_right_option() {
    let place = Place::new("endpoint-types");
    for (option, error, why) in [
        ("controller", 114, "this endpoint is of type broker, not controller: use --bootstrap-server for it"),
        ("server", 114, "this endpoint is of type controller, not broker: use --bootstrap-controller for it"),
        ("server", 31, "error 31, ClusterAuthorizationFailed"),
    ] {
        let at = format!("127.0.0.1:{}", refusing(error));
        place
            .run(&format!("quorum --bootstrap-{option} {at} describe --status"))
            .assert_refused(&format!("{at}: {why}"));
    }
}

#[test]
fn a_lone_voter_without_its_quorum_state_explains_its_epoch() {
    let mut quorum = Quorum::prepare("no-quorum-state", 1, Start::default());
    // A node needs no data directory, so it starts although this one does not exist.
    let dirs = format!("log.dirs={0},{0}-absent", quorum.log_directory(1).display());
    quorum.launch_as(1, &with_arguments(&["--override", &dirs]));
    produce(&mut client(&quorum, 1), &numbers(0..1));
    assert!(quorum.terminate(1).success());
    assert!(!quorum.said(1, "stderr").contains("quorum-state is missing"));
    fs::remove_file(quorum.log_directory(1).join("__cluster_metadata-0/quorum-state")).expect("the node wrote it");
    quorum.launch(1);
    let (_, epoch) = quorum.await_leader(1);
    let log = quorum.said(1, "stderr");
    let line = format!("quorum-state is missing, so this node goes on after epoch {}. ", epoch - 1);
    assert!(log.contains(&line) && log.contains("in units of ten seconds"), "{log}");
}

#[test]
fn dump_log_says_that_it_lacks_a_decoder() {
    let place = Place::new("decoders");
    place.write("00000000000000000000.log", "");
    let dump = |flag: &str| place.run(&format!("dump-log --files 00000000000000000000.log {flag}"));
    let (plain, decoded) = (dump("--print-data-log"), dump("--cluster-metadata-decoder"));
    assert_eq!((&*plain.error, &plain.out, decoded.code), ("", &decoded.out, Some(0)));
    assert!(decoded.error.starts_with("--cluster-metadata-decoder: this decoder is missing"), "{decoded:?}");
    let other = dump("--offsets-decoder");
    assert!(other.code != Some(0) && other.error.contains("--offsets-decoder"), "{other:?}");
}

/// The environment of every command.
const VARIABLES: [(&str, &str); 2] = [("KB_DIR", "disk"), ("KB_SECRET", "Open\"Sesame,2@SESAME")];

const PROVIDERS: &str = "config.providers=e,f,d,vault
config.providers.e.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
config.providers.f.class=org.apache.kafka.common.config.provider.FileConfigProvider
config.providers.d.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
config.providers.vault.class=com.example.Vault
";
