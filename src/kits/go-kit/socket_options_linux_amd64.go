// The options of a TCP socket. One that is not listed here leaves the run undecided.

package kit

import (
	"syscall"
	"time"
	"unsafe"
)

type socketOption struct{ level, name int }

var (
	errorOption        = socketOption{syscall.SOL_SOCKET, syscall.SO_ERROR}
	lingerOption       = socketOption{syscall.SOL_SOCKET, syscall.SO_LINGER}
	keepAliveOption    = socketOption{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}
	reusePortOption    = socketOption{syscall.SOL_SOCKET, 15}
	keepIdleOption     = socketOption{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}
	userTimeoutOption  = socketOption{syscall.IPPROTO_TCP, 18}
	readTimeoutOption  = socketOption{syscall.SOL_SOCKET, syscall.SO_RCVTIMEO}
	writeTimeoutOption = socketOption{syscall.SOL_SOCKET, syscall.SO_SNDTIMEO}
	statisticsOption   = socketOption{syscall.IPPROTO_TCP, syscall.TCP_INFO}
)

var defaultOptions = map[socketOption]int32{
	lingerOption: 0, keepAliveOption: 0, reusePortOption: 0, keepIdleOption: 7200, userTimeoutOption: 0,
	{syscall.SOL_SOCKET, syscall.SO_TYPE}: syscall.SOCK_STREAM,
	// No closed connection blocks its port.
	{syscall.SOL_SOCKET, syscall.SO_REUSEADDR}: 0,
	// These only change when bytes travel, and when a dead peer is noticed. The faults of the network vary both.
	{syscall.SOL_SOCKET, syscall.SO_SNDBUF}:         windowBytes,
	{syscall.SOL_SOCKET, syscall.SO_RCVBUF}:         windowBytes,
	{syscall.SOL_SOCKET, syscall.SO_PRIORITY}:       0,
	{syscall.IPPROTO_IP, syscall.IP_TOS}:            0,
	{syscall.IPPROTO_TCP, syscall.TCP_NODELAY}:      0,
	{syscall.IPPROTO_TCP, syscall.TCP_CORK}:         0,
	{syscall.IPPROTO_TCP, syscall.TCP_QUICKACK}:     1,
	{syscall.IPPROTO_TCP, syscall.TCP_DEFER_ACCEPT}: 0,
	{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}:    75,
	{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}:      9,
	{syscall.IPPROTO_TCP, tcpFastOpen}:              0,
	{syscall.IPPROTO_TCP, tcpUnsentBytesMax}:        0,
}

// Package syscall lacks these: TCP_FASTOPEN and TCP_NOTSENT_LOWAT.
const tcpFastOpen, tcpUnsentBytesMax = 23, 25

func (s *socket) setOption(c systemCall) errno {
	option := socketOption{c.int(1), c.int(2)}
	switch _, isKnown := s.options[option]; {
	case !isKnown:
		return s.kernel.refuse(c, " for this option")
	case c.int(4) < 4:
		return syscall.EINVAL
	case option == lingerOption:
		linger := pointer[syscall.Linger](c, 3)
		s.resetsAtClose = linger.Onoff != 0 && linger.Linger == 0
	}
	s.options[option] = *pointer[int32](c, 3)
	s.applyOptions()
	return 0
}

func (s *socket) readOption(c systemCall) errno {
	option := socketOption{c.int(1), c.int(2)}
	value, isKnown := s.options[option]
	switch {
	case *pointer[uint32](c, 4) < 4:
		return syscall.EINVAL
	case option == errorOption:
		value = int32(s.takeFailure())
	case option == readTimeoutOption || option == writeTimeoutOption:
		// gRPC reads them for its statistics. They cannot be set, so they are zero.
		clear(unsafe.Slice(pointer[byte](c, 3), *pointer[uint32](c, 4)))
		return 0
	case option == statisticsOption:
		return syscall.ENOPROTOOPT
	case !isKnown:
		return s.kernel.refuse(c, " for this option")
	}
	*pointer[int32](c, 3), *pointer[uint32](c, 4) = value, 4
	return 0
}

func (s *socket) applyOptions() {
	if s.conn == nil {
		return
	}
	f := s.conn.flow
	f.userTimeout = time.Duration(s.options[userTimeoutOption]) * time.Millisecond
	if f.keepAlive = 0; s.options[keepAliveOption] != 0 {
		f.keepAlive = time.Duration(s.options[keepIdleOption]) * time.Second
	}
}
