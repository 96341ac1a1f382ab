//! Builds a shipped adapter other than Kafka's: with the library that it pins, another version, or the sources in a folder.
#![expect(clippy::disallowed_methods, reason = "cores are built from files, by other programs")]

use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

use crate::adapters::build::source_files::BESIDE_KIT;
use crate::adapters::build::{cache, source_files, tool};
use crate::adapters::name::{self, CoreName, Origin};
use crate::adapters::shipped::{Adapter, Package, Shipped};
use crate::progress::Task;
use crate::sort::Sort;
use crate::text::plain;

/// A core in the cache.
pub(in crate::adapters) struct Built {
    /// For a shell.
    pub command: String,
    pub program: PathBuf,
    /// The folder whose manifest leads to the library's sources.
    pub project: PathBuf,
}

/// Whether a program counts which of the library's code it runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::adapters) enum Counters {
    With,
    Without,
}

/// An adapter, and the library that replaces the one it pins.
struct Build<'a> {
    adapter: Adapter,
    library: Option<(&'static Package, Source<'a>)>,
    /// The packages or crates that get counters.
    counted: &'static [&'static str],
}

enum Source<'a> {
    Version(&'a str),
    /// An absolute path, and a hash of the sources there.
    Folder(PathBuf, String),
}

/// Builds this core if necessary. `tell` is called before that.
pub(in crate::adapters) fn build(core: CoreName<'_>, counters: Counters, tell: &dyn Fn(&str)) -> Result<Built, String> {
    let Shipped { name, adapter, ref package, .. } = *core.shipped;
    let find = |(package, origin)| Source::find(adapter, package, origin).map(|source| (package, source));
    let counted = if counters == Counters::With { core.shipped.measured.code } else { &[] };
    let build = Build { adapter, counted, library: package.as_ref().zip(core.origin).map(find).transpose()? };
    let (root, files) = (cache::root(tell)?, source_files::files(name, adapter));
    let recipe = format!("{name}-{}", build.hash(&files));
    let sources = |place: &Path| adapter.kit().map_or(place.to_owned(), |_| place.join(BESIDE_KIT));
    let add = || {
        let with = if counters == Counters::With { " with counters" } else { "" };
        let what = format!("building {name}{with} in {}, once; this needs {}", root.display(), adapter.needs());
        let _task = (adapter != Adapter::Python).then(|| Task::announced(&what, tell));
        cache::add(&root, &recipe, |place| {
            files.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text))?;
            build.run(&sources(place))
        })
    };
    let folder = cache::whole_folders(&root, &recipe).next().map_or_else(add, Ok)?;
    let program = match adapter {
        Adapter::Python => &format!("python3 {name}.py"),
        Adapter::Go => "./core",
        Adapter::GoKit => "raft/core",
        Adapter::Rust => "bin/adapter",
        Adapter::TokioKit => "raft/bin/adapter",
        Adapter::Kafka(_) | Adapter::JvmKit => unreachable!("invariant: `kafka_build` builds Kafka"),
    };
    let project = match &build.library {
        Some((package, Source::Folder(checkout, _))) => checkout.join(package.part.unwrap_or_default()),
        _ => sources(&folder),
    };
    let command = format!("cd {} && exec {program}", plain::word(folder.as_os_str().as_bytes()));
    Ok(Built { command, program: folder.join(program), project })
}

impl<'a> Source<'a> {
    /// Reads a folder, so that a change of its sources gives another build.
    fn find(adapter: Adapter, package: &Package, origin: Origin<'a>) -> Result<Source<'a>, String> {
        let Package { name, repository, oldest, part } = package;
        let folder = match origin {
            // With a kit, an older version can compile and then not replay. Without one, the compiler decides.
            Origin::Version(version) if adapter.kit().is_some() && order(version) < order(oldest) => {
                return Err(format!("found version {version}; expected {oldest} or a later one"));
            }
            Origin::Version(version) => return Ok(Source::Version(version)),
            Origin::Folder(typed) => name::folder(typed),
        };
        let (manifest, line, kind) = match adapter {
            Adapter::Go | Adapter::GoKit => ("go.mod", format!("module {name}"), "module"),
            _ => ("Cargo.toml", format!("name = \"{name}\""), "crate"),
        };
        let has_it = |place: &PathBuf| {
            let text = fs::read_to_string(place.join(part.unwrap_or_default()).join(manifest)).unwrap_or_default();
            text.lines().any(|found| found.split_whitespace().eq(line.split(' ')))
        };
        let place = [folder.clone(), folder.join(name)].into_iter().find(has_it).ok_or_else(|| {
            let found = plain::line(folder.display());
            let manifest = part.map_or(manifest.to_owned(), |part| format!("{part}/{manifest}"));
            format!("{found} has no {manifest} of the {kind} {name}; expected a checkout of {repository}, or a version")
        })?;
        let place = fs::canonicalize(place).map_err(tool::at(&folder))?;
        Ok(Source::Folder(place, hash_of_sources(&folder).map_err(tool::at(&folder))?))
    }
}

impl Build<'_> {
    /// A hash of the adapter's files, of the library, and of the environment variables that change the build.
    fn hash(&self, files: &[(String, String)]) -> String {
        let variables = match self.adapter {
            Adapter::Go | Adapter::GoKit => &["GOFLAGS", "GOTOOLCHAIN"][..],
            Adapter::Rust => &["RUSTFLAGS"],
            _ => &[],
        };
        let values = Vec::from_iter(variables.iter().map(|name| env::var_os(name).unwrap_or_default()));
        let library = self.library.iter().map(|(_, source)| match source {
            Source::Version(version) => *version,
            Source::Folder(_, hash) => hash,
        });
        let texts = files.iter().flat_map(|(path, text)| [path.as_str(), text]).chain(library);
        let texts = texts.chain(self.counted.iter().copied());
        cache::hash(texts.map(str::as_bytes).chain(values.iter().map(|value| value.as_bytes())))
    }

    /// Builds the program in the folder that has the adapter's sources.
    fn run(&self, place: &Path) -> Result<(), String> {
        match self.adapter {
            Adapter::Go | Adapter::GoKit => self.run_go(place),
            Adapter::Rust | Adapter::TokioKit => self.run_cargo(place),
            Adapter::Python | Adapter::Kafka(_) | Adapter::JvmKit => Ok(()),
        }
    }

    fn run_go(&self, place: &Path) -> Result<(), String> {
        let go = |arguments: &[&str], failure: &str| {
            let mut go = Command::new("go");
            tool::output(go.args(arguments).env("GOWORK", "off").current_dir(place), "Go", || failure.to_owned())
        };
        let edit = |change: &str| go(&["mod", "edit", change], "`go mod edit` failed");
        let mut build = if self.adapter == Adapter::Go { vec!["build"] } else { vec!["run", "kraftbed/kit/build"] };
        let (link, mut variable) = (place.join("library"), String::from("-ldflags=-X main.folderHash="));
        if let Some((Package { name: module, part, .. }, source)) = &self.library {
            if part.is_some() {
                drop_requirements(&place.join("go.mod"))?;
                build.insert(1, "-mod=mod");
            } else if self.adapter == Adapter::GoKit {
                // hashicorp/raft 1.7 imports a package that the newest go-metrics lacks.
                edit("-droprequire=github.com/hashicorp/go-metrics")?;
                edit(&format!("-droprequire={module}"))?;
                build.insert(1, "-mod=mod");
            }
            match source {
                Source::Version(version) => {
                    go(&["get", &format!("{module}@v{version}")], &format!("Go cannot fetch {module} v{version}"))?
                }
                Source::Folder(folder, hash) => {
                    variable += hash;
                    // Go takes everything after an `@` for a version, and a link has none in its name.
                    std::os::unix::fs::symlink(folder, &link).map_err(tool::at(&link))?;
                    for sibling in part.map_or(Ok(Vec::new()), |part| siblings(&folder.join(part).join("go.mod")))? {
                        edit(&sibling)?;
                    }
                    edit(&format!("-replace={module}=./library/{}", part.unwrap_or_default()))?
                }
            };
            let packages = go(&["list", "-mod=mod", "-e", "-deps", module], "`go list` failed")?;
            build.extend(GO_TAGS.iter().find(|(package, _)| packages.contains(package)).map(|(_, tag)| *tag));
            build.extend(["-mod=mod", &variable]);
        }
        // A program writes its counters only if its main package has some.
        let cover = format!("-coverpkg=.,{}...", self.counted.join("...,"));
        build.extend((!self.counted.is_empty()).then_some(cover.as_str()));
        build.extend(["-trimpath", "-buildvcs=false", "-o", "core", "."]);
        go(&build, &self.failure("go build"))?;
        let _ = fs::remove_file(link);
        Ok(())
    }

    fn run_cargo(&self, place: &Path) -> Result<(), String> {
        let wrapper = (!self.counted.is_empty()).then(|| write_wrapper(place, self.counted)).transpose()?;
        let cargo = |arguments: &[&str]| {
            let mut cargo = Command::new("cargo");
            cargo.args(arguments).current_dir(place).env("CARGO_TARGET_DIR", place.join("target"));
            cargo.envs(wrapper.iter().map(|wrapper| ("RUSTC_WRAPPER", wrapper)));
            if self.adapter == Adapter::TokioKit {
                // The user's flags would replace those that the kit needs.
                cargo.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
            }
            if let Some((_, Source::Folder(_, hash))) = &self.library {
                cargo.env("KRAFTBED_LIBRARY_HASH", hash);
            }
            tool::run(&mut cargo, "cargo", || self.failure(&format!("cargo {}", arguments[0])))
        };
        if let Some((Package { name, .. }, source)) = &self.library {
            let source = match source {
                Source::Version(version) => format!("version = \"={version}\""),
                Source::Folder(folder, _) => format!("path = {}", serde_json::Value::from(folder.to_string_lossy())),
            };
            let manifest = place.join("Cargo.toml");
            let text = fs::read_to_string(&manifest).map_err(tool::at(&manifest))?;
            let pinned = text.split_once(&format!("{name} = {{ ")).and_then(|(_, rest)| rest.split(',').next());
            tool::write(&manifest, text.replacen(pinned.expect("invariant: the manifest pins it"), &source, 1))?;
            // The adapter reads its version from the lock file.
            cargo(&["update", "--workspace"])?;
            let lock = place.join("Cargo.lock");
            let lock = fs::read_to_string(&lock).map_err(tool::at(&lock))?;
            let entry = lock.split_once("name = \"openraft\"\nversion = \"");
            // An alpha of openraft accepts later versions of its runtime's crates, but does not compile with them.
            if let Some(alpha) = entry.and_then(|(_, rest)| rest.split('"').next()).filter(|it| it.contains('-')) {
                cargo(&["update", "openraft-rt-tokio", "--precise", alpha])?;
                cargo(&["update", "openraft-rt", "--precise", alpha])?;
            }
        }
        cargo(&["install", "--locked", "--no-track", "--path", ".", "--root", "."])?;
        // The cache keeps only the program.
        let _ = fs::remove_dir_all(place.join("target"));
        Ok(())
    }

    fn failure(&self, command: &str) -> String {
        match &self.library {
            Some((package, _)) => {
                format!("`{command}` failed; the adapter fits the versions from {} on", package.oldest)
            }
            None => format!("`{command}` failed"),
        }
    }
}

/// Writes a script around rustc that gives counters to these crates, and to the adapter, which compiles their generic code.
/// Each crate becomes one object file, because the linker would leave out those whose functions are never called.
fn write_wrapper(place: &Path, crates: &[&str]) -> Result<PathBuf, String> {
    let (file, crates) = (place.join("rustc-with-counters"), crates.join("|"));
    let with = r#"exec "$@" -Cinstrument-coverage -Ccodegen-units=1"#;
    tool::write(&file, format!("#!/bin/sh\ncase $CARGO_CRATE_NAME in adapter|{crates}) {with};; esac\nexec \"$@\"\n"))?;
    fs::set_permissions(&file, fs::Permissions::from_mode(0o700)).map_err(tool::at(&file))?;
    Ok(file)
}

/// Leaves it to the library to choose the versions of all modules. Go would keep the newer ones that the adapter pins.
fn drop_requirements(manifest: &Path) -> Result<(), String> {
    let text = fs::read_to_string(manifest).map_err(tool::at(manifest))?;
    let kept = text.split_inclusive('\n').filter(|line| !line.contains(" v") || line.contains("kraftbed/kit"));
    tool::write(manifest, String::from_iter(kept))
}

/// The flags of `go mod edit` for the modules that this one takes from its checkout. Go ignores a library's own `replace`.
fn siblings(manifest: &Path) -> Result<Vec<String>, String> {
    let text = fs::read_to_string(manifest).map_err(tool::at(manifest))?;
    let pairs = text.lines().filter_map(|line| line.trim_start_matches("replace").trim().split_once(" => ../"));
    Ok(pairs.map(|(module, folder)| format!("-replace={module}=./library/{folder}")).collect())
}

/// A key that sorts versions, with a pre-release such as `alpha.37` before its release.
pub(in crate::adapters) fn order(version: &str) -> impl Ord {
    let numbers = |text: &str| Vec::from_iter(text.split('.').filter_map(|part| part.parse::<u32>().ok()));
    let (release, pre) = version.split_once('-').unwrap_or((version, ""));
    (numbers(release), pre.is_empty(), pre.split('.').next(), numbers(pre))
}

fn hash_of_sources(folder: &Path) -> io::Result<String> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_stable_by_key(fs::DirEntry::file_name);
    let mut parts = Vec::new();
    for entry in entries {
        let name = entry.file_name().to_string_lossy().into_owned();
        if entry.file_type()?.is_dir() && !name.starts_with('.') && name != "target" {
            parts.push(hash_of_sources(&entry.path())?);
        } else if ["go.mod", ".go", "Cargo.toml", ".rs"].iter().any(|end| name.ends_with(end))
            && !name.ends_with("_test.go")
        {
            parts.push(cache::hash([name.into_bytes(), fs::read(entry.path())?]));
        }
    }
    Ok(cache::hash(parts))
}

/// Packages that only older libraries import, and the adapter's build tag for them. The first match counts.
const GO_TAGS: [(&str, &str); 2] =
    [("go.etcd.io/etcd/server/v3/wal", "-tags=etcd35"), ("github.com/gogo/protobuf", "-tags=gogo")];
