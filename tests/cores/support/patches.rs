//! A contributor's change to Kafka: a folder of changed classes, or a checkout.
//!
//! The checkout is made of Maven's jars, in Gradle's layout. No test runs Gradle.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::ROOT;
use crate::support::program::call_line;

/// Fetches a class into the folder `my-patch`, and replaces a text in it.
pub fn patch(folder: &Path, class: &str, (from, to): (&str, &str)) {
    let _ = fs::remove_dir_all(folder.join("my-patch"));
    let (code, printed) = call_line(folder, &format!("core source kafka-server:4.3.1 {class} my-patch"));
    assert_eq!(code, 0, "{printed}");
    let file = fs::read_dir(folder.join("my-patch")).into_iter().flatten().flatten().next().expect("a file").path();
    let text = fs::read_to_string(&file).expect("the source");
    assert!(text.contains(from), "{class} lacks {from}");
    fs::write(file, text.replace(from, to)).expect("the source can be changed");
}

pub fn make_checkout(checkout: &Path, core: &str) {
    for jar in class_path(core, &checkout.with_file_name("jars.txt")).split(':').map(Path::new) {
        let name = jar.file_name().expect("a file").to_string_lossy();
        let place = match name.strip_suffix("-4.3.1.jar").filter(|_| name.starts_with("kafka")) {
            Some(module) => format!("{}/build/libs", module.strip_prefix("kafka-").unwrap_or("core")),
            None => "core/build/dependant-libs-2.13.18".to_owned(),
        };
        fs::create_dir_all(checkout.join(&place)).expect("a folder");
        std::os::unix::fs::symlink(jar, checkout.join(place).join(&*name)).expect("a link");
    }
}

/// The jars of Kafka that the adapter of this core needs. Maven writes their names to `list`.
pub fn class_path(core: &str, list: &Path) -> String {
    let (pom, mut maven) = (format!("{ROOT}/src/cores/{core}/pom.xml"), Command::new("mvn"));
    maven.args(["-q", "-f", &pom, "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath"]);
    assert!(maven.arg(format!("-Dmdep.outputFile={}", list.display())).status().expect("Maven starts").success());
    fs::read_to_string(list).expect("a class path")
}
