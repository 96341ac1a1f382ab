package kraftbed.kafka.causes;

import java.util.List;
import java.util.function.Predicate;
import kraftbed.kafka.common.findings.Finding;
import kraftbed.kit.Subject;

/**
 * A row of {@link Allowances}: any one of the causes allows these errors at these places.
 *
 * @param finding the known defect that the row excuses while the defect's workaround is on, or null
 */
record Allowance(Predicate<Incident> isAbout, List<Cause> causes, Finding finding) {
    /** Stands for all places, or for all errors. */
    static final String ANY = ".*";

    /** A server answers these types of request with these errors, or logs the errors. */
    static Allowance server(String types, String errors, Cause... causes) {
        return of(errors, it -> it.site == Incident.Site.LOG
            || it.site == Incident.Site.RESPONSE && it.place.matches(types), causes);
    }

    static Allowance response(String types, String errors, Cause... causes) {
        return of(errors, it -> it.site == Incident.Site.RESPONSE && it.place.matches(types), causes);
    }

    /** A server logs these exceptions, which these methods have thrown. */
    static Allowance logged(String methods, String errors, Cause... causes) {
        return of(errors, it -> it.site == Incident.Site.LOG && it.place.matches(methods), causes);
    }

    /** These methods of a client end with these exceptions. */
    static Allowance client(String methods, String errors, Cause... causes) {
        return of(errors, it -> it.site == Incident.Site.CALL && it.place.matches(methods), causes);
    }

    /** These methods of Kafka throw these exceptions, wherever the exceptions end up. */
    static Allowance thrown(String methods, String errors, Cause... causes) {
        return of(errors, it -> !it.stack.isEmpty() && it.stack.get(0).matches(methods), causes);
    }

    static Allowance check(Exemption exemption, Cause... causes) {
        return of(exemption.name(), it -> it.site == Incident.Site.CHECK, causes);
    }

    /** The errors are names between bars, or {@link #ANY}. */
    static Allowance of(String errors, Predicate<Incident> isAtPlace, Cause... causes) {
        List<String> names = List.of(errors.split("\\|"));
        Predicate<Incident> hasError = it -> errors.equals(ANY) || names.contains(it.error);
        return new Allowance(hasError.and(isAtPlace), List.of(causes), null);
    }

    Allowance calledBy(String methods) {
        return new Allowance(isAbout.and(it -> it.stack.stream().anyMatch(frame -> frame.matches(methods))),
            causes, finding);
    }

    Allowance knownAs(Finding known) {
        return new Allowance(isAbout, causes, known);
    }

    boolean allows(Incident incident) {
        boolean isAllowed = causes.stream().anyMatch(it -> it.isPresent().test(incident))
            && (finding == null || finding.acts("fail the run with its " + incident.error + "Exception"));
        if (isAllowed && finding != null) {
            Timeline.note(Fact.KNOWN_EXCEPTION, Subject.instance(incident.node.id()));
        }
        return isAllowed;
    }
}
