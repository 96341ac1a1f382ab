// Applies the edits to the files of the installed Go, and adds the files of the folder added.

package main

import (
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

//go:embed added
var added embed.FS

// An edit changes a file at its anchor.
type edit struct {
	file, anchor string
	action       action
	code         string
}

type action int

const (
	extendLine  action = iota // The code goes to the end of the line of the only anchor.
	replace                   // The code replaces the only anchor.
	replaceEach               // The code replaces each of several anchors.
)

// editedFiles returns the text of each changed or added file, by its path below the standard library's folder.
func editedFiles(library string) (map[string]string, error) {
	files, err := editedMaps(library)
	if err != nil {
		return nil, err
	}
	err = fs.WalkDir(added, "added", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := added.ReadFile(path)
		files[strings.TrimSuffix(strings.TrimPrefix(path, "added/"), ".txt")] = string(text)
		return err
	})
	if err != nil {
		return nil, err
	}
	has := func(file string) bool {
		_, err := os.Stat(filepath.Join(library, file))
		return err == nil
	}
	for _, e := range slices.Concat(edits, kernelEdits, editsByVersion(has)) {
		if _, isRead := files[e.file]; !isRead {
			text, err := os.ReadFile(filepath.Join(library, e.file))
			if err != nil {
				return nil, err
			}
			files[e.file] = string(text)
		}
		if files[e.file], err = e.apply(files[e.file]); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func (e edit) apply(text string) (string, error) {
	if count := strings.Count(text, e.anchor); count == 0 || count > 1 && e.action != replaceEach {
		return "", fmt.Errorf("%s has %q %d times, expected once", e.file, e.anchor, count)
	}
	if e.action != extendLine {
		return strings.ReplaceAll(text, e.anchor, e.code), nil
	}
	before, after, _ := strings.Cut(text, e.anchor)
	line, after, _ := strings.Cut(after, "\n")
	if strings.Contains(line, "//") {
		return "", fmt.Errorf("%s has a comment behind %q, expected only code", e.file, e.anchor)
	}
	return before + e.anchor + line + " " + e.code + "\n" + after, nil
}

// editedMaps returns the files that hash the keys of maps.
func editedMaps(library string) (map[string]string, error) {
	entries, err := os.ReadDir(filepath.Join(library, mapsFolder))
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".go" || strings.HasSuffix(entry.Name(), "_test.go") {
			continue
		}
		text, err := os.ReadFile(filepath.Join(library, mapsFolder, entry.Name()))
		if err != nil {
			return nil, err
		}
		if edited := withSimHash(string(text)); edited != string(text) {
			files[mapsFolder+entry.Name()] = edited
		}
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no file in %s has %q", mapsFolder, hashCall)
	}
	return files, nil
}

const hashCall = "typ.Hasher("

var (
	insertingFunction = regexp.MustCompile(`^(runtime_mapassign|\(m \*Map\) PutSlot\()`)
	// Since Go 1.27, keys of one word have calls of their own.
	wordHashCall = regexp.MustCompile(`memHash(32|64)\w+\(.*key.*, m\.seed\)`)
)

func withSimHash(text string) string {
	text = wordHashCall.ReplaceAllString(text, hashCall+"abi.NoEscape(unsafe.Pointer(&key)), m.seed)")
	functions := strings.SplitAfter(text, "\nfunc ")
	for i, function := range functions {
		use := "simLookup"
		if insertingFunction.MatchString(function) {
			use = "simInsertion"
		}
		functions[i] = strings.ReplaceAll(function, hashCall, "m.simHash("+use+", typ, ")
	}
	return strings.Join(functions, "")
}
