// The pipes between a process and its children.

package kit

import (
	"io"
	"os"
	"syscall"
	"unsafe"
)

// A rawPipe waits without telling Go's scheduler, which would wake other threads for each message.
type rawPipe struct {
	file *os.File
	fd   uintptr
}

// directly makes the file blocking. No other goroutine runs while it waits.
func directly(file *os.File) io.ReadWriter { return rawPipe{file, file.Fd()} }

func (p rawPipe) Read(into []byte) (int, error) {
	size, err := p.call(syscall.SYS_READ, into)
	if size == 0 && err == nil {
		return 0, io.EOF
	}
	return size, err
}

func (p rawPipe) Write(data []byte) (written int, err error) {
	for size := 0; written < len(data) && err == nil; written += size {
		size, err = p.call(syscall.SYS_WRITE, data[written:])
	}
	return written, err
}

func (p rawPipe) call(number uintptr, data []byte) (int, error) {
	for {
		size, _, err := syscall.RawSyscall(number, p.fd, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)))
		if err == 0 {
			return int(size), nil
		} else if err != syscall.EINTR {
			return 0, err
		}
	}
}
