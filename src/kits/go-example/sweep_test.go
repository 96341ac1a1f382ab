package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// TestSweep builds the adapter, and sweeps the failures in the folder `kept`, and then new seeds.
// KRAFTBED_SEED sets the first seed, and KRAFTBED_SEEDS the number of new runs.
func TestSweep(t *testing.T) {
	kraftbed, err := exec.LookPath(cmp.Or(os.Getenv("KRAFTBED"), "kraftbed"))
	if err != nil {
		t.Fatalf("%v\nInstall kraftbed with `cargo install --locked --path .` in its repository, "+
			"or set KRAFTBED to the program's path.", err)
	}
	if err := avoidTestCache(); err != nil {
		t.Fatal(err)
	}
	if err := runVisibly("go", "run", "kraftbed/kit/build", "-o", "core", "."); err != nil {
		t.Fatalf("the adapter does not build: %v", err)
	}
	seed := cmp.Or(os.Getenv("KRAFTBED_SEED"), fmt.Sprint(time.Now().UnixMilli()))
	sweep := func(arguments ...string) {
		arguments = append([]string{"sweep", "--core", "./core", "--seed-base", seed}, arguments...)
		if err := runVisibly(kraftbed, arguments...); err != nil {
			t.Fatalf("kraftbed sweep: %v\nIn this test's folder, the command after `replay:` repeats a run, "+
				"and `KRAFTBED_SEED=%s go test` repeats the sweep.", err, seed)
		}
	}
	if kept, _ := filepath.Glob("kept/[^.]*"); len(kept) > 0 {
		sweep("kept", "--complete")
	}
	sweep("--seeds", cmp.Or(os.Getenv("KRAFTBED_SEEDS"), "100"))
}

func runVisibly(program string, arguments ...string) error {
	command := exec.Command(program, arguments...)
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	return command.Run()
}

// avoidTestCache makes each `go test` run: Go cannot see that the seeds are new, or what kraftbed reads.
// It stores no result of a test that has opened a very recent file, and a file of tomorrow stays recent.
func avoidTestCache() error {
	const file = "sim-results/no-test-cache"
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	if err := os.WriteFile(file, nil, 0o666); err != nil {
		return err
	}
	return os.Chtimes(file, time.Time{}, time.Now().AddDate(0, 0, 1))
}
