//! Copies the source of a core below `target/tmp`, puts bugs into the copy, and builds it.

use std::cell::OnceCell;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use kraftbed::internal::text::word;
use serde_json::Value;

use super::{Bug, Edit, Language, List, ROOT, Source};

/// Makes the builds of one list. Only the build that it returned last may run, because all read one switch.
pub struct Injector<'a> {
    list: &'a List,
    pub folder: PathBuf,
    /// Has all bugs that are behind `$ON`.
    shared: OnceCell<Build>,
}

#[derive(Clone)]
pub enum Build {
    /// A value of `--core`.
    Core(String),
    /// Another program `kraftbed`.
    Node(PathBuf),
}

impl Injector<'_> {
    pub fn new(list: &List) -> Injector<'_> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(env!("CARGO_CRATE_NAME")).join(&list.name);
        fs::create_dir_all(&folder).expect("target/tmp can be written");
        Injector { list, folder, shared: OnceCell::new() }
    }

    pub fn with_bug(&self, name: &str) -> Build {
        match &self.list.bugs[name] {
            Bug { core: Some(released), edits, .. } if edits.is_empty() => Build::Core(released.clone()),
            Bug { core: Some(_), .. } => panic!("{}: {name} has `core` and `edits`; expected one", self.list.name),
            bug if is_switched(bug) => self.switch_to(name),
            _ => self.build(&self.edited(&name.replace(|it: char| !it.is_alphanumeric(), "_"), &[name])),
        }
    }

    pub fn without_bug(&self) -> Build {
        let shipped = self.list.core.clone().filter(|_| self.shared.get().is_none());
        shipped.map_or_else(|| self.switch_to(""), Build::Core)
    }

    fn switch_to(&self, name: &str) -> Build {
        write(&self.folder.join("switch"), name);
        let switched = self.list.bugs.iter().filter(|(_, bug)| is_switched(bug)).map(|(name, _)| name.as_str());
        self.shared.get_or_init(|| self.build(&self.edited("shared", &Vec::from_iter(switched)))).clone()
    }

    /// A new copy of the source with these bugs.
    pub fn edited(&self, folder: &str, names: &[&str]) -> PathBuf {
        let copy = self.folder.join(folder);
        let _ = fs::remove_dir_all(&copy);
        fs::create_dir_all(&copy).expect("target/tmp can be written");
        let root = self.fetch(&copy);
        let bugs = names.iter().flat_map(|&name| self.list.bugs[name].edits.iter().map(move |it| (name, it)));
        for (name, edit) in bugs {
            let file = root.join(&edit.file);
            let switch = match self.list.language() {
                Language::Go => {
                    self.add_go_switch(&file);
                    "isBugOn"
                }
                Language::Java => {
                    self.fetch_class(&root, &edit.file);
                    "bugs.Switch.isOn"
                }
                Language::Python | Language::Rust => "crate::is_on",
            };
            let changed = apply(edit, &read(&file), &format!("{switch}({name:?})"));
            write(&file, changed.unwrap_or_else(|why| panic!("{}: {name}: {} has {why}", self.list.name, edit.file)));
        }
        copy
    }

    /// Each edited package gets its own copy of the switch, so that no edit needs an import.
    fn add_go_switch(&self, edited: &Path) {
        let source = read(edited);
        let package = source.lines().find(|line| line.starts_with("package ")).expect("a Go file names its package");
        let switch = GO_SWITCH.replace("FILE", &format!("{:?}", self.folder.join("switch")));
        write(&edited.with_file_name("bug_switch.go"), format!("{package}\n{switch}"));
    }

    fn fetch_class(&self, root: &Path, file: &str) {
        if !root.join(file).exists() {
            let (class, folder) = (file.replace('/', "."), root.join(file).with_file_name("").display().to_string());
            call(root, &[env!("CARGO_BIN_EXE_kraftbed"), "core", "source", self.core(), &class, &folder]);
        }
    }

    /// Returns the folder in which the paths of the edits begin.
    fn fetch(&self, copy: &Path) -> PathBuf {
        let switch = format!("{:?}", self.folder.join("switch"));
        let json = |folder: &Path, words: &[&str]| serde_json::from_slice::<Value>(&call(folder, words)).expect("JSON");
        let copy_module = |module: &str, to: &Path| {
            let fetched = json(copy, &["go", "mod", "download", "-json", module]);
            copy_all(Path::new(fetched["Dir"].as_str().expect("a folder")), to);
        };
        match self.source() {
            Source::Node => {
                for part in ["src", "scenarios", "tests", "Cargo.toml", "Cargo.lock", "README.md"] {
                    copy_all(&Path::new(ROOT).join(part), &copy.join(part));
                }
                append(&copy.join("src/lib.rs"), &RUST_SWITCH.replace("FILE", &switch));
            }
            Source::Kafka => write(&copy.join("Switch.java"), JAVA_SWITCH.replace("FILE", &switch)),
            Source::Module(module) => copy_module(module, copy),
            Source::Modules(modules) => modules.iter().for_each(|(to, module)| copy_module(module, &copy.join(to))),
            Source::Folder(path) => return copy_adapter(path, copy),
            Source::Crate(name) => {
                let adapter = copy_adapter(&format!("cores/{}", self.core()), copy);
                let fetched = json(&adapter, &["cargo", "metadata", "--format-version=1"]);
                let package = fetched["packages"].as_array().into_iter().flatten().find(|it| it["name"] == **name);
                let manifest = package.and_then(|it| it["manifest_path"].as_str()).expect("the adapter uses the crate");
                copy_all(&Path::new(manifest).with_file_name(""), &copy.join(name));
                append(&adapter.join("Cargo.toml"), &format!("[patch.crates-io]\n{name}.path = '../../{name}'\n"));
                append(&copy.join(name).join("src/lib.rs"), &CRATE_SWITCH.replace("FILE", &switch));
                return copy.join(name);
            }
        }
        copy.to_owned()
    }

    fn build(&self, copy: &Path) -> Build {
        // The builds of a list share their libraries.
        let target = self.folder.join("target");
        let target_flag = format!("--target-dir={}", target.display());
        let adapter = match self.source() {
            Source::Node => {
                call(copy, &["cargo", "build", &target_flag]);
                fs::copy(target.join("debug/kraftbed"), copy.join("kraftbed")).expect("the program");
                return Build::Node(copy.join("kraftbed"));
            }
            Source::Kafka => return Build::Core(format!("{} patch:{}", self.core(), copy.display())),
            Source::Module(_) | Source::Modules(_) => {
                return Build::Core(format!("{}:{}", self.core().split(':').next().expect("a name"), copy.display()));
            }
            Source::Folder(path) => copy.join(path),
            Source::Crate(_) => copy.join("cores").join(self.core()),
        };
        let quoted = |file: &str| word(adapter.join(file).display().to_string());
        if adapter.join("Cargo.toml").exists() {
            let shared = format!("--config=build.build-dir={RUST_BUILDS:?}");
            call(&adapter, &["cargo", "build", "--release", &target_flag, &shared]);
            fs::copy(target.join("release/adapter"), adapter.join("core")).expect("the program");
        } else if adapter.join("go.mod").exists() {
            let imports = call(&adapter, &["go", "list", "-f", "{{range .Imports}}{{println .}}{{end}}"]);
            let has_kit = String::from_utf8_lossy(&imports).lines().any(|package| package == "kraftbed/kit");
            let builder =
                if has_kit { &["go", "run", "-trimpath", "kraftbed/kit/build"][..] } else { &["go", "build"] };
            call(&adapter, &[builder, &["-trimpath", "-buildvcs=false", "-o", "core", "."]].concat());
        } else {
            return Build::Core(format!("python3 {}", quoted(&format!("{}.py", self.core()))));
        }
        Build::Core(quoted("core"))
    }

    fn source(&self) -> &Source {
        self.list.source.as_ref().unwrap_or_else(|| panic!("{} lacks `source`, which edits need", self.list.name))
    }

    fn core(&self) -> &str {
        self.list.core.as_ref().unwrap_or_else(|| panic!("{} lacks `core`, which its source needs", self.list.name))
    }
}

fn is_switched(bug: &Bug) -> bool {
    bug.edits.iter().all(|edit| edit.new.contains("$ON"))
}

fn apply(Edit { after, old, new, .. }: &Edit, source: &str, switch: &str) -> Result<String, String> {
    let count = source.matches(old).count();
    if after.is_empty() && count != 1 {
        return Err(format!("`{old}` {count} times; expected once"));
    }
    let mut end = 0;
    for text in after.iter().chain([old]) {
        let missing = || format!("no `{text}` behind line {}", source[..end].lines().count());
        end += source[end..].find(text).ok_or_else(missing)? + text.len();
    }
    Ok([&source[..end - old.len()], &new.replace("$ON", switch).replace("$OLD", old), &source[end..]].concat())
}

/// Copies a folder of `src` and the kits, and gives cargo's files their usual names.
fn copy_adapter(path: &str, copy: &Path) -> PathBuf {
    for part in ["kits/go-kit", "kits/tokio-kit", path] {
        let (from, to) = (Path::new(ROOT).join("src").join(part), copy.join(part));
        copy_all(&from, &to);
        for (stored, usual) in CARGO_FILES.into_iter().filter(|(stored, _)| from.join(stored).exists()) {
            copy_all(&from.join(stored), &to.join(usual));
        }
    }
    copy.join(path)
}

/// The copies can be written, unlike Go's files.
fn copy_all(from: &Path, to: &Path) {
    match fs::read_dir(from) {
        Ok(entries) => entries.flatten().for_each(|entry| copy_all(&entry.path(), &to.join(entry.file_name()))),
        Err(_) => write(to, fs::read(from).unwrap_or_else(|why| panic!("{}: {why}", from.display()))),
    }
}

/// The output of a command, which must succeed.
fn call(folder: &Path, words: &[&str]) -> Vec<u8> {
    let output = Command::new(words[0]).args(&words[1..]).current_dir(folder).output().expect(words[0]);
    let [told, errors] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    assert!(output.status.success(), "`{}` failed in {}: {told}{errors}", words.join(" "), folder.display());
    output.stdout
}

pub(super) fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

fn write(file: &Path, content: impl AsRef<[u8]>) {
    fs::create_dir_all(file.with_file_name("")).and_then(|()| fs::write(file, content)).expect("a file in target/tmp");
}

fn append(file: &Path, text: &str) {
    write(file, read(file) + text);
}

/// The copies of adapters in Rust share their compiled libraries in this folder.
pub const RUST_BUILDS: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/rust-builds");

const CARGO_FILES: [(&str, &str); 3] =
    [("Cargo.toml.in", "Cargo.toml"), ("Cargo.lock.in", "Cargo.lock"), ("cargo-config.toml", ".cargo/config.toml")];

/// It reads the file at the start of the process, because the kit simulates the files of a node.
const GO_SWITCH: &str = r#"import "os"
var chosenBug, _ = os.ReadFile(FILE)
func isBugOn(name string) bool { return string(chosenBug) == name }
func pick[T any](isOn bool, on, off T) T { if isOn { return on }; return off }
"#;

const RUST_SWITCH: &str = "fn is_on(name: &str) -> bool {
    static CHOSEN: std::sync::OnceLock<String> = std::sync::OnceLock::new();
    CHOSEN.get_or_init(|| std::fs::read_to_string(FILE).unwrap()) == name
}";

/// It reads the file at each call, because one process serves the tests of several bugs.
const CRATE_SWITCH: &str = "#[allow(dead_code)]
fn is_on(name: &str) -> bool {
    std::fs::read_to_string(FILE).unwrap() == name
}";

/// It is not in a package of Kafka's, so it reads a file of the machine.
const JAVA_SWITCH: &str = "package bugs;
public final class Switch {
    public static boolean isOn(String name) {
        try {
            return java.nio.file.Files.readString(java.nio.file.Path.of(FILE)).equals(name);
        } catch (java.io.IOException error) {
            throw new java.io.UncheckedIOException(error);
        }
    }
}";
