//! The build script: tells the adapter which openraft the lock file has. `cfg(alpha)` holds for the alphas of 0.10.0.

fn main() {
    let version = locked("version").expect("invariant: Cargo.lock lists openraft");
    println!("cargo::rustc-env=OPENRAFT_VERSION={version}");
    if let Some(checksum) = locked("checksum") {
        println!("cargo::rustc-env=OPENRAFT_CHECKSUM={checksum}");
    }
    println!("cargo::rustc-check-cfg=cfg(alpha)");
    if version.starts_with("0.10.0-alpha") {
        println!("cargo::rustc-cfg=alpha");
    }
}

/// A field of openraft's entry in the lock file of this build.
fn locked(field: &str) -> Option<&'static str> {
    let lines = include_str!("../Cargo.lock").lines().skip_while(|line| *line != r#"name = "openraft""#);
    lines.take_while(|line| !line.is_empty()).find_map(|line| line.strip_prefix(field)?.split('"').nth(1))
}
