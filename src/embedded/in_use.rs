//! The bundle that this process uses: a checkout's files, or else the embedded files.
#![expect(clippy::disallowed_methods, reason = "the environment names the checkout")]

use std::path::PathBuf;
use std::sync::LazyLock;

use crate::digest::Digest;
use crate::embedded::checkout;

/// Fails if the checkout cannot be read. The other functions then panic.
pub(crate) fn check() -> Result<(), &'static str> {
    OF_CHECKOUT.as_ref().map(drop).map_err(String::as_str)
}

/// Path and text of the files below a folder of the repository, sorted by path. The paths begin in that folder.
pub(crate) fn below(folder: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    files().filter_map(move |(path, text)| Some((path.strip_prefix(folder)?.strip_prefix('/')?, text)))
}

/// The text of the file with this path in the repository.
pub(crate) fn text(path: &str) -> Option<&'static str> {
    files().find(|(found, _)| *found == path).map(|(_, text)| text)
}

/// The text of the page with this path in [`TOPICS`](crate::embedded::TOPICS).
pub(crate) fn page(path: &str) -> Result<String, String> {
    let named = named_checkout().filter(|folder| !folder.as_os_str().is_empty());
    if let Some(root) = named.or_else(own_checkout) {
        return checkout::read(&root.join(path));
    }
    let (_, text) = EMBEDDED_PAGES.iter().find(|(found, _)| *found == path).expect("invariant: each topic is embedded");
    Ok((*text).to_owned())
}

/// Whether the files differ from the files that the program was built with.
pub fn is_edited() -> bool {
    of_checkout().is_some() && !files().eq(EMBEDDED.iter().copied())
}

/// The digest of all paths and texts.
pub(crate) fn digest() -> u64 {
    *DIGEST
}

fn compute_digest() -> u64 {
    let mut digest = Digest::new();
    files().flat_map(|(path, text)| [path, text]).for_each(|text| digest.bytes(text.as_bytes()));
    digest.value()
}

fn files() -> Box<dyn Iterator<Item = (&'static str, &'static str)>> {
    match of_checkout() {
        Some(files) => Box::new(files.iter().map(|(path, text)| (path.as_str(), text.as_str()))),
        None => Box::new(EMBEDDED.iter().copied()),
    }
}

fn of_checkout() -> Option<&'static Files> {
    OF_CHECKOUT.as_ref().unwrap_or_else(|why| panic!("{why}")).as_ref()
}

fn read_checkout() -> Result<Option<Files>, String> {
    match named_checkout() {
        Some(named) if named.as_os_str().is_empty() => Ok(None),
        Some(named) => {
            let expected = |why| format!("{why}; expected a checkout of kraftbed in {CHECKOUT}");
            checkout::bundle(&named).map(Some).map_err(expected)
        }
        None => own_checkout().map(|own| checkout::bundle(&own)).transpose(),
    }
}

fn named_checkout() -> Option<PathBuf> {
    std::env::var_os(CHECKOUT).map(PathBuf::from)
}

/// A development build can outlive its checkout, or be run by a user who cannot enter the checkout.
fn own_checkout() -> Option<PathBuf> {
    let own = PathBuf::from(env!("KRAFTBED_DEVELOPED_IN"));
    (own.is_absolute() && own.join("Cargo.toml").exists()).then_some(own)
}

type Files = Vec<(String, String)>;

/// The variable that names a checkout.
const CHECKOUT: &str = "KRAFTBED_CHECKOUT";

static OF_CHECKOUT: LazyLock<Result<Option<Files>, String>> = LazyLock::new(read_checkout);

static DIGEST: LazyLock<u64> = LazyLock::new(compute_digest);

static EMBEDDED: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/bundle.rs"));

static EMBEDDED_PAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/pages.rs"));
