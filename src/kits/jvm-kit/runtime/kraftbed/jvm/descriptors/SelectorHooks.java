package kraftbed.jvm.descriptors;

import java.io.FileDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Effort;
import kraftbed.jvm.threads.Fiber;
import kraftbed.jvm.threads.Sim;

/** The system calls of a selector: {@code epoll}, and the {@code eventfd} that wakes it. */
public final class SelectorHooks {
    private static final int DELETE = 2;
    private static final int ONE_SHOT = 1 << 30;
    /** The layout of a {@code struct epoll_event}, which only x86-64 packs. */
    private static final int NUMBER_AT = "amd64".equals(System.getProperty("os.arch")) ? 4 : 8;
    private static final int EVENT_BYTES = NUMBER_AT + 8;

    private record Interest(int number, Descriptor descriptor, int events) {
        int ready() {
            return descriptor.readiness() & (events | Descriptor.ERROR);
        }
    }

    private static final class Epoll extends Descriptor {
        private final List<Interest> interests = new ArrayList<>();

        @Override
        protected int readiness() {
            for (int i = 0; i < interests.size(); i++) {
                if (interests.get(i).ready() != 0) {
                    return IN;
                }
            }
            return 0;
        }

        @Override
        public List<Map<String, Object>> connections() {
            return interests.stream().flatMap(interest -> interest.descriptor.connections().stream()).toList();
        }
    }

    private static final class Event extends Descriptor {
        private boolean isSet;

        @Override
        protected int readiness() {
            return isSet ? IN : 0;
        }
    }

    private SelectorHooks() { }

    @Hook("sun/nio/ch/EPoll.create")
    public static int create() {
        return Descriptors.add(new Epoll());
    }

    @Hook("sun/nio/ch/EPoll.ctl")
    public static int control(int selector, int operation, int number, int events) {
        Epoll epoll = Descriptors.get(selector, Epoll.class);
        for (int i = 0; i < epoll.interests.size(); i++) {
            if (epoll.interests.get(i).number == number) {
                epoll.interests.remove(i).descriptor.selectors.remove(epoll);
            }
        }
        if (operation != DELETE) {
            Descriptor descriptor = Descriptors.get(number, Descriptor.class);
            epoll.interests.add(new Interest(number, descriptor, events));
            descriptor.selectors.add(epoll);
            if (epoll.interests.getLast().ready() != 0) {
                epoll.changed();
            }
        }
        return 0;
    }

    @Hook("sun/nio/ch/EPoll.wait")
    public static int select(int selector, long events, int countMax, int timeoutMs) {
        Epoll epoll = Descriptors.get(selector, Epoll.class);
        if (timeoutMs == 0 || epoll.readiness() != 0) {
            Sim.fiber().spend(epoll.readiness() == 0 ? Effort.IDLE_POLL : Effort.YIELD);
        } else {
            epoll.await(Descriptor.IN, timeoutMs < 0 ? Fiber.NEVER : Sim.process().scheduler().deadline(timeoutMs));
        }
        int count = 0;
        for (int i = 0; i < epoll.interests.size() && count < countMax; i++) {
            Interest interest = epoll.interests.get(i);
            if (interest.ready() != 0) {
                long event = events + (long) EVENT_BYTES * count++;
                Memory.UNSAFE.putInt(event, interest.ready());
                Memory.UNSAFE.putInt(event + NUMBER_AT, interest.number);
                if ((interest.events & ONE_SHOT) != 0) {
                    epoll.interests.remove(i--).descriptor.selectors.remove(epoll);
                }
            }
        }
        return count;
    }

    @Hook("sun/nio/ch/Poller.poll")
    public static void park(int number, int events, long nanos, BooleanSupplier isOpen) {
        if (isOpen.getAsBoolean()) {
            Descriptors.get(number, Descriptor.class).park(events, nanos);
        }
    }

    @Hook("sun/nio/ch/Poller.pollSelector")
    public static void parkInSelector(int selector, long nanos) {
        Descriptors.get(selector, Epoll.class).park(Descriptor.IN, nanos);
    }

    @Hook("sun/nio/ch/Poller.stopPoll")
    public static void unpark(int number) {
        Descriptors.get(number, Descriptor.class).changed();
    }

    @Hook("sun/nio/ch/Poller.stopPoll")
    public static void unpark(int number, int events) {
        unpark(number);
    }

    @Hook("sun/nio/ch/EventFD.eventfd0")
    public static int createEvent() {
        return Descriptors.add(new Event());
    }

    @Hook("sun/nio/ch/EventFD.set0")
    public static int setEvent(int number) {
        Event event = Descriptors.get(number, Event.class);
        event.isSet = true;
        event.changed();
        return Long.BYTES;
    }

    @Hook("sun/nio/ch/IOUtil.drain")
    public static boolean resetEvent(int number) {
        Descriptors.get(number, Event.class).isSet = false;
        return true;
    }

    @Hook("sun/nio/ch/IOUtil.configureBlocking")
    public static void configureBlocking(FileDescriptor descriptor, boolean isBlocking) {
        Descriptors.get(descriptor, Descriptor.class).isBlocking = isBlocking;
    }

    @Hook("sun/nio/ch/NativeThread.current0")
    public static long currentThread() {
        return Thread.currentThread().threadId();
    }

    /** The JDK signals a blocked thread only along with a close or a shutdown, which wake it here. */
    @Hook("sun/nio/ch/NativeThread.signal0")
    public static void signal(long thread) { }
}
