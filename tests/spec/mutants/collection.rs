//! Histories of files, bent: [`super`] does it to runs.
#![expect(clippy::disallowed_methods, reason = "histories are files")]

use std::fs;

use kraftbed::internal::history::{Action, Budget, Entry, Hints, OPEN, Part, Verdict, decide, import, parts, until};
use kraftbed::prng::Prng;

use crate::history::breadth;
use crate::known::{self, Known};

#[test]
fn bent_histories_of_files_are_caught_or_true() {
    let [caught, right] = judge_bent(&known::own(), 8 * ROUNDS);
    assert!(caught > 100 && right > 100, "{caught} caught, {right} true");
    let collection = known::collection();
    let [caught, right] = judge_bent(&collection, ROUNDS);
    // A collection that the user names may be small.
    assert!(collection.len() < 180 || caught > 200 && right > 400, "{caught} caught, {right} true");
}

/// Bends each object's history so many times, and compares two deciders. Counts the caught and the true ones.
fn judge_bent(histories: &[Known], rounds: u32) -> [u32; 2] {
    let (mut prng, mut count) = (Prng::new(18, 0), [0, 0]);
    for Known { path: file, .. } in histories {
        if fs::metadata(file).is_ok_and(|file| file.len() > FILE_BYTES_MAX) {
            continue;
        }
        let bytes = fs::read(file).expect("a file that can be read");
        let Some(history) = import(&bytes, &Hints::default()).ok().and_then(|imported| imported.subject.objects) else {
            continue;
        };
        for part in parts(&history).into_iter().take(3) {
            let begun = begun(&part.entries);
            for _ in 0..rounds {
                let Some(entries) = bend(&mut prng, &begun) else { continue };
                if entries.iter().filter(|entry| entry.ret == OPEN).count() > super::OPEN_MAX {
                    continue;
                }
                let expected = breadth::decide(&history, &entries).is_ok();
                let part = Part { key: part.key, entries };
                let found = match decide(&history, &part, &Budget::BOUNDLESS).verdict {
                    Verdict::Linearizable => true,
                    Verdict::NotLinearizable(_) => false,
                    Verdict::Undecided(why) => panic!("{why:?} without a bound"),
                };
                assert_eq!(found, expected, "{}: {:#?}", file.display(), part.entries);
                count[usize::from(found)] += 1;
            }
        }
    }
    count
}

/// A history of one object until so many of its operations have returned.
fn begun(entries: &[Entry]) -> Vec<Entry> {
    let mut returns: Vec<u32> = entries.iter().map(|entry| entry.ret).filter(|&ret| ret != OPEN).collect();
    returns.sort_unstable();
    returns.get(RETURNS).map_or_else(|| entries.to_vec(), |&end| until(entries, end))
}

/// The same with one change; `None` where that is none.
fn bend(prng: &mut Prng, entries: &[Entry]) -> Option<Vec<Entry>> {
    let at = |position: u32| if position == OPEN { OPEN } else { 4 * position + 4 };
    let mut bent: Vec<Entry> =
        entries.iter().map(|entry| Entry { call: at(entry.call), ret: at(entry.ret), ..*entry }).collect();
    let (index, other) = (prng.below(bent.len() as u64) as usize, prng.below(bent.len() as u64) as usize);
    let (mut entry, another) = (bent[index], bent[other]);
    let is_alike =
        matches!(entry.action, Action::Read | Action::Remove | Action::Refused) && another.action != Action::Elements;
    match prng.below(9) {
        0 | 1 | 7 | 8 if is_alike => entry.a = another.a,
        2 => (entry.ret, bent[other].ret) = (another.ret, entry.ret),
        3 => entry.ret = another.call - 1,
        4 if another.ret != OPEN => entry.call = another.ret + 1,
        5 => {
            bent.splice(index..=index, entry.relaxed());
            return Some(bent);
        }
        6 => {
            bent.remove(index);
            return Some(bent);
        }
        _ => return None,
    }
    bent[index] = entry;
    bent.sort_by_key(|entry| entry.call);
    bent.iter().all(|entry| entry.call < entry.ret).then_some(bent)
}

/// Returns of an object that are looked at.
const RETURNS: usize = 20;

/// Times that each object's history in the collection is bent.
const ROUNDS: u32 = 8;

/// Files beyond this are about speed.
const FILE_BYTES_MAX: u64 = 1 << 20;
