package kraftbed.kafka.causes;

import kraftbed.kit.Node;

/** How long before an incident's request or call a cause may have ended. */
enum Reach {
    /** The time in which servers without faults learn of a change. */
    BRIEF,
    /** The time in which sessions, transactions and sends expire, and clients refresh their metadata. */
    LONG,
    /** An idle client notices a change only at its next request, so a cause also allows one late series of errors. */
    UNTIL_NOTICED;

    long sinceMs(Incident incident) {
        return (this == UNTIL_NOTICED ? Math.min(incident.beganMs, incident.lastSeriesMs) : incident.beganMs) - ms();
    }

    long ms() {
        Node node = Node.current();
        long election = node.electionTimeout().toMillis();
        return this == BRIEF ? 2 * election : 4 * node.requestTimeout().toMillis() + 8 * election;
    }
}
