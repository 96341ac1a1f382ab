//! The options and the environment that a build gives to the JVM of its tests, as far as the simulated JVM can follow.
//!
//! The kit chooses the collector, the compiler and the heap, and JDK 25 refuses many options of older JDKs. So only
//! known options pass.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use regex_lite::Regex;

use crate::adapters::build::junit::description::TestTask;
use crate::adapters::build::junit::scripts;
use crate::text::plain;

/// The settings can hold secrets, so no command line of kraftbed and no message has them.
#[derive(Clone, Default)]
pub(super) struct JvmSettings {
    options: Vec<String>,
    /// `None` removes a variable.
    environment: BTreeMap<String, Option<String>>,
}

impl JvmSettings {
    /// For tests that work in `folder`, and see all files below `top`.
    pub fn in_folder(folder: &Path, top: PathBuf) -> JvmSettings {
        let folders = [("user.dir", folder), ("kraftbed.project", folder), ("kraftbed.project.root", &top)];
        let options = folders.map(|(name, folder)| format!("-D{name}={}", folder.display())).to_vec();
        JvmSettings { options, ..JvmSettings::default() }
    }

    /// Adds options for the JVM.
    pub fn with(mut self, options: impl IntoIterator<Item = String>) -> JvmSettings {
        self.options.extend(options);
        self
    }

    /// Also returns a sentence for each setting that is left out.
    pub fn of_task(task: &TestTask, top: PathBuf, cache: &Path) -> Result<(JvmSettings, Vec<String>), String> {
        let (mut options, mut unfollowed) = (Vec::new(), Vec::new());
        let [followed, refused, needless] = [FOLLOWED, REFUSED, NEEDLESS].map(|it| pattern(&format!("(?s)^({it})$")));
        let all = options_of(task);
        for option in all.iter().filter(|option| !needless.is_match(option)) {
            // The value may come from an environment variable.
            let name = option.split('=').next().unwrap_or_default();
            if let ["--add-opens" | "--add-exports", package, _] = Vec::from_iter(option.split('='))[..] {
                // All classes outside the JDK are in the unnamed module.
                let is_of_jdk = package.starts_with("java.") || package.starts_with("jdk.");
                options.extend(is_of_jdk.then(|| format!("{name}={package}=ALL-UNNAMED")));
            } else if followed.is_match(option) && !refused.is_match(name) || heap_mib(option) >= Some(HEAP_MIB) {
                options.push(option.clone());
            } else if let Some(("-javaagent" | "-agentpath" | "-agentlib", file)) = name.split_once(':') {
                let file = plain::line(file.rsplit('/').next().unwrap_or_default());
                unfollowed.push(format!("the tests run without the build's agent {file}"));
            } else {
                unfollowed.push(format!("the tests run without the build's JVM option {}", plain::line(name)));
            }
        }
        let access = all.iter().rev().find_map(|option| option.strip_prefix("--illegal-access="));
        if task.java_version <= 16 && access.map_or(task.java_version < 16, |it| it != "deny") {
            options.push(format!("@{}", scripts::open_packages(cache)?.display()));
        }
        options.extend(task.is_modular.then(|| "-Dkraftbed.modules=true".to_owned()));
        let mut environment = task.environment.clone();
        for name in OF_KIT.into_iter().filter(|name| environment.remove(*name).flatten().is_some()) {
            unfollowed.push(format!("the tests run without the build's value of the environment variable {name}"));
        }
        Ok((JvmSettings { environment, ..JvmSettings::in_folder(&task.working_folder, top).with(options) }, unfollowed))
    }

    /// A shell script that starts this core. The script's arguments are further options, which override the settings.
    pub fn script(&self, core: &Path) -> String {
        let removed = self.environment.iter().filter(|it| it.1.is_none()).map(|(name, _)| format!("-u{name}"));
        let set = self.environment.iter().filter_map(|(name, value)| Some(format!("{name}={}", value.as_ref()?)));
        // Other shells drop a variable with a name such as `app.mode`.
        let shell = if self.environment.keys().any(|name| name.contains(['.', '-'])) { "bash" } else { "sh" };
        let start = [shell.to_owned(), core.display().to_string(), "-ea".to_owned(), format!("-Xmx{HEAP_MIB}m")];
        let words = removed.chain(set).chain(start).chain(self.options.iter().cloned());
        format!("exec env{} \"$@\"\n", String::from_iter(words.map(|it| format!(" '{}'", it.replace('\'', r"'\''")))))
    }
}

/// With those from the environment and from `@FILE`. Each option is one word.
fn options_of(task: &TestTask) -> Vec<String> {
    let word = pattern(r#"#.*|("[^"]*"|'[^']*'|\S)+"#);
    let split = |text: &str| {
        let words = word.find_iter(text).map(|it| it.as_str()).filter(|it| !it.starts_with('#'));
        Vec::from_iter(words.map(|it| it.replace(['"', '\''], "")))
    };
    let variables = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"].map(|it| task.environment.get(it));
    let typed = variables.into_iter().flatten().flatten().flat_map(|it| split(it)).chain(task.jvm_options.clone());
    let file = |word: &str| std::fs::read_to_string(task.working_folder.join(word.strip_prefix('@')?)).ok();
    let mut options: Vec<String> = Vec::new();
    for word in typed.flat_map(|word| file(&word).map_or(vec![word], |text| split(&text))) {
        match options.last_mut().filter(|last| !last.contains('=') && !word.starts_with(['-', '@', '$'])) {
            Some(last) => *last = format!("{last}={word}"),
            None => options.push(word),
        }
    }
    options
}

fn heap_mib(option: &str) -> Option<u64> {
    let size = option.strip_prefix("-Xmx")?.to_ascii_lowercase();
    let mut units = [("g", 30), ("m", 20), ("k", 10), ("", 0)].into_iter();
    units.find_map(|(unit, bits)| Some(size.strip_suffix(unit)?.parse::<u64>().ok()? << bits >> 20))
}

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("invariant: the pattern is valid")
}

/// The least limit of the heap, which also holds the simulator.
const HEAP_MIB: u64 = 2048;

const FOLLOWED: &str = "-D.+|-(ea|da|esa|dsa|(en|dis)able(system)?assertions)(:.*)?|--enable-preview|-Xss[0-9]+[mM]\
    |--add-modules=jdk.incubator.vector|-XX:[+-](AllowRedefinitionToAddDeleteMethods|ShowCodeDetailsInExceptionMessages)";

/// System properties that would stop the JVM, or replace a part that the kit simulates.
const REFUSED: &str = "-D(user.dir|java.(home|class.path|security.manager|system.class.loader|nio.(file|channels).spi.*)\
    |java.net.preferIP.*|com.sun.management.*)";

/// Options that the simulated JVM has already, or that a test cannot notice. kraftbed adds Mockito's agent by itself.
const NEEDLESS: &str = "-javaagent:.*(mockito-core|byte-buddy-agent)[^/]*|-server|-noverify|-X(ms|share:|verify:).*\
    |-Djava.(net.preferIPv4Stack=true|security.egd=.*)\
    |--(illegal-access|add-reads|enable-native-access|sun-misc-unsafe-memory-access)=.*\
    |-XX:[+-]?(EnableDynamicAgentLoading|IgnoreUnrecognized|Unlock|HeapDump|OmitStackTrace|(Max)?PermSize|Tiered).*";

/// The start of the JVM depends on these variables.
const OF_KIT: [&str; 3] = ["LC_ALL", "PATH", "TMPDIR"];
