// The addresses of listeners and connections.

package kit

import (
	"net"
	"net/netip"
	"strconv"
)

// An Addr is the id of a node.
type Addr int

func (Addr) Network() string  { return "kraftbed" }
func (a Addr) String() string { return strconv.Itoa(int(a)) }

// UseTCPAddresses gives listeners and connections a [*net.TCPAddr] instead of an [Addr], for a Raft that expects a host
// and a port. Call it before [Main]. See [Addr.TCP] and [NodeAt].
func UseTCPAddresses() { hasTCPAddresses = true }

var hasTCPAddresses bool

// TCP returns the address of the node's listener after [UseTCPAddresses]: 192.0.2.ID:7000.
func (a Addr) TCP() *net.TCPAddr {
	host := hosts.Addr().As4()
	host[3] = byte(a)
	return &net.TCPAddr{IP: host[:], Port: listeningPort}
}

// Host returns the IP address that the node has with the feature [Linux]: 192.0.2.ID. Its name is "node" and its id.
func (a Addr) Host() string { return a.TCP().IP.String() }

// NodeAt returns the node of a TCP address, or [None].
func NodeAt(address string) int {
	parsed, err := netip.ParseAddrPort(address)
	if err != nil || !hosts.Contains(parsed.Addr()) {
		return None
	}
	return int(parsed.Addr().As4()[3])
}

func (n *Node) address(id, tcpPort int) net.Addr {
	if !hasTCPAddresses {
		return Addr(id)
	}
	address := Addr(id).TCP()
	address.Port = tcpPort
	return address
}

func (s *stream) tcpPort(end port) int {
	if end != s.dialer {
		return listeningPort
	}
	return firstDialingPort + int(end%(1<<16-firstDialingPort))
}

// RFC 5737 reserves these addresses, so no real host has one.
var hosts = netip.MustParsePrefix("192.0.2.0/24")

const (
	listeningPort    = 7000
	firstDialingPort = 10000
)
