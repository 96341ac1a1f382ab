package kraftbed.jvm.files;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftbed.jvm.descriptors.Descriptors;
import kraftbed.jvm.jdk.Hook;
import kraftbed.jvm.jdk.Memory;
import kraftbed.jvm.threads.Sim;
import sun.nio.fs.Errno;

/**
 * The mapped files of one process. Each mapping is native memory with a copy of the file's bytes.
 *
 * <p>A {@code put} of a buffer marks its mapping. Before the next call that could notice, and at the end of the step,
 * the changed bytes become ordinary writes. So a kill keeps them, and a power loss may take them. A change through a
 * view such as a LongBuffer reaches another mapping of the same file only then.
 */
public final class Mappings {
    private static final long ADDRESS = Memory.field(Buffer.class, "address");
    private static final String HANDLE = "java/lang/invoke/VarHandleByteArrayAs";
    private static final String WRITE = "$ByteBufferHandle.indexRO";
    /** The JDK's number for {@code MapMode.READ_WRITE}. */
    private static final int SHARED_WRITES = 1;

    private final Disk disk;
    private final TreeMap<Long, Mapping> byAddress = new TreeMap<>();
    private final List<Mapping> changed = new ArrayList<>();
    /** Freed with the process, so that a use after an unmap cannot harm the JVM. */
    private final List<Mapping> made = new ArrayList<>();
    /** Whether another mapping could read a change that has not been reported. */
    private boolean isChangeUrgent;

    private static final class Mapping {
        private Inode file;
        private long position;
        private long length;
        private long address;
        private boolean isShared;
        /** Whether the file has had another mapping at the same time. */
        private boolean hasTwin;
        /** Whether a view such as a LongBuffer can change it unnoticed. */
        private boolean hasView;
        /** The bytes that may differ from the file. */
        private long changedFrom;
        private long changedTo;
        /** Only zeros follow. */
        private long usedTo;
    }

    Mappings(Disk disk) {
        this.disk = disk;
    }

    public static boolean isSimulated(Object descriptor) {
        return ChannelHooks.isSimulated(descriptor);
    }

    @Hook(value = "sun/nio/ch/UnixFileDispatcherImpl.map0", when = "isSimulated")
    public static long map(FileDescriptor descriptor, int mode, long position, long length, boolean isSync) {
        Mappings all = Disk.current().mappings;
        all.reportChanges();
        Mapping mapping = new Mapping();
        mapping.file = Descriptors.get(descriptor, OpenFile.class).inode;
        mapping.file.wasMapped = true;
        mapping.position = position;
        mapping.length = length;
        mapping.isShared = mode == SHARED_WRITES;
        mapping.address = Pages.take(length);
        byte[] bytes = mapping.file.read(position, Math.min(length, mapping.file.zerosFrom() - position));
        Memory.write(mapping.address, bytes, 0, bytes.length);
        mapping.usedTo = bytes.length;
        for (Mapping other : all.byAddress.values()) {
            if (other.file == mapping.file) {
                other.hasTwin = true;
                mapping.hasTwin = true;
            }
        }
        all.made.add(mapping);
        all.byAddress.put(mapping.address, mapping);
        return mapping.address;
    }

    /** The garbage collector unmaps at any time, in a real thread. That must have no effect. */
    @Hook(value = "sun/nio/ch/UnixFileDispatcherImpl.unmap0", always = true)
    public static int unmap(long address, long length) {
        if (Sim.isOn()) {
            Mappings all = Disk.current().mappings;
            all.reportChanges();
            all.changed.remove(all.byAddress.remove(address));
        }
        return 0;
    }

    @Hook("java/nio/MappedMemoryUtils.force0")
    public static void force(FileDescriptor descriptor, long address, long length) throws IOException {
        Mappings all = Disk.current().mappings;
        if (all.at(address) instanceof Mapping mapping) {
            try {
                all.disk.sync(mapping.file, false);
            } catch (Errno e) {
                throw new IOException(e.getMessage());
            }
        }
    }

    @Hook("java/nio/MappedMemoryUtils.load0")
    public static void load(long address, long length) { }

    /** The build puts this call before each change of a buffer that may be direct. */
    public static void beforeChange(Buffer buffer, int index, int length) {
        if (Sim.isOn() && buffer.isDirect()) {
            Disk.current().mappings.beforeChange(Memory.UNSAFE.getLong(buffer, ADDRESS) + index, length);
        }
    }

    /** The build puts this call after each such change. */
    public static void afterChange() {
        if (Sim.isOn() && Disk.current().mappings.isChangeUrgent) {
            Disk.current().mappings.reportChanges();
        }
    }

    /** The build also puts this call before a direct buffer makes a view of another type. */
    @Hook(value = "jdk/internal/foreign/AbstractMemorySegmentImpl.ofBuffer", runs = Hook.Runs.BEFORE)
    public static void beforeView(Buffer buffer) {
        if (Sim.isOn() && buffer != null) {
            Disk.current().mappings.expose(Memory.UNSAFE.getLong(buffer, ADDRESS));
        }
    }

    @Hook(value = "jdk/internal/foreign/SegmentFactories.mapSegment", runs = Hook.Runs.AFTER)
    public static MemorySegment onSegment(MemorySegment segment) {
        Disk.current().mappings.expose(segment.address());
        return segment;
    }

    /** A library reads the address of a buffer this way, before it writes by {@code Unsafe}. */
    @Hook(value = "sun/misc/Unsafe.getLong", runs = Hook.Runs.BEFORE)
    public static void beforeAddress(Object unsafe, Object object, long offset) {
        if (offset == ADDRESS && object instanceof Buffer buffer) {
            beforeView(buffer);
        }
    }

    @Hook(value = {HANDLE + "Shorts" + WRITE, HANDLE + "Chars" + WRITE, HANDLE + "Ints" + WRITE,
        HANDLE + "Longs" + WRITE, HANDLE + "Floats" + WRITE, HANDLE + "Doubles" + WRITE}, runs = Hook.Runs.BEFORE)
    public static void beforeHandle(ByteBuffer buffer, int index) {
        beforeChange(buffer, index, Long.BYTES);
    }

    /** From now on, the mapping at this address can change unnoticed. */
    private void expose(long address) {
        if (at(address) instanceof Mapping mapping) {
            beforeChange(mapping.address, mapping.length);
            mapping.hasView = true;
        }
    }

    void beforeChange(long address, long length) {
        if (!(at(address) instanceof Mapping mapping) || !mapping.isShared) {
            return;
        }
        long from = address - mapping.address;
        long to = Math.min(from + length, mapping.length);
        boolean isNew = !changed.contains(mapping);
        mapping.changedFrom = isNew ? from : Math.min(from, mapping.changedFrom);
        mapping.changedTo = isNew ? to : Math.max(to, mapping.changedTo);
        mapping.usedTo = Math.max(mapping.usedTo, to);
        isChangeUrgent |= mapping.hasTwin;
        if (isNew) {
            changed.add(mapping);
        }
    }

    void reportChanges() {
        isChangeUrgent = false;
        if (changed.isEmpty()) {
            return;
        }
        for (Mapping mapping : changed) {
            for (long at = mapping.changedFrom; at < mapping.changedTo; at += Inode.BLOCK_BYTES) {
                long position = mapping.position + at;
                byte[] before = mapping.file.read(position, Math.min(Inode.BLOCK_BYTES, mapping.changedTo - at));
                byte[] after = Memory.read(mapping.address + at, before.length);
                int from = Arrays.mismatch(before, after);
                if (from >= 0) {
                    disk.store(mapping.file, position + from, Arrays.copyOfRange(after, from, after.length));
                }
            }
        }
        changed.removeIf(mapping -> !mapping.hasView);
    }

    /** Lets the mappings of a file see a write. */
    void show(Inode file, long at, byte[] bytes) {
        for (Mapping mapping : file.wasMapped ? byAddress.values() : List.<Mapping>of()) {
            long from = Math.max(at, mapping.position);
            long to = Math.min(at + bytes.length, mapping.position + mapping.length);
            if (mapping.file == file && from < to) {
                Memory.write(mapping.address + from - mapping.position, bytes, (int) (from - at), (int) (to - from));
                mapping.usedTo = Math.max(mapping.usedTo, to - mapping.position);
            }
        }
    }

    /** The bytes behind the end of a file are zeros if it grows again. */
    void cut(Inode file, long length) {
        for (Mapping mapping : file.wasMapped ? byAddress.values() : List.<Mapping>of()) {
            long kept = Math.max(0, length - mapping.position);
            if (mapping.file == file && kept < mapping.usedTo) {
                Memory.UNSAFE.setMemory(mapping.address + kept, mapping.usedTo - kept, (byte) 0);
            }
        }
    }

    void free() {
        made.forEach(mapping -> Pages.release(mapping.address, mapping.length));
        made.clear();
        byAddress.clear();
    }

    private Mapping at(long address) {
        Map.Entry<Long, Mapping> before = byAddress.floorEntry(address);
        return before != null && address < before.getKey() + before.getValue().length ? before.getValue() : null;
    }
}
