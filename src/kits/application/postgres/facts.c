/*
 * The part of the shim that tells what a backend really does: the rows that it writes, and the ends of its transactions.
 *
 * It uses the functions that PostgreSQL exports for extensions, and needs none of its headers. Each fact is a message of
 * the type '#' among the backend's responses. ServerFact.java reads it, and no client gets it.
 *
 * The numbers of rows are differences of the counters behind the view pg_stat_xact_user_tables. These also count writes
 * that were rolled back, and fall to 0 at some time between two transactions.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

typedef uint32_t oid;
typedef uintptr_t server_function(void *call);

/* PQcommMethods. Releases before 14 have two more functions at its end. */
struct output {
    void (*reset)(void);
    int (*flush)(void);
    void *unused[2];
    int (*put)(char type, const char *body, size_t bytes);
    void *further[3];
};

extern const struct output *PqCommMethods;
extern void (*object_access_hook)(int access, oid catalog, oid object, int column, void *details);
void RegisterXactCallback(void (*callback)(int event, void *unused), void *unused);
void RegisterSubXactCallback(void (*callback)(int event, uint32_t own, uint32_t parent, void *unused), void *unused);
bool IsTransactionState(void);
bool IsTransactionOrTransactionBlock(void);
uint32_t GetTopTransactionIdIfAny(void);
void *find_tabstat_entry(oid relation);
char get_rel_relkind(oid relation);
char *get_rel_name(oid relation);
uintptr_t DirectFunctionCall1Coll(server_function *function, oid collation, uintptr_t argument);
server_function pg_stat_get_xact_tuples_inserted;
server_function pg_stat_get_xact_tuples_updated;
server_function pg_stat_get_xact_tuples_deleted;

/* Values of XactEvent, SubXactEvent and ObjectAccessType, and the ids of two catalogs. */
enum { COMMITS = 0, ABORTS = 2, PREPARES = 4, WILL_COMMIT = 5, WILL_PREPARE = 7 };
enum { PART_BEGINS = 0, PART_COMMITS = 1, PART_ABORTS = 2 };
enum { CREATES = 0, PG_CLASS = 1259, PG_AUTHID = 1260 };
enum { FACT_BYTES_MAX = 160 };

enum telling { TELL, KEEP_SILENT };

struct relation {
    oid id;
    int64_t inserted;
    int64_t updated;
    int64_t deleted;
};

static const struct output *real_output;
static struct output own_output;
/* Whether the session has been ready for a query. */
static bool has_begun;
/* Whether the counters may have changed without a write of this backend. */
static bool are_counters_stale;
/* The relations that any session of this cluster has created, with this backend's last counts. */
static struct relation *relations;
static size_t relation_count;

static void tell(const char *fact) {
    real_output->put('#', fact, strlen(fact) + 1);
}

/* The list lies in the data folder, so that it outlives a crash. */
static int list_of_relations(void) {
    static int file = -1;
    file = file >= 0 ? file : open("kraftbed.relations", O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
    return file;
}

static void read_new_relations(void) {
    oid ids[256];
    ssize_t bytes;
    while ((bytes = pread(list_of_relations(), ids, sizeof ids, (off_t) (relation_count * sizeof *ids))) > 0) {
        size_t count = (size_t) bytes / sizeof *ids;
        relations = realloc(relations, (relation_count + count) * sizeof *relations);
        if (relations == NULL) {
            abort();
        }
        for (size_t i = 0; i < count; i++) {
            relations[relation_count++] = (struct relation){.id = ids[i]};
        }
    }
}

static int64_t growth(int64_t before, int64_t after) {
    return after > before ? after - before : 0;
}

static void count_rows(struct relation *relation, enum telling telling) {
    struct relation now = {.id = relation->id};
    if (find_tabstat_entry(now.id) != NULL) {
        now.inserted = (int64_t) DirectFunctionCall1Coll(pg_stat_get_xact_tuples_inserted, 0, now.id);
        now.updated = (int64_t) DirectFunctionCall1Coll(pg_stat_get_xact_tuples_updated, 0, now.id);
        now.deleted = (int64_t) DirectFunctionCall1Coll(pg_stat_get_xact_tuples_deleted, 0, now.id);
    }
    int64_t inserted = growth(relation->inserted, now.inserted);
    int64_t updated = growth(relation->updated, now.updated);
    int64_t deleted = growth(relation->deleted, now.deleted);
    *relation = now;
    /* The kind 'r' leaves out the tables in which PostgreSQL keeps long values. */
    if (telling == TELL && inserted + updated + deleted > 0 && get_rel_relkind(now.id) == 'r') {
        char fact[FACT_BYTES_MAX];
        const char *name = get_rel_name(now.id);
        snprintf(fact, sizeof fact, "writes %" PRId64 " %" PRId64 " %" PRId64 " %s", inserted, updated, deleted, name);
        tell(fact);
    }
}

static void count_all_rows(enum telling telling) {
    read_new_relations();
    for (size_t i = 0; i < relation_count; i++) {
        count_rows(&relations[i], telling);
    }
}

/* A transaction gets its id with its first write. */
static bool may_have_written(void) {
    return GetTopTransactionIdIfAny() != 0;
}

static void tell_writes(void) {
    if (IsTransactionState() && may_have_written()) {
        count_all_rows(TELL);
    }
}

static void follow_counters_between_transactions(void) {
    if (!has_begun || IsTransactionOrTransactionBlock()) {
        return;
    }
    if (are_counters_stale) {
        count_all_rows(KEEP_SILENT);
        are_counters_stale = false;
    }
    for (size_t i = 0; i < relation_count; i++) {
        if (relations[i].inserted + relations[i].updated + relations[i].deleted > 0) {
            count_rows(&relations[i], KEEP_SILENT);
        }
    }
}

static void on_transaction(int event, void *unused) {
    (void) unused;
    if (event == WILL_COMMIT || event == WILL_PREPARE) {
        tell_writes();
    } else if (event == COMMITS || event == ABORTS || event == PREPARES) {
        if (may_have_written()) {
            tell("has_id");
        }
        if (may_have_written() && event != COMMITS) {
            count_all_rows(KEEP_SILENT);
            are_counters_stale = true;
        }
        tell(event == COMMITS ? "commits" : event == ABORTS ? "aborts" : "prepares");
        real_output->flush();
    }
}

/* A part of a transaction begins at a savepoint, or at a block with an exception handler. */
static void on_part(int event, uint32_t own, uint32_t parent, void *unused) {
    (void) own;
    (void) parent;
    (void) unused;
    if (event == PART_BEGINS) {
        tell_writes();
        tell("begins_part");
    } else if (event == PART_COMMITS) {
        tell("keeps_part");
    } else if (event == PART_ABORTS) {
        if (may_have_written()) {
            count_all_rows(KEEP_SILENT);
        }
        tell("undoes_part");
    }
}

static void on_access(int access, oid catalog, oid object, int column, void *details) {
    (void) details;
    if (access == CREATES && catalog == PG_AUTHID && has_begun) {
        tell("creates_role");
    } else if (access == CREATES && catalog == PG_CLASS && column == 0
        && write(list_of_relations(), &object, sizeof object) != sizeof object) {
        abort();
    }
}

static bool ends_prepared_transaction(const char *tag) {
    return strstr(tag, " PREPARED") != NULL;
}

/* The end of each statement leaves at once, so that a story can name the statement that waits. */
static int put(char type, const char *body, size_t bytes) {
    bool ends_statement = has_begun && (type == 'C' || type == 's');
    if (ends_statement) {
        tell_writes();
        are_counters_stale |= type == 'C' && ends_prepared_transaction(body);
    } else if (type == 'Z' && !has_begun) {
        has_begun = true;
        RegisterXactCallback(on_transaction, NULL);
        RegisterSubXactCallback(on_part, NULL);
    } else if (type == 'Z') {
        follow_counters_between_transactions();
    }
    int result = real_output->put(type, body, bytes);
    return ends_statement && result == 0 ? real_output->flush() : result;
}

/* The counters may have fallen while the backend has waited for its client. */
ssize_t recv(int socket, void *buffer, size_t bytes, int flags) {
    ssize_t received = recvfrom(socket, buffer, bytes, flags, NULL, NULL);
    if (received > 0) {
        follow_counters_between_transactions();
    }
    return received;
}

__attribute__((constructor)) static void watch_backends(void) {
    real_output = PqCommMethods;
    own_output = *real_output;
    own_output.put = put;
    PqCommMethods = &own_output;
    object_access_hook = on_access;
}
