//! The reasons why a lock was acquired while it was held, or released while it was free.

use crate::history::explain::claim::Claim;
use crate::history::explain::explanation::Case;
use crate::history::explain::reason::{Anomaly, Reason};
use crate::history::objects::{Action, Entry, Failed};

pub(super) fn reason(case: &Case<'_>) -> Option<Reason> {
    let wrong = case.wrong;
    let (anomaly, opposite) = match wrong.action {
        Action::Acquire => (Anomaly::TwoHolders, Action::Release),
        _ => (Anomaly::NoHolder, Action::Acquire),
    };
    let reason = Reason::new(anomaly, [Claim::Returned(wrong)]);
    if wrong.action == Action::Release && case.of(opposite).all(|acquire| case.precedes(&wrong, acquire)) {
        return Some(reason.and([Claim::NeverAcquired { release: wrong }]).and(failed_since(case, opposite, None)));
    }
    let alike = Vec::from_iter(case.others.iter().filter(|other| other.action == wrong.action));
    let alternates =
        |pair: [&Entry; 2]| !case.precedes(pair[1], pair[0]) && case.between(pair).any(|it| it.action == opposite);
    if let Some(other) = alike.first().filter(|other| !alternates([other, &wrong]) && !alternates([&wrong, other])) {
        let claims = [Claim::Returned(**other), Claim::NotAlternating { pair: [**other, wrong] }];
        return Some(reason.and(claims).and(failed_since(case, opposite, Some(other))));
    }
    // Clients that wait for the lock overlap the operations before theirs. Only a count then shows that one is too many.
    let surplus = surplus(case, opposite, alike.iter().chain([&&wrong]).map(|entry| entry.call).min()?)?;
    let has_released = |acquire: &Entry| {
        let is_own = |release: &Entry| release.process == acquire.process && release.call > acquire.call;
        case.of(Action::Release).take_while(|release| release.call < wrong.ret).any(is_own)
    };
    let holder = alike.iter().take(HOLDERS_MAX).find(|it| it.action == Action::Acquire && !has_released(it));
    let other = holder.or(alike.first()).copied();
    let unreleased = holder.map(|acquire| Claim::NotReleased { acquire: **acquire, answer: wrong });
    let reason = reason.and(other.copied().map(Claim::Returned)).and(unreleased);
    Some(reason.and([surplus]).and(failed_since(case, opposite, other)))
}

/// Counts the operations from `first` on, or else from the beginning, where the lock is free.
fn surplus(case: &Case<'_>, opposite: Action, first: u32) -> Option<Claim> {
    let answer = case.wrong;
    let counted = |from: u32, spare: usize| {
        let count = case.of(answer.action).filter(|entry| entry.call >= from && entry.ret <= answer.ret).count();
        let opposite = case.of(opposite).filter(|entry| entry.ret > from && entry.call < answer.ret).count();
        (count > opposite + spare).then_some(Claim::Surplus { from, answer, count, opposite })
    };
    counted(first, 1).or_else(|| counted(case.all.first()?.call, usize::from(answer.action == Action::Acquire)))
}

/// The failed operation that would mend the lock after the `earlier` one. That client's own comes first, then the latest.
fn failed_since(case: &Case<'_>, action: Action, earlier: Option<&Entry>) -> Option<Claim> {
    let since = earlier.map_or(0, |earlier| case.history.stamp(earlier.call));
    let owner = if action == Action::Release { earlier } else { Some(&case.wrong) };
    let is_own = |failed: &Failed| owner.is_some_and(|owner| owner.process == failed.process);
    // An acquire fails whenever the lock is held, so only that of the releasing client is suspect.
    let is_suspect = |failed: &&Failed| failed.deed.0 == action && (action == Action::Release || is_own(failed));
    let suspects = case.failed().filter(is_suspect).filter(|failed| failed.invoked >= since);
    suspects.max_by_key(|failed| (is_own(failed), failed.invoked)).copied().map(Claim::Failed)
}

/// So many of the latest acquires are searched for one without a release.
const HOLDERS_MAX: usize = 1_000;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::explanation::tests::told;

    #[test]
    fn locks() {
        let lock = |lines: &str| told(Model::Lock, lines).0;
        let (acquire, release) = ("1 invoke acquire nil; 1 ok acquire nil", "2 invoke release nil; 2 ok release nil");
        assert_eq!(
            lock(release),
            "release of a free lock: at line 2, client 2 released the lock. No client had acquired it"
        );
        assert_eq!(
            lock(&format!("{acquire}; {acquire}")),
            "lock held twice: at line 2, client 1 acquired the lock. At line 4, client 1 acquired the lock. No \
             client released it in between"
        );
        assert_eq!(
            lock(&format!("{acquire}; {release}; {release}")),
            "release of a free lock: at line 4, client 2 released the lock. At line 6, client 2 released the lock. \
             No client acquired it in between"
        );
        assert_eq!(
            lock(&format!("3 invoke release nil; {acquire}; {acquire}; {acquire}")),
            "lock held twice: at line 5, client 1 acquired the lock. At line 7, client 1 acquired the lock. Client 1 \
             had not released it. Between line 2 and line 7, clients acquired the lock 3 times, and released it at \
             most once"
        );
    }
}
