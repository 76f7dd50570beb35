// Reads the user's Go files with Go's own parser. GoParser.java builds and runs this program.
//
//	parse_source probes FILE...      the text of each file, with a probe before each statement
//	parse_source outlines FILE...    for each line of each file, the function and the statement around it
//
// It prints a JSON object by file name. A file that cannot be read or parsed is left out.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"strings"
)

// runtimeName is the name under which a file with probes imports the patched runtime.
const runtimeName = "maelstromRuntime"

type source struct {
	text      string
	tree      *ast.File
	positions *token.File
}

// A span is a range of lines. It includes both ends.
type span struct {
	First int `json:"first"`
	Last  int `json:"last"`
}

// An outline belongs to one line. LineOutline.java describes its fields.
type outline struct {
	Function  span     `json:"function"`
	InMain    bool     `json:"inMain"`
	Statement []span   `json:"statement"`
	Defines   []string `json:"defines"`
}

func main() {
	results := map[string]interface{}{}
	for _, name := range os.Args[2:] {
		file, err := parse(name)
		if err != nil {
			continue
		}
		if os.Args[1] == "probes" {
			results[name] = file.withProbes()
		} else {
			results[name] = file.outlines()
		}
	}
	json.NewEncoder(os.Stdout).Encode(results)
}

func parse(name string) (source, error) {
	content, err := os.ReadFile(name)
	if err != nil {
		return source{}, err
	}
	// The parser drops the carriage returns in a raw string, and would then misplace the end of that string.
	text := strings.ReplaceAll(string(content), "\r\n", "\n")
	files := token.NewFileSet()
	tree, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
	if err != nil {
		return source{}, err
	}
	return source{text, tree, files.File(tree.Package)}, nil
}

// line ignores //line directives, because the listing shows the file itself.
func (s source) line(position token.Pos) int {
	return s.positions.PositionFor(position, false).Line
}

func (s source) span(from, to token.Pos) span {
	return span{s.line(from), s.line(to)}
}

// withProbes returns a text that reports its executed lines to the patched runtime. All lines keep their numbers.
//
// One probe for each block would not do: a goroutine may wait within a block, and execute the rest in a later step, or
// never. So each statement gets one, and so does each case and each else.
func (s source) withProbes() string {
	insertions := make([]string, len(s.text)+1)
	insert := func(at token.Pos, code string) {
		insertions[s.positions.Offset(at)] += code
	}
	probe := func(at, reported token.Pos) {
		insertions[s.positions.Offset(s.tree.Name.End())] = fmt.Sprintf("; import %s %q", runtimeName, "runtime")
		insert(at, fmt.Sprintf(" %s.VirtualLine(%q, %d);", runtimeName, s.positions.Name(), s.line(reported)))
	}
	probeEach := func(statements []ast.Stmt) {
		for _, statement := range statements {
			at, unlabeled := probePlace(statement)
			switch unlabeled.(type) {
			case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
			default:
				probe(at, unlabeled.Pos())
			}
		}
	}
	ast.Inspect(s.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BlockStmt:
			probeEach(node.List)
		case *ast.CaseClause:
			probe(node.Colon+1, node.Case)
			probeEach(node.Body)
		case *ast.CommClause:
			probe(node.Colon+1, node.Case)
			probeEach(node.Body)
		case *ast.IfStmt:
			if node.Else != nil { // another if may follow, which has no room for a probe without these braces
				insert(node.Else.Pos(), "{")
				probe(node.Else.Pos(), node.Else.Pos())
				insert(node.Else.End(), "}")
			}
		}
		return true
	})
	var probed strings.Builder
	for offset, code := range insertions {
		probed.WriteString(code)
		if offset < len(s.text) {
			probed.WriteByte(s.text[offset])
		}
	}
	return probed.String()
}

// probePlace returns where the probe of a statement goes, and the statement without its labels. The probe follows the
// labels, so that a goto reaches it. But a label that break or continue can name must stay next to its statement.
func probePlace(statement ast.Stmt) (token.Pos, ast.Stmt) {
	labeled, isLabeled := statement.(*ast.LabeledStmt)
	if !isLabeled {
		return statement.Pos(), statement
	}
	switch labeled.Stmt.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return labeled.Pos(), labeled.Stmt
	}
	return probePlace(labeled.Stmt)
}

// outlines returns one outline for each line, in order.
func (s source) outlines() []outline {
	lines := make([]outline, s.positions.LineCount()+1) // by number
	for number := range lines {
		lines[number] = outline{span{number, number}, true, []span{}, []string{}}
	}
	setFunction := func(function ast.Node, isInMain func(number int) bool) {
		whole := s.span(function.Pos(), function.End())
		for number := whole.First; number <= whole.Last; number++ {
			lines[number].Function, lines[number].InMain = whole, isInMain(number)
		}
	}
	ast.Inspect(s.tree, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			isMain := node.Recv == nil && node.Name.Name == "main"
			setFunction(node, func(int) bool { return isMain })
			return isMain
		case *ast.FuncLit:
			setFunction(node, func(number int) bool { return number == s.line(node.Pos()) })
			return false
		}
		return true
	})
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if parts := s.statementParts(node); len(parts) > 1 || len(parts) == 1 && parts[0].First < parts[0].Last {
			for number := parts[0].First; number <= parts[0].Last; number++ {
				lines[number].Statement = append(lines[number].Statement, parts...)
			}
		}
		return true
	})
	for _, name := range s.globalsWithValues() {
		line := &lines[s.line(name.Pos())]
		line.Defines = append(line.Defines, name.Name)
	}
	return lines[1:]
}

// statementParts returns the lines of a statement up to its first block, and for a switch then those of each case.
func (s source) statementParts(node ast.Node) []span {
	switch node := node.(type) {
	case *ast.BlockStmt, *ast.LabeledStmt, *ast.EmptyStmt:
		return nil
	case *ast.CaseClause:
		return []span{s.span(node.Case, node.Colon)}
	case *ast.CommClause:
		return []span{s.span(node.Case, node.Colon)}
	case *ast.SwitchStmt:
		return s.switchParts(node, node.Body)
	case *ast.TypeSwitchStmt:
		return s.switchParts(node, node.Body)
	case ast.Stmt:
		end := node.End()
		ast.Inspect(node, func(inner ast.Node) bool {
			block, isBlock := inner.(*ast.BlockStmt)
			if isBlock && block.Lbrace < end {
				end = block.Lbrace
			}
			return !isBlock
		})
		return []span{s.span(node.Pos(), end)}
	}
	return nil
}

func (s source) switchParts(statement ast.Stmt, body *ast.BlockStmt) []span {
	parts := []span{s.span(statement.Pos(), body.Lbrace)}
	for _, clause := range body.List {
		if isDefault := clause.(*ast.CaseClause).List == nil; !isDefault {
			parts = append(parts, s.statementParts(clause)...)
		}
	}
	return parts
}

// globalsWithValues returns the constants and variables outside of functions whose declarations give them a value.
func (s source) globalsWithValues() []*ast.Ident {
	var names []*ast.Ident
	ast.Inspect(s.tree, func(node ast.Node) bool {
		if spec, isValue := node.(*ast.ValueSpec); isValue && len(spec.Values) > 0 {
			names = append(names, spec.Names...)
		}
		_, isBlock := node.(*ast.BlockStmt)
		return !isBlock
	})
	return names
}
