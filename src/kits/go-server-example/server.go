// A small replicated key-value server that knows nothing of kraftbed. Replace it with yours.
//
// One fixed server, the primary, orders all operations. The others pass operations on to it, and copy its log.

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"log"
	"net"
	"slices"
	"sync"
	"time"
)

type Config struct {
	Folder, Address, Primary string
	// Timeout limits a call from one server to another.
	Timeout time.Duration
}

type Server struct {
	Config
	mu    sync.Mutex
	log   *Log
	grown chan struct{} // Closed and replaced at each append.
}

type Operation int

const (
	Get Operation = iota
	Put
	CompareAndSet
	Delete
	GetAll // Reads several keys at one moment.
	PutAll // Writes all of several keys, or none.
	Copy
)

type Request struct {
	Operation Operation
	Entry
	From    []byte  // For CompareAndSet.
	Entries []Entry // For GetAll and PutAll.
	Start   int     // For Copy.
}

type Response struct {
	Found   []byte
	Entries []Entry
}

func StartServer(config Config) (*Server, error) {
	recovered, err := OpenLog(config.Folder)
	if err != nil {
		return nil, err
	}
	s := &Server{Config: config, log: recovered, grown: make(chan struct{})}
	if s.Address != s.Primary {
		go s.follow()
		return s, nil
	}
	listener, err := net.Listen("tcp", s.Address)
	if err != nil {
		return nil, err
	}
	go s.accept(listener)
	return s, nil
}

// Call has the primary execute the request.
func (s *Server) Call(ctx context.Context, request Request) (Response, error) {
	if s.Address == s.Primary {
		return s.execute(ctx, request), nil
	}
	return CallAt(ctx, s.Primary, request)
}

// CallAt is the server's client.
func CallAt(ctx context.Context, primary string, request Request) (response Response, err error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", primary)
	if err != nil {
		return response, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if err = json.NewEncoder(conn).Encode(request); err == nil {
		err = json.NewDecoder(conn).Decode(&response)
	}
	return response, err
}

// Local returns the key's value in this server's log.
func (s *Server) Local(key string) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.find(key)
}

// Await returns the entries from this position on, or none if the context ends first.
func (s *Server) Await(ctx context.Context, start int) []Entry {
	for {
		s.mu.Lock()
		entries, grown := s.log.Entries, s.grown
		s.mu.Unlock()
		if len(entries) > start {
			return entries[start:]
		}
		select {
		case <-grown:
		case <-ctx.Done():
			return nil
		}
	}
}

func (s *Server) accept(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			log.Panic(err)
		}
		go func() {
			if err := s.answer(conn); err != nil {
				log.Print(err)
			}
		}()
	}
}

func (s *Server) answer(conn net.Conn) error {
	defer conn.Close()
	var request Request
	if err := json.NewDecoder(conn).Decode(&request); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), s.Timeout/2)
	defer cancel()
	return json.NewEncoder(conn).Encode(s.execute(ctx, request))
}

func (s *Server) execute(ctx context.Context, request Request) Response {
	if request.Operation == Copy {
		return Response{Entries: s.Await(ctx, request.Start)}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	found := s.find(request.Key)
	if request.Operation == Put || request.Operation == CompareAndSet && bytes.Equal(found, request.From) {
		s.append(request.Entry)
	}
	if request.Operation == Delete && found != nil {
		s.append(Entry{Key: request.Key})
	}
	if request.Operation == PutAll {
		s.append(request.Entries...)
	}
	for i, entry := range request.Entries {
		request.Entries[i].Value = s.find(entry.Key)
	}
	return Response{Found: found, Entries: request.Entries}
}

func (s *Server) follow() {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), s.Timeout)
		response, err := s.Call(ctx, Request{Operation: Copy, Start: len(s.log.Entries)})
		cancel()
		if err != nil {
			time.Sleep(s.Timeout / 4)
		} else if len(response.Entries) > 0 {
			s.mu.Lock()
			s.append(response.Entries...)
			s.mu.Unlock()
		}
	}
}

func (s *Server) find(key string) []byte {
	for _, entry := range slices.Backward(s.log.Entries) {
		if entry.Key == key {
			return entry.Value
		}
	}
	return nil
}

// append ends the server after an error of the disk, because the content of the file is then unknown.
func (s *Server) append(entries ...Entry) {
	if err := s.log.Append(entries); err != nil {
		log.Panic(err)
	}
	close(s.grown)
	s.grown = make(chan struct{})
}
