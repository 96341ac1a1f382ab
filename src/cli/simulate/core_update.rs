//! `kraftbed core update FOLDER`: replaces the kit in a project of `core new` by that of this program.

use std::error::Error;
use std::fs;
use std::path::Path;

use crate::adapters::build::artifact;
use crate::adapters::build::artifact::Artifact;
use crate::adapters::build::kit_copy::{KitCopy, Step};
use crate::campaign::store::files;
use crate::cli::shared::stdout::{remark, say};
use crate::outcome::Exit;
use crate::text::plain::{self, counted};

/// Runs it.
pub(super) fn run(project: &Path) -> Result<Exit, Box<dyn Error>> {
    let kits = KitCopy::all_in(project);
    let mut artifacts = vec![Artifact::Server, Artifact::Application];
    artifacts.retain(|artifact| !artifact.versions_in(&project.join(artifact::REPOSITORY)).is_empty());
    if kits.is_empty() && artifacts.is_empty() {
        let expected = "a folder of `core new` with go-kit, kit-repository, jvm-kit, tokio-kit or conversation.py";
        return Err(format!("found no kit in {}; expected {expected}", project.display()).into());
    }
    let steps = kits.iter().map(|kit| kit.steps(project)).collect::<Result<Vec<_>, _>>()?;
    let conflicts = steps.iter().flatten().filter(|(_, step)| *step == Step::Conflict);
    let conflicts = Vec::from_iter(conflicts.map(|(path, _)| project.join(path).display().to_string()));
    // A kit with files of two versions may not compile.
    if !conflicts.is_empty() {
        let (files, remedy) =
            (conflicts.join(", "), "move your version away, update again, and then redo your changes");
        return Err(format!("nothing was updated, because both you and the new kit change {files}; {remedy}").into());
    }
    for (kit, steps) in kits.iter().zip(steps) {
        update(project, kit, &steps)?.into_iter().try_for_each(say)?;
    }
    artifacts.into_iter().try_for_each(|artifact| update_artifact(project, artifact))?;
    Ok(Exit::Passed)
}

/// Adds this program's version of the artifact, and names it in the build files in place of the former versions.
fn update_artifact(project: &Path, artifact: Artifact) -> Result<(), Box<dyn Error>> {
    let repository = project.join(artifact::REPOSITORY);
    let (former, version) = (artifact.versions_in(&repository), artifact.publish(&repository, &|line| remark(line))?);
    say(format_args!("{} has kraftbed:{}:{version}", plain::line(repository.display()), artifact.name()))?;
    let names = ["pom.xml", "build.gradle", "build.gradle.kts"].into_iter();
    for file in names.flat_map(|name| [project.join(name), project.join("server").join(name)]) {
        let Ok(before) = fs::read_to_string(&file) else { continue };
        let after = former.iter().fold(before.clone(), |text, former| text.replace(former, &version));
        if after != before {
            files::put_at_once(&file, after.as_bytes())?;
            say(format_args!("updated the kit's version in {}", plain::line(file.display())))?;
        }
    }
    Ok(())
}

/// Returns the lines to print.
fn update(project: &Path, kit: &KitCopy, steps: &[(String, Step<'_>)]) -> Result<Vec<String>, Box<dyn Error>> {
    let (mut written, mut removed, mut lines) = (0_usize, 0_usize, Vec::new());
    for (path, step) in steps {
        let file = project.join(path);
        match step {
            Step::Write(text) => {
                files::put_at_once(&file, text.as_bytes())?;
                written += 1;
                let advice =
                    "the kit may need other libraries: build once without --locked, and commit your Cargo.lock";
                lines.extend(file.ends_with("Cargo.toml").then(|| advice.to_owned()));
            }
            Step::Remove => {
                fs::remove_file(&file).map_err(|error| format!("{}: {error}", file.display()))?;
                removed += 1;
            }
            Step::Leave => lines.push(format!("{} keeps your changes", plain::line(file.display()))),
            Step::Conflict => unreachable!("an update with a conflict does not begin"),
        }
    }
    let (list, checksums) = kit.list();
    files::put_at_once(&project.join(list), checksums.as_bytes())?;
    let name = plain::line(project.join(kit.path).display());
    lines.push(match written + removed {
        0 => format!("{name} is up to date"),
        _ => format!("updated {name}: wrote {}, and removed {removed}", counted(written, "file")),
    });
    Ok(lines)
}
