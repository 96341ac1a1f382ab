// Puts the kit's own package assert in the place of that in Antithesis' SDK, if the adapter depends on the SDK.

package main

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

const (
	sdkModule     = "github.com/antithesishq/antithesis-sdk-go"
	assertPackage = sdkModule + "/assert"
)

//go:embed antithesis/assert.go.txt
var assertSource string

// A listedPackage has values of `go list`.
type listedPackage struct {
	ImportPath, Dir            string
	GoFiles, CgoFiles, Imports []string
	Module                     struct{ Dir, Version string }
}

// sdkFiles returns the new text of files, by their paths. An empty text removes its file.
func (t toolchain) sdkFiles(arguments []string) (map[string]string, error) {
	// The build reports a missing go.mod.
	modules, _ := os.ReadFile(t.GOMOD)
	if !bytes.Contains(modules, []byte(sdkModule)) {
		return nil, nil
	}
	packages, err := listPackages(arguments)
	at := slices.IndexFunc(packages, func(p listedPackage) bool { return p.ImportPath == assertPackage && p.Dir != "" })
	if err != nil || at < 0 {
		return nil, err
	}
	files, sdk := map[string]string{}, packages[at]
	if t.isInModuleCache(sdk.Dir) {
		root, err := copyToCache(sdk.Module.Dir)
		if err != nil {
			return nil, err
		}
		sdk.Dir = filepath.Join(root, "assert")
		files[t.GOMOD] = fmt.Sprintf("%s\nreplace %s %s => %q\n", modules, sdkModule, sdk.Module.Version, root)
	}
	for _, name := range slices.Concat(sdk.GoFiles, sdk.CgoFiles) {
		files[filepath.Join(sdk.Dir, name)] = ""
	}
	files[filepath.Join(sdk.Dir, "kraftbed.go")] = assertSource + "\nfunc init() {\n" + declarations(packages) + "}\n"
	return files, nil
}

// listPackages leaves the errors in packages to the build.
func listPackages(arguments []string) (packages []listedPackage, err error) {
	list := []string{"list", "-e", "-deps", "-json=ImportPath,Dir,GoFiles,CgoFiles,Imports,Module"}
	command := exec.Command("go", append(list, withoutCoverAndOutput(arguments)...)...)
	command.Stderr = os.Stderr
	output, err := command.Output()
	for decoder := json.NewDecoder(bytes.NewReader(output)); err == nil && decoder.More(); {
		packages = append(packages, listedPackage{})
		err = decoder.Decode(&packages[len(packages)-1])
	}
	return packages, err
}

// declarations returns a statement for each assertion that must be reached, and whose name is a literal.
func declarations(packages []listedPackage) (statements string) {
	for _, p := range packages {
		if !slices.Contains(p.Imports, assertPackage) {
			continue
		}
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
			if file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, 0); err == nil {
				statements += declarationsIn(file)
			}
		}
	}
	return statements
}

func declarationsIn(file *ast.File) (statements string) {
	at := slices.IndexFunc(file.Imports, func(i *ast.ImportSpec) bool { return i.Path.Value == strconv.Quote(assertPackage) })
	if at < 0 {
		return ""
	}
	imported := "assert"
	if alias := file.Imports[at].Name; alias != nil {
		imported = alias.Name
	}
	for node := range ast.Preorder(file) {
		switch function, name := assertionAt(node, imported); {
		case strings.HasPrefix(function, "Sometimes") || function == "Reachable":
			statements += "kit.Sometimes(" + name + ")\n"
		case strings.HasPrefix(function, "Always") && function != "AlwaysOrUnreachable":
			statements += "kit.Always(" + name + ")\n"
		}
	}
	return statements
}

// assertionAt returns empty texts unless the node calls the package with a literal before its last argument.
func assertionAt(node ast.Node, imported string) (function, literal string) {
	call, isCall := node.(*ast.CallExpr)
	if !isCall || len(call.Args) < 2 {
		return "", ""
	}
	selector, isSelector := call.Fun.(*ast.SelectorExpr)
	name, isLiteral := call.Args[len(call.Args)-2].(*ast.BasicLit)
	if !isSelector || !isLiteral || name.Kind != token.STRING || fmt.Sprint(selector.X) != imported {
		return "", ""
	}
	return selector.Sel.Name, name.Value
}
