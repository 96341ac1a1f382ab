// Seeded sequences of system calls on files, in the working directory.

package main

import (
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// dice are a generator of the program's own, because the overlay changes those of Go.
type dice uint64

func (d *dice) below(limit int) int {
	*d = *d*6364136223846793005 + 1442695040888963407
	return int(*d>>33) % limit
}

func pick[Value any](d *dice, values ...Value) Value { return values[d.below(len(values))] }

type fileSequence struct {
	dice     *dice
	folder   string
	open     [4]int
	mappings [4][]byte
}

const mappedBytes = 1 << 20

func fileCalls(network) {
	syscall.Umask(0o022)
	for seed := range dice(60) {
		d := seed
		s := fileSequence{dice: &d, folder: fmt.Sprint("seed", seed, "/"), open: [4]int{-1, -1, -1, -1}}
		check(os.MkdirAll(s.folder+"d", 0o700))
		for step := range 300 {
			result(fmt.Sprint("files ", seed, " step ", step), pick(&d, s.onPath, s.onDescriptor, s.onDescriptor)()...)
		}
		for slot := range s.open {
			s.close(slot)
		}
		showFiles(s.folder)
		result("remove all", os.RemoveAll(s.folder))
	}
}

func (s *fileSequence) path() string {
	return s.folder + pick(s.dice, "a", "a", "a", "b", "d", "d/", "d/a", "d/e", "d/e/a", "b/a", "d/../a", "./b")
}

func (s *fileSequence) onPath() []any {
	d, path, other := s.dice, s.path(), s.path()
	var status syscall.Stat_t
	switch d.below(14) {
	case 0:
		return []any{"mkdir", path, syscall.Mkdir(path, 0o777)}
	case 1:
		return []any{"rmdir", path, syscall.Rmdir(path)}
	case 2:
		return []any{"unlink", path, syscall.Unlink(path)}
	case 3, 4:
		// With a slash at the end, versions of Linux choose differently between two errors.
		path, other = strings.TrimSuffix(path, "/"), strings.TrimSuffix(other, "/")
		return []any{"rename", path, other, syscall.Rename(path, other)}
	case 5:
		return []any{"link", path, other, syscall.Link(path, other)}
	case 6:
		return []any{"stat", path, syscall.Stat(path, &status), described(&status)}
	case 7:
		return []any{"truncate", path, syscall.Truncate(path, int64(d.below(9000)))}
	case 8:
		return []any{"chmod", path, syscall.Chmod(path, 0o750)}
	}
	slot := d.below(len(s.open))
	flags := pick(d, os.O_RDWR, os.O_RDWR, os.O_RDONLY, os.O_WRONLY) |
		pick(d, 0, os.O_CREATE, os.O_CREATE, os.O_CREATE, os.O_CREATE|os.O_EXCL, syscall.O_DIRECTORY) |
		pick(d, 0, 0, 0, os.O_APPEND, os.O_TRUNC)
	fd, err := syscall.Open(path, flags, 0o666)
	if err == nil {
		s.close(slot)
		s.open[slot] = fd
	}
	return []any{"open", slot, path, flags, err}
}

func (s *fileSequence) onDescriptor() []any {
	const setOwnLock = 37
	d := s.dice
	slot, at := d.below(len(s.open)), int64(d.below(9000))
	fd, data := s.open[slot], []byte(strings.Repeat(fmt.Sprint(at), d.below(500)))
	var status syscall.Stat_t
	// The positions in a directory depend on the file system.
	if err := syscall.Fstat(fd, &status); err != nil || status.Mode&syscall.S_IFDIR != 0 {
		return []any{"no file", slot, err, outcome(syscall.Read(fd, make([]byte, 1)))}
	}
	switch d.below(11) {
	case 0:
		return []any{"write", slot, outcome(syscall.Write(fd, data))}
	case 1:
		return []any{"pwrite", slot, at, outcome(syscall.Pwrite(fd, data, at))}
	case 2:
		return []any{"read", slot, outcome(syscall.Read(fd, data)), crc32.ChecksumIEEE(data)}
	case 3:
		return []any{"pread", slot, at, outcome(syscall.Pread(fd, data, at)), crc32.ChecksumIEEE(data)}
	case 4:
		return []any{"seek", slot, fmt.Sprint(syscall.Seek(fd, at-4000, d.below(3)))}
	case 5:
		return []any{"ftruncate", slot, at, syscall.Ftruncate(fd, at)}
	case 6:
		return []any{"fallocate", slot, at, syscall.Fallocate(fd, uint32(d.below(2)), at, int64(len(data)))}
	case 7:
		how := pick(d, syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_UN)
		return []any{"flock", slot, how, syscall.Flock(fd, how|syscall.LOCK_NB)}
	case 8, 9:
		command := pick(d, setOwnLock, setOwnLock, syscall.F_SETLK)
		lock := syscall.Flock_t{Type: int16(d.below(3)), Start: int64(d.below(6)), Len: int64(d.below(5) - 1)}
		return []any{"lock", slot, command, lock, syscall.FcntlFlock(uintptr(fd), command, &lock)}
	}
	var err error
	if s.mappings[slot] == nil {
		s.mappings[slot], err = syscall.Mmap(fd, 0, mappedBytes, syscall.PROT_READ, syscall.MAP_SHARED)
	}
	mapped := s.mappings[slot][:min(len(s.mappings[slot]), int(status.Size))]
	return []any{"mmap", slot, err, described(&status), crc32.ChecksumIEEE(mapped)}
}

func (s *fileSequence) close(slot int) {
	result("close", slot, syscall.Munmap(s.mappings[slot]), syscall.Close(s.open[slot]))
	s.mappings[slot] = nil
}

// described leaves out what depends on the file system.
func described(status *syscall.Stat_t) string {
	if status.Mode&syscall.S_IFDIR != 0 {
		return fmt.Sprintf("directory %o", status.Mode&0o777)
	}
	return fmt.Sprintf("%o, %d bytes, %d names", status.Mode, status.Size, status.Nlink)
}

func showFiles(folder string) {
	check(filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path)
		result(path, entry.IsDir(), len(content), crc32.ChecksumIEEE(content))
		return err
	}))
}
