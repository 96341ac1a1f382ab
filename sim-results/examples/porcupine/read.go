// Package history reads the file of `kraftbed export --to porcupine`.
// In it, an operation with an unknown outcome returns last, and a failed operation is left out.
package history

import (
	"encoding/json"
	"os"
	"sort"

	"github.com/anishathalye/porcupine"
)

type event struct {
	Kind       string
	ID, Client int
	Time       int64
	Value      json.RawMessage
}

type annotation struct {
	Tag, Description string
	Start, End       int64
}

type history struct {
	Events      []event
	Annotations []annotation
}

// Read returns the events for porcupine.CheckEvents. Your model's Step decodes Value. For a call, it is the request.
// For a return, it is {"ok": …}, or {"open": true} if the operation may have happened or not.
func Read(file string) (events []porcupine.Event, notes []porcupine.Annotation, err error) {
	bytes, err := os.ReadFile(file)
	if err != nil {
		return nil, nil, err
	}
	var read history
	if err := json.Unmarshal(bytes, &read); err != nil {
		return nil, nil, err
	}
	for _, e := range read.Events {
		kind := porcupine.CallEvent
		if e.Kind == "return" {
			kind = porcupine.ReturnEvent
		}
		events = append(events, porcupine.Event{ClientId: e.Client, Kind: kind, Value: e.Value, Id: e.ID})
	}
	// Porcupine places events by their number, not by their time.
	// If the model partitions them, each partition counts from 0.
	place := func(time int64) int64 {
		return int64(sort.Search(len(read.Events), func(i int) bool { return read.Events[i].Time >= time }))
	}
	for _, a := range read.Annotations {
		note := porcupine.Annotation{Tag: a.Tag, Start: place(a.Start), End: place(a.End), Description: a.Description}
		notes = append(notes, note)
	}
	return events, notes, nil
}
