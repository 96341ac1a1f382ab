// The system calls on TCP sockets, for IPv4. A socket holds a Listener or a Conn.

package kit

import (
	"cmp"
	"maps"
	"math/bits"
	"net/netip"
	"slices"
	"syscall"
)

type socket struct {
	kernel   *kernel
	flags    int
	address  netip.AddrPort // Invalid until it is bound.
	options  map[socketOption]int32
	listener *Listener
	conn     *Conn

	resetsAtClose  bool
	hasShutReading bool
	hasToldFailure bool
}

const firstFreePort, freePorts = 32768, 28232

func (k *kernel) newSocket(c systemCall) (int, errno) {
	switch family, kind := c.int(0), c.int(1)&^(syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC); {
	case family == syscall.AF_INET6:
		return 0, syscall.EAFNOSUPPORT
	case family != syscall.AF_INET || kind != syscall.SOCK_STREAM:
		return 0, k.refuse(c, " except for TCP")
	case c.int(2) != 0 && c.int(2) != syscall.IPPROTO_TCP:
		return 0, syscall.EPROTONOSUPPORT
	}
	options := maps.Clone(defaultOptions)
	return k.install(&socket{kernel: k, flags: syscall.O_RDWR | c.int(1)&syscall.SOCK_NONBLOCK, options: options}), 0
}

func (s *socket) handle(c systemCall) (int, errno) {
	switch c.number {
	case syscall.SYS_BIND:
		return 0, s.bind(c.address())
	case syscall.SYS_LISTEN:
		return 0, s.listen()
	case syscall.SYS_ACCEPT4:
		return s.accept(c)
	case syscall.SYS_CONNECT:
		return 0, s.connect(c.address())
	case syscall.SYS_SHUTDOWN:
		return 0, s.shutDown(c.int(1))
	case syscall.SYS_GETSOCKNAME:
		c.setAddress(cmp.Or(s.address, netip.AddrPortFrom(netip.IPv4Unspecified(), 0)))
	case syscall.SYS_GETPEERNAME:
		if !s.isConnected() {
			return 0, syscall.ENOTCONN
		}
		c.setAddress(s.conn.flow.remoteAddress)
	case syscall.SYS_SETSOCKOPT:
		return 0, s.setOption(c)
	case syscall.SYS_GETSOCKOPT:
		return 0, s.readOption(c)
	case syscall.SYS_RECVFROM, syscall.SYS_SENDTO:
		return s.transfer(c)
	case syscall.SYS_LSEEK, syscall.SYS_PREAD64, syscall.SYS_PWRITE64:
		return 0, syscall.ESPIPE
	case syscall.SYS_FSTAT:
		*pointer[syscall.Stat_t](c, 1) = syscall.Stat_t{Mode: syscall.S_IFSOCK}
	default:
		return 0, s.kernel.refuse(c, " for a socket")
	}
	return 0, 0
}

func (s *socket) statusFlags() *int { return &s.flags }

func (s *socket) bind(address netip.AddrPort) errno {
	k, host := s.kernel, address.Addr()
	switch {
	case s.address.IsValid():
		return syscall.EINVAL
	case k.nodeOf(host) != k.node.ID:
		return syscall.EADDRNOTAVAIL
	case s.isTaken(address):
		return syscall.EADDRINUSE
	}
	for isDrawn := address.Port() == 0; isDrawn && (address.Port() == 0 || k.listenersAt(address) != nil); {
		k.lastPort = (k.lastPort + 1) % freePorts
		address = netip.AddrPortFrom(host, firstFreePort+k.lastPort)
	}
	s.address = address
	return 0
}

func (s *socket) listen() errno {
	k := s.kernel
	// This changes only a socket without an address.
	s.bind(netip.AddrPortFrom(netip.IPv4Unspecified(), 0))
	switch {
	case s.conn != nil:
		return syscall.EINVAL
	case s.listener != nil:
	case s.isTaken(s.address):
		return syscall.EADDRINUSE
	default:
		s.listener = k.node.newListener()
		s.listener.sharesPort = s.options[reusePortOption] != 0
		k.node.sockets.listeners[s.address] = append(k.node.sockets.listeners[s.address], s.listener)
	}
	return 0
}

func (s *socket) accept(c systemCall) (int, errno) {
	if s.listener == nil {
		return 0, syscall.EINVAL
	}
	if !s.await(reading) {
		return 0, syscall.EAGAIN
	}
	conn := s.listener.backlog[0]
	s.listener.backlog = dropFirst(s.listener.backlog)
	accepted := &socket{kernel: s.kernel, address: conn.flow.localAddress, options: maps.Clone(s.options), conn: conn}
	accepted.flags = syscall.O_RDWR | c.int(3)&syscall.SOCK_NONBLOCK
	accepted.applyOptions()
	c.setAddress(conn.flow.remoteAddress)
	return s.kernel.install(accepted), 0
}

func (s *socket) connect(to netip.AddrPort) errno {
	n, peer := s.kernel.node, s.kernel.nodeOf(to.Addr())
	switch {
	case s.conn != nil || s.listener != nil:
		return syscall.EISCONN
	case peer == None:
		return syscall.ENETUNREACH
	case to.Addr().IsUnspecified():
		to = netip.AddrPortFrom(loopback, to.Port())
	}
	host := Addr(n.ID).TCP().AddrPort().Addr()
	if to.Addr().IsLoopback() {
		host = loopback
	}
	s.bind(netip.AddrPortFrom(host, 0))
	s.address = netip.AddrPortFrom(host, s.address.Port())
	s.conn = n.sockets.open(peer, unknownPort, &flow{localAddress: s.address, remoteAddress: to})
	s.applyOptions()
	if !s.await(writing) {
		return syscall.EINPROGRESS
	}
	return s.takeFailure()
}

func (s *socket) read(into []byte) (int, errno) {
	switch {
	case s.conn == nil:
		return 0, syscall.ENOTCONN
	case !s.await(reading):
		return 0, syscall.EAGAIN
	case len(s.conn.unread) > 0:
		return s.conn.take(into), 0
	}
	return 0, s.takeFailure()
}

func (s *socket) write(data []byte) (size int, err errno) {
	for size < len(data) && err == 0 {
		switch c := s.conn; {
		case !s.await(writing):
			err = syscall.EAGAIN
		case c == nil || c.failure != nil || c.flow.hasSentClose:
			err = cmp.Or(s.takeFailure(), syscall.EPIPE)
		default:
			part := data[size:min(len(data), size+c.flow.room())]
			size, c.flow.written = size+len(part), c.flow.written+uint64(len(part))
			c.transmit(dataSegment, part, Label{})
		}
	}
	if size > 0 {
		return size, 0
	}
	return 0, err
}

// transfer is a read or a write with flags.
func (s *socket) transfer(c systemCall) (int, errno) {
	flags := c.int(3)
	if flags&^(syscall.MSG_DONTWAIT|syscall.MSG_NOSIGNAL|syscall.MSG_PEEK) != 0 {
		return 0, s.kernel.refuse(c, " with these flags")
	}
	if flags&syscall.MSG_DONTWAIT != 0 && s.flags&syscall.O_NONBLOCK == 0 {
		s.flags |= syscall.O_NONBLOCK
		defer func() { s.flags &^= syscall.O_NONBLOCK }()
	}
	if c.number == syscall.SYS_SENDTO {
		return s.write(c.bytes(1))
	}
	if addressBytes := pointer[uint32](c, 5); addressBytes != nil {
		*addressBytes = 0
	}
	if flags&syscall.MSG_PEEK != 0 && s.conn != nil && s.await(reading) && s.conn.hasData() {
		return copy(c.bytes(1), s.conn.unread[0].data), 0
	}
	return s.read(c.bytes(1))
}

func (s *socket) shutDown(how int) errno {
	if !s.isConnected() {
		return syscall.ENOTCONN
	}
	s.hasShutReading = s.hasShutReading || how != syscall.SHUT_WR
	if how != syscall.SHUT_RD && !s.conn.flow.hasSentClose {
		s.conn.flow.hasSentClose = true
		s.conn.transmit(closeSegment, nil, Label{})
	}
	s.conn.changed.Broadcast()
	return 0
}

func (s *socket) release() {
	switch c := s.conn; {
	case s.listener != nil:
		all := s.kernel.node.sockets.listeners
		all[s.address] = slices.DeleteFunc(all[s.address], func(l *Listener) bool { return l == s.listener })
		for _, waiting := range s.listener.backlog {
			waiting.abort()
		}
	case c == nil || c.failure != nil:
	case c.remote == unknownPort || c.hasData() || s.resetsAtClose:
		c.abort()
	default:
		s.shutDown(syscall.SHUT_WR)
		c.isClosed = true
	}
}

func (s *socket) isConnected() bool {
	c := s.conn
	return c != nil && c.remote != unknownPort && c.failure == nil && !(c.flow.hasSentClose && c.hasPeerClosed())
}

func (s *socket) takeFailure() errno {
	if s.conn == nil || s.conn.failure == nil || s.hasToldFailure {
		return 0
	}
	s.hasToldFailure = true
	return s.conn.errno()
}

// nodeOf returns None for an address outside the simulated network.
func (k *kernel) nodeOf(host netip.Addr) int {
	if host.IsLoopback() || host.IsUnspecified() {
		return k.node.ID
	}
	return NodeAt(netip.AddrPortFrom(host, 0).String())
}

// isTaken is false for an address whose listeners have SO_REUSEPORT, as this socket has.
func (s *socket) isTaken(address netip.AddrPort) bool {
	return slices.ContainsFunc(s.kernel.listenersAt(address), func(l *Listener) bool {
		return !l.sharesPort || s.options[reusePortOption] == 0
	})
}

func (k *kernel) listenersAt(address netip.AddrPort) (all []*Listener) {
	for used, listeners := range k.node.sockets.listeners {
		isAnyHost := used.Addr().IsUnspecified() || address.Addr().IsUnspecified()
		if used == address || isAnyHost && used.Port() == address.Port() {
			all = append(all, listeners...)
		}
	}
	return all
}

// address reads the second argument.
func (c systemCall) address() netip.AddrPort {
	raw := pointer[syscall.RawSockaddrInet4](c, 1)
	return netip.AddrPortFrom(netip.AddrFrom4(raw.Addr), bits.ReverseBytes16(raw.Port))
}

// setAddress writes the second argument, and its size to the third.
func (c systemCall) setAddress(address netip.AddrPort) {
	if raw := pointer[syscall.RawSockaddrInet4](c, 1); raw != nil {
		raw.Family, raw.Addr, raw.Port = syscall.AF_INET, address.Addr().As4(), bits.ReverseBytes16(address.Port())
		*pointer[uint32](c, 2) = syscall.SizeofSockaddrInet4
	}
}
