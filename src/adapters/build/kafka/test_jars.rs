//! The class path of Kafka's own tests: the test jars of a release, or the classes of a built checkout.

use std::path::{Path, PathBuf};

use crate::adapters::build::kafka::adapter::is_before;
use crate::adapters::build::kafka::layout::{self, artifact, file_name, paths_in};
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::name::{self, Origin};
use crate::sort::{Sort, map_of};
use crate::text::plain;

/// Kafka, its tests, and the libraries of both.
pub(in crate::adapters) fn find(origin: Origin<'_>, cache: &Path, tell: &dyn Fn(&str)) -> Result<Vec<PathBuf>, String> {
    match origin {
        Origin::Version(version) if is_before(version, OLDEST) => {
            Err(format!("found Kafka {version}; expected {OLDEST} or a later version"))
        }
        Origin::Version(version) => {
            let tests = MODULES.split(' ').flat_map(|name| [(name, "test"), (name, "test-fixtures")]);
            let jars = Vec::from_iter(PRODUCTS.split(' ').map(|name| (name, "")).chain(tests));
            Request::kafka_tests(version, &jars).jars(cache, tell)
        }
        Origin::Folder(typed) => Ok([of_checkout(typed)?, Request::kafka_tests("", &[]).jars(cache, tell)?].concat()),
    }
}

/// A sentence that names the modules whose tests these jars of a release lack.
pub(in crate::adapters) fn unpublished(origin: Origin<'_>, jars: &[PathBuf]) -> Option<String> {
    let Origin::Version(version) = origin else { return None };
    let is_missing = |name: &&str| !jars.iter().any(|jar| jar.ends_with(format!("{name}-{version}-test.jar")));
    let missing = Vec::from_iter(MODULES.split(' ').filter(is_missing)).join(", ");
    let advice = "for those tests, pass the folder of a built checkout to --kafka";
    (!missing.is_empty()).then(|| format!("Kafka {version} publishes no jar with the tests of {missing}; {advice}"))
}

fn of_checkout(typed: &str) -> Result<Vec<PathBuf>, String> {
    let name = plain::word(typed);
    let checkout =
        name::folder(typed).canonicalize().map_err(|_| format!("{name} is neither a version nor a folder"))?;
    let modules = paths_in(&checkout).into_iter().flat_map(|module| [vec![module.clone()], paths_in(&module)].concat());
    // These modules bring the jars of old releases.
    let modules = modules.filter(|module| !file_name(module).starts_with("upgrade-system-tests"));
    let builds = Vec::from_iter(modules.map(|module| module.join("build")).filter(|build| build.is_dir()));
    let outputs =
        builds.iter().flat_map(|build| ["classes/java", "classes/scala", "resources"].map(|it| build.join(it)));
    let tests = outputs.flat_map(|folder| ["test", "testFixtures"].map(|it| folder.join(it)));
    let tests = Vec::from_iter(tests.filter(|folder| folder.is_dir()));
    if tests.is_empty() {
        return Err(format!("{name} has no compiled tests; expected a checkout after `./gradlew jar testClasses`"));
    }
    let products = builds.iter().filter_map(|build| layout::of_module(build, "", None)).flat_map(|it| it.parts);
    let folders = builds.iter().flat_map(|build| paths_in(build)).filter(|it| file_name(it).starts_with("dependant-"));
    let mut others = Vec::from_iter(folders.flat_map(|folder| paths_in(&folder)).filter(|jar| !layout::is_kafkas(jar)));
    others.sort_stable_by_key(|jar| layout::modified(jar));
    let newest = map_of(others.iter().map(|jar| (artifact(file_name(jar)), jar.clone())));
    Ok(products.chain(tests).chain(newest.into_values()).collect())
}

const OLDEST: &str = "4.0.0";

const PRODUCTS: &str = "kafka_2.13 kafka-tools kafka-streams-test-utils kafka-test-common-runtime \
    kafka-test-common-internal-api kafka-test-common-util";

/// Each release publishes tests for some of these.
const MODULES: &str = "kafka_2.13 kafka-clients kafka-server kafka-server-common kafka-metadata kafka-raft \
    kafka-storage kafka-storage-api kafka-group-coordinator kafka-coordinator-common kafka-share-coordinator \
    kafka-transaction-coordinator kafka-tools kafka-streams kafka-clients-integration-tests \
    kafka-streams-integration-tests";
