package sun.nio.fs;

/** The error of a simulated file call. The JDK catches it as it catches the error of a real one. */
public final class Errno extends UnixException {
    public static final int ENOENT = 2;
    public static final int EPERM = 1;
    public static final int EIO = 5;
    public static final int EBADF = 9;
    public static final int EACCES = 13;
    public static final int EEXIST = 17;
    public static final int ENOTDIR = 20;
    public static final int EISDIR = 21;
    public static final int EINVAL = 22;
    public static final int ENOSPC = 28;
    public static final int ENAMETOOLONG = 36;
    public static final int ENOTEMPTY = 39;
    public static final int ELOOP = 40;
    public static final int ENODATA = 61;
    /** The flag of {@code open} with which a link gives {@link #ELOOP}. Its value depends on the processor. */
    public static final int O_NOFOLLOW = UnixConstants.O_NOFOLLOW;
    private static final long serialVersionUID = 1;

    public Errno(int number) {
        super(number);
    }

    /** The text that Linux has for an error. */
    public static String textOf(int number) {
        return switch (number) {
            case EPERM -> "Operation not permitted";
            case ENOENT -> "No such file or directory";
            case EIO -> "Input/output error";
            case EBADF -> "Bad file descriptor";
            case EACCES -> "Permission denied";
            case EEXIST -> "File exists";
            case ENOTDIR -> "Not a directory";
            case EISDIR -> "Is a directory";
            case EINVAL -> "Invalid argument";
            case ENOSPC -> "No space left on device";
            case ENAMETOOLONG -> "File name too long";
            case ENOTEMPTY -> "Directory not empty";
            case ELOOP -> "Too many levels of symbolic links";
            case ENODATA -> "No data available";
            default -> "Unknown error " + number;
        };
    }

    public int number() {
        return errno();
    }
}
