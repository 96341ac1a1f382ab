// The rules of package net, and the protocols above it.

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"strings"
	"time"
)

func connections(n network) {
	listener := n.listen()
	address := listener.Addr().String()
	client, server := must(n.dial(address)), must(listener.Accept())
	_, _, err := net.SplitHostPort(server.RemoteAddr().String())
	result("addresses", err, client.RemoteAddr().String() == address, client.LocalAddr().String() == address,
		client.LocalAddr().String() == server.RemoteAddr().String())

	one := make([]byte, 1)
	result("empty read", outcome(server.Read(nil)))
	check(server.SetReadDeadline(time.Now().Add(moment)))
	result("read deadline", outcome(server.Read(one)), outcome(server.Write([]byte("ab"))))
	must(client.Read(one))
	check(client.SetDeadline(time.Now().Add(-moment)))
	result("past deadline", outcome(client.Read(one)), outcome(client.Write(one)))
	check(client.SetReadDeadline(time.Time{}))
	result("write deadline", outcome(client.Read(one)), outcome(client.Write(one)))
	check(errors.Join(client.SetWriteDeadline(time.Time{}), server.SetDeadline(time.Time{})))

	go func() {
		for i := range 1000 {
			must(fmt.Fprintln(client, strings.Repeat("x", i*i%5000)))
		}
		check(client.Close())
	}()
	size := 0
	for lines := bufio.NewScanner(server); lines.Scan(); {
		size += len(lines.Bytes())
	}
	result("lines", size, outcome(server.Read(one)), server.Close())
	result("closed", outcome(server.Read(one)), outcome(server.Write(one)), kind(server.Close()),
		kind(server.SetDeadline(time.Time{})), kind(server.SetWriteDeadline(time.Time{})))

	time.AfterFunc(moment, func() { check(listener.Close()) })
	_, err = listener.Accept()
	result("closed listener", kind(err), kind(listener.Close()))
}

func outcome(size int, err error) string { return fmt.Sprint(size, " ", kind(err)) }

func kind(err error) string {
	var failure net.Error
	for _, known := range []error{net.ErrClosed, os.ErrDeadlineExceeded} {
		if errors.Is(err, known) && errors.As(err, &failure) {
			return fmt.Sprint(known, failure.Timeout())
		}
	}
	return fmt.Sprint(err)
}

type Echo struct{ Text string }

func (Echo) Twice(request Echo, reply *Echo) error {
	reply.Text = request.Text + request.Text
	return nil
}

func remoteCalls(n network) {
	listener, server := n.listen(), rpc.NewServer()
	defer listener.Close()
	check(server.Register(Echo{}))
	go func() { server.ServeConn(must(listener.Accept())) }()
	client := rpc.NewClient(must(n.dial(listener.Addr().String())))
	defer client.Close()
	inAnyOrder("rpc", 50, func(done func()) {
		go func() {
			var reply Echo
			check(client.Call("Echo.Twice", Echo{strings.Repeat("x", 5000)}, &reply))
			result("rpc", len(reply.Text))
			done()
		}()
	})()
}

func webRequests(n network) {
	listener := n.listen()
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		must(w.Write(must(io.ReadAll(r.Body))))
	})}
	defer server.Close()
	go server.Serve(listener)
	dial := func(_ context.Context, _, address string) (net.Conn, error) { return n.dial(address) }
	client := http.Client{Transport: &http.Transport{DialContext: dial, MaxConnsPerHost: 12}, Timeout: time.Hour}
	inAnyOrder("http", 30, func(done func()) {
		go func() {
			body := strings.NewReader(strings.Repeat("x", 70_000))
			response := must(client.Post("http://"+listener.Addr().String(), "text/plain", body))
			result("http", response.Status, len(must(io.ReadAll(response.Body))), response.Body.Close())
			done()
		}()
	})()
}
