//! Asks Maven for jars. They stay in its local repository, and the cache keeps the list of their paths.
//!
//! A user can install other jars there under any version. So a list holds only while its jars are unchanged.
//!
//! Maven fetches ASM and SLF4J once, unless the build has `asm-9.x`, `asm-commons-9.x` and `slf4j-api-1.7.x`. Each
//! command asks Maven again for a `-SNAPSHOT` version.
#![expect(clippy::disallowed_methods, reason = "Maven is another program, and its settings are files")]

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, tool};
use crate::adapters::name::KafkaPart;
use crate::progress::Task;

/// One request to Maven.
pub(in crate::adapters) struct Request {
    /// The jars in words, for messages.
    pub what: String,
    pub pom: String,
    version: String,
    needs: &'static str,
}

impl Request {
    /// All that the adapter needs for this version of Kafka.
    pub fn kafka(part: KafkaPart, version: &str) -> Request {
        let pom = pom(part.name()).to_owned();
        Request { what: format!("Kafka {version}"), pom, version: version.to_owned(), needs: NEEDS }
    }

    /// The libraries that the POM in this folder of `src/kits` names.
    pub fn of_kit(folder: &str) -> Request {
        let (what, pom) = (format!("the libraries of the {folder} kit"), pom_of(dependencies_in(pom(folder))));
        Request { what, pom, version: String::new(), needs: NEEDS }
    }

    /// The compiler of this version of Scala.
    pub fn scalac(version: &str) -> Request {
        let jars = ["scala-compiler", "scala-reflect", "scala-library"];
        Request::single_jars(
            &format!("the compiler of Scala {version}"),
            &jars.map(|artifact| ["org.scala-lang", artifact, version, ""]),
        )
    }

    /// The adapter's own libraries, which a build of Kafka may lack.
    pub fn own_libraries() -> Request {
        let is_own = |dependency: &&str| dependency.contains("org.slf4j") || dependency.contains("org.ow2.asm");
        let all = dependencies_in(pom(KafkaPart::RaftClient.name()));
        Request {
            what: "ASM and SLF4J for the adapter".to_owned(),
            pom: pom_of(all.filter(is_own)),
            version: String::new(),
            needs: "Maven, or else the jars asm-9.x, asm-commons-9.x and slf4j-api-1.7.x beside Kafka's libraries",
        }
    }

    /// The jar with the sources of one of Kafka's modules, such as `kafka-raft`.
    pub fn sources(module: &str, version: &str) -> Request {
        let dependency = single_jar(["org.apache.kafka", module, version, "sources"]);
        let (what, pom) = (format!("the sources of {module} {version}"), pom_of([dependency.as_str()]));
        Request { what, pom, version: version.to_owned(), needs: NEEDS }
    }

    /// JaCoCo's runtime, and then its command line.
    pub fn jacoco() -> Request {
        let jars = [("org.jacoco.agent", "runtime"), ("org.jacoco.cli", "nodeps")];
        let jars = jars.map(|(artifact, classifier)| ["org.jacoco", artifact, JACOCO, classifier]);
        Request::single_jars(&format!("JaCoCo {JACOCO}"), &jars)
    }

    /// Jars without their dependencies, each by its group, artifact, version and classifier.
    pub fn single_jars(what: &str, jars: &[[&str; 4]]) -> Request {
        let jars = Vec::from_iter(jars.iter().copied().map(single_jar));
        Request {
            what: what.to_owned(),
            pom: pom_of(jars.iter().map(String::as_str)),
            version: String::new(),
            needs: NEEDS,
        }
    }

    /// The libraries of Kafka's tests, and these artifacts and classifiers of a release, which may lack some tests.
    pub fn kafka_tests(version: &str, jars: &[(&str, &str)]) -> Request {
        let jars =
            Vec::from_iter(jars.iter().map(|&(name, classifier)| jar(["org.apache.kafka", name, version, classifier])));
        let pom = pom_of(dependencies_in(pom("junit")).chain(jars.iter().map(String::as_str)));
        Request { what: "the jars for Kafka's tests".to_owned(), pom, version: version.to_owned(), needs: NEEDS }
    }

    /// The paths of the jars. `tell` is called before Maven is started.
    pub fn jars(&self, root: &Path, tell: &dyn Fn(&str)) -> Result<Vec<PathBuf>, String> {
        self.jars_from("Maven", |list| self.ask(list.parent().unwrap_or(root)), root, tell)
    }

    /// The same with a project's own tool of this name. `ask` writes the paths to the given file, with colons between them.
    pub fn jars_from(
        &self,
        name: &str,
        ask: impl Fn(&Path) -> Result<(), String>,
        root: &Path,
        tell: &dyn Fn(&str),
    ) -> Result<Vec<PathBuf>, String> {
        let recipe = self.recipe();
        let is_snapshot = self.version.ends_with("-SNAPSHOT");
        if !is_snapshot && let Some(jars) = cache::whole_folders(root, &recipe).find_map(|it| unchanged_jars(&it)) {
            return Ok(jars);
        }
        let when = if is_snapshot { "anew, because a snapshot can change" } else { "once" };
        let _task = Task::announced(&format!("fetching {} with {name}, {when}", self.what), tell);
        let fetch = |place: &Path| {
            ask(&place.join(LIST))?;
            tool::write(&place.join(STAMP), cache::stamp(&listed(place)?).map_err(tool::at(&place.join(LIST)))?)
        };
        listed(&cache::add(root, &recipe, fetch)?)
    }

    /// A hash of the request, and of the settings that tell Maven where jars come from.
    fn recipe(&self) -> String {
        let variable = |name| std::env::var_os(name).unwrap_or_default().into_encoded_bytes();
        let file = |path| std::fs::read(std::env::home_dir().unwrap_or_default().join(path)).unwrap_or_default();
        let settings = [["MAVEN_ARGS", "MAVEN_OPTS"].map(variable), [".m2/settings.xml", ".mavenrc"].map(file)];
        let request = [self.pom.as_bytes(), self.version.as_bytes()];
        format!("maven-{}", cache::hash(request.into_iter().chain(settings.iter().flatten().map(Vec::as_slice))))
    }

    fn ask(&self, place: &Path) -> Result<(), String> {
        tool::write(&place.join("pom.xml"), &self.pom)?;
        // Maven ends before the optimizing compiler or a parallel collector pays off.
        tool::write(&place.join(".mvn/jvm.config"), "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=1")?;
        let mut maven = Command::new("mvn");
        maven.current_dir(place).args(["--batch-mode", "--quiet", "--update-snapshots"]);
        maven.args([&format!("-Dkafka={}", self.version), &format!("-Dmdep.outputFile={LIST}"), GOAL]);
        let mut fetch = || tool::run(&mut maven, self.needs, || format!("Maven cannot fetch {}", self.what));
        if let Err(error) = fetch() {
            tool::write(&place.join("pom.xml"), without_absent_tests(&self.pom, &error).ok_or(error)?)?;
            fetch()?;
        }
        Ok(())
    }
}

/// The POM without the jars of tests that Maven has not found; `None` if its error names no such jar.
fn without_absent_tests(pom: &str, error: &str) -> Option<String> {
    let absent = |word: &str| match Vec::from_iter(word.split(':'))[..] {
        [group, artifact, "jar", classifier @ ("test" | "test-fixtures"), version, ..] => {
            Some(jar([group, artifact, version, classifier]))
        }
        [group, artifact @ "kafka-test-common-util", "jar", version, ..] => Some(jar([group, artifact, version, ""])),
        _ => None,
    };
    let absent = Vec::from_iter(error.split([' ', ',']).filter_map(absent));
    let present = dependencies_in(pom).filter(|it| !absent.iter().any(|absent| absent == it));
    (!absent.is_empty() && !error.contains("Could not transfer")).then(|| pom_of(present))
}

fn listed(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let list = folder.join(LIST);
    Ok(std::fs::read_to_string(&list).map_err(tool::at(&list))?.trim().split(':').map(PathBuf::from).collect())
}

fn unchanged_jars(folder: &Path) -> Option<Vec<PathBuf>> {
    let jars = listed(folder).ok()?;
    (cache::stamp(&jars).ok()? == std::fs::read_to_string(folder.join(STAMP)).ok()?).then_some(jars)
}

fn pom(folder: &str) -> &'static str {
    let found = sources(folder).into_iter().find(|(path, _)| *path == "pom.xml");
    found.expect("invariant: the adapter has a pom.xml").1
}

/// The XML inside each element `dependency`.
fn dependencies_in(pom: &str) -> impl Iterator<Item = &str> {
    let document = roxmltree::Document::parse(pom);
    let elements = document.iter().flat_map(|it| it.descendants()).filter(|node| node.has_tag_name("dependency"));
    let inside =
        |node: roxmltree::Node<'_, '_>| Some(node.first_child()?.range().start..node.last_child()?.range().end);
    Vec::from_iter(elements.filter_map(inside)).into_iter().map(|range| &pom[range])
}

fn pom_of<'a>(dependencies: impl IntoIterator<Item = &'a str>) -> String {
    let listed: String = dependencies.into_iter().map(|it| format!("<dependency>{it}</dependency>")).collect();
    format!(
        "<project><modelVersion>4.0.0</modelVersion><groupId>kraftbed</groupId><artifactId>jars</artifactId>\
         <version>1</version><dependencies>{listed}</dependencies></project>"
    )
}

/// A dependency without its own dependencies.
fn single_jar(coordinates: [&str; 4]) -> String {
    jar(coordinates) + "<exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>"
}

fn jar([group, artifact, version, classifier]: [&str; 4]) -> String {
    format!(
        "<groupId>{group}</groupId><artifactId>{artifact}</artifactId><version>{version}</version>\
         <classifier>{classifier}</classifier>"
    )
}

const JACOCO: &str = "0.8.14";

pub(in crate::adapters) const GOAL: &str = "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath";

const NEEDS: &str = "a JDK and Maven";

/// The file with the paths of the jars.
const LIST: &str = "jars.txt";

/// The file with their [`cache::stamp`].
const STAMP: &str = "stamp.txt";
