/*
 * The library that an unchanged PostgreSQL preloads. Each process runs only during its turn, and ends that turn wherever
 * it would wait. Clocks, timers, signals, process ids and random bytes come from the controller, Cluster.java.
 *
 * A process sends a `struct report` to the controller, and waits for the `struct reply`. If the controller is gone, the
 * process exits.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <grp.h>
#include <semaphore.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define REAL(function) ((__typeof__(function) *) dlsym(RTLD_NEXT, #function))
#define NEVER INT64_MAX

enum {
    /* Above each real process id, so that no real process can be meant. */
    FIRST_PID = 5000000,
    NOBODY = 65534,
    CHILDREN_MAX = 1024,
    MICROS_PER_SECOND = 1000000,
    SIGNAL_BITS = 8,
};

/* The values of Cluster.Report. */
enum kind { WAITS, FORKS, SIGNALS, REAPS };

struct report {
    int64_t kind;
    int64_t value;
};

struct reply {
    int64_t now_micros;
    /* The signal n has the bit n - 1. */
    uint64_t signals;
    int64_t result;
};

static int control = -1;
/* The postmaster has the number 0. */
static int64_t own_number;
static int64_t now_micros;
static int64_t alarm_micros = NEVER;
static uint64_t seed;
static uint64_t draws;
static struct {
    int64_t number;
    pid_t real;
} children[CHILDREN_MAX];

/* The kernel sends SIGCHLD at any time, and its handler asks the controller, too. */
static struct reply ask(enum kind kind, int64_t value) {
    struct report report = {kind, value};
    struct reply reply;
    sigset_t all;
    sigset_t former;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, &former);
    if (send(control, &report, sizeof report, MSG_NOSIGNAL) != sizeof report
        || recvfrom(control, &reply, sizeof reply, MSG_WAITALL, NULL, NULL) != sizeof reply) {
        _exit(EXIT_FAILURE);
    }
    now_micros = reply.now_micros;
    sigprocmask(SIG_SETMASK, &former, NULL);
    return reply;
}

/* Returns at the next turn. Each signal is raised by its own receiver, and so arrives at a known moment. */
static void end_turn(int64_t deadline) {
    uint64_t signals = ask(WAITS, deadline < alarm_micros ? deadline : alarm_micros).signals;
    if (now_micros >= alarm_micros) {
        alarm_micros = NEVER;
        raise(SIGALRM);
    }
    for (int signal = 1; signals != 0; signal++, signals >>= 1) {
        if (signals & 1) {
            raise(signal);
        }
    }
}

/* The result of a call that has waited in vain. After EINTR, PostgreSQL repeats its wait. */
static int wait_for(int64_t micros) {
    int64_t deadline = micros < 0 ? NEVER : now_micros + micros;
    end_turn(deadline);
    if (now_micros >= deadline) {
        return 0;
    }
    errno = EINTR;
    return -1;
}

/* The socket lies in the data folder, which is the working folder of each process. */
static int connect_to_controller(void) {
    struct sockaddr_un address = {AF_UNIX, "control"};
    int connection = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (REAL(connect)(connection, (struct sockaddr *) &address, sizeof address) != 0) {
        perror("kraftbed's shim cannot reach its controller");
        _exit(EXIT_FAILURE);
    }
    return connection;
}

/* Another library's initializer may read the clock first, and then gets the time 0. */
__attribute__((constructor)) static void begin(void) {
    seed = strtoull(getenv("KRAFTBED_SHIM_SEED"), NULL, 16);
    unsetenv("LD_PRELOAD");
    control = connect_to_controller();
    /* PostgreSQL refuses to run as root. Another user could not have loaded this library from root's cache. */
    if (geteuid() == 0 && (setgroups(0, NULL) != 0 || setgid(NOBODY) != 0 || setuid(NOBODY) != 0)) {
        perror("kraftbed's shim cannot change from root to the user 65534");
        _exit(EXIT_FAILURE);
    }
    end_turn(NEVER);
}

/* Clocks and timers. */

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    (void) zone;
    *time = (struct timeval){now_micros / MICROS_PER_SECOND, now_micros % MICROS_PER_SECOND};
    return 0;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    (void) clock;
    *time = (struct timespec){now_micros / MICROS_PER_SECOND, now_micros % MICROS_PER_SECOND * 1000};
    return 0;
}

time_t time(time_t *copy) {
    time_t seconds = now_micros / MICROS_PER_SECOND;
    if (copy != NULL) {
        *copy = seconds;
    }
    return seconds;
}

static int64_t micros_of(const struct timeval *time) {
    return (int64_t) time->tv_sec * MICROS_PER_SECOND + time->tv_usec;
}

int setitimer(__itimer_which_t timer, const struct itimerval *restrict next, struct itimerval *restrict former) {
    (void) timer;
    (void) former;
    int64_t delay = micros_of(&next->it_value);
    alarm_micros = delay == 0 ? NEVER : now_micros + delay;
    return 0;
}

/* Waits. */

int epoll_wait(int set, struct epoll_event *events, int events_max, int millis) {
    static __typeof__(epoll_wait) *real;
    real = real == NULL ? REAL(epoll_wait) : real;
    int ready = real(set, events, events_max, 0);
    return ready != 0 || millis == 0 ? ready : wait_for((int64_t) millis * 1000);
}

int select(int count, fd_set *restrict reads, fd_set *restrict writes, fd_set *restrict errors,
    struct timeval *restrict timeout) {
    int ready = REAL(select)(count, reads, writes, errors, &(struct timeval){0, 0});
    return ready != 0 ? ready : wait_for(timeout == NULL ? -1 : micros_of(timeout));
}

int nanosleep(const struct timespec *time, struct timespec *left) {
    (void) left;
    return wait_for((int64_t) time->tv_sec * MICROS_PER_SECOND + time->tv_nsec / 1000);
}

/* The holder of a lightweight lock may have ended its turn. */
int sem_wait(sem_t *semaphore) {
    while (sem_trywait(semaphore) != 0) {
        wait_for(1000);
    }
    return 0;
}

/* Processes and signals. */

pid_t getpid(void) {
    return FIRST_PID + own_number;
}

pid_t fork(void) {
    int slot = 0;
    while (slot < CHILDREN_MAX && children[slot].real != 0) {
        slot++;
    }
    if (slot == CHILDREN_MAX) {
        errno = EAGAIN;
        return -1;
    }
    int of_child = connect_to_controller();
    int64_t number = ask(FORKS, 0).result;
    pid_t real = REAL(fork)();
    if (real < 0) {
        perror("PostgreSQL cannot start a process");
        _exit(EXIT_FAILURE);
    }
    if (real == 0) {
        close(control);
        control = of_child;
        own_number = number;
        alarm_micros = NEVER;
        end_turn(NEVER);
        return 0;
    }
    close(of_child);
    children[slot].number = number;
    children[slot].real = real;
    return FIRST_PID + number;
}

/* The controller names the children in the order of their ends. The kernel may not have finished with a child yet. */
pid_t waitpid(pid_t wanted, int *status, int options) {
    (void) wanted;
    (void) options;
    int64_t number = ask(REAPS, 0).result;
    for (int slot = 0; number != 0 && slot < CHILDREN_MAX; slot++) {
        if (children[slot].real != 0 && children[slot].number == number) {
            while (REAL(waitpid)(children[slot].real, status, 0) < 0 && errno == EINTR) {
                /* The kernel's own SIGCHLD has interrupted the call. */
            }
            children[slot].real = 0;
            return FIRST_PID + number;
        }
    }
    return 0;
}

/* A negative id names a process with its children, of which a backend has none. */
int kill(pid_t pid, int signal) {
    int64_t number = abs(pid) - FIRST_PID;
    if (number == own_number) {
        return pid < 0 ? 0 : raise(signal);
    }
    if (number < 0 || !ask(SIGNALS, number << SIGNAL_BITS | signal).result) {
        errno = ESRCH;
        return -1;
    }
    return 0;
}

/* Each process stays in the process group of the core, which kraftbed kills at its end. */
pid_t setsid(void) {
    return getpid();
}

/* The rest of the machine. */

/* Extensions such as dblink must reach no real server. */
int connect(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    (void) socket;
    (void) address;
    (void) length;
    errno = ENETUNREACH;
    return -1;
}

/* A segment of System V would outlive a kill, and its key could be that of another server. */
static size_t segment_bytes;

int shmget(key_t key, size_t bytes, int flags) {
    (void) key;
    if (!(flags & IPC_CREAT)) {
        errno = ENOENT;
        return -1;
    }
    segment_bytes = bytes;
    return 0;
}

void *shmat(int segment, const void *address, int flags) {
    (void) segment;
    (void) address;
    (void) flags;
    return mmap(NULL, segment_bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

int shmdt(const void *address) {
    return munmap((void *) address, segment_bytes);
}

int shmctl(int segment, int command, struct shmid_ds *status) {
    (void) segment;
    (void) status;
    errno = EINVAL;
    return command == IPC_RMID ? 0 : -1;
}

/* Random bytes, which PostgreSQL takes from OpenSSL. */

/* The finalizer of SplitMix64. */
static uint64_t mix(uint64_t bits) {
    bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
    return bits ^ bits >> 31;
}

int RAND_status(void) {
    return 1;
}

int RAND_poll(void) {
    return 1;
}

int RAND_bytes(unsigned char *bytes, int count) {
    uint64_t of_process = mix(mix(seed) + own_number);
    for (int i = 0; i < count; i++) {
        bytes[i] = mix(of_process + ++draws * 0x9e3779b97f4a7c15);
    }
    return 1;
}

/* The extension uuid-ossp asks libuuid for a UUID of version 4. */
void uuid_generate_random(unsigned char *uuid) {
    RAND_bytes(uuid, 16);
    uuid[6] = (uuid[6] & 0x0f) | 0x40;
    uuid[8] = (uuid[8] & 0x3f) | 0x80;
}
