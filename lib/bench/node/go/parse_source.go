// Reads the user's Go files with Go's own parser. GoParser.java builds and runs this program.
//
//	parse_source probes FILE...               the text of each file, with a probe before each statement
//	parse_source -lines=3,8 stalls FILE...    the text of each file, with a stall on each of these lines
//	parse_source outlines FILE...             for each line of each file, the function and the statement around it
//
// It prints a JSON object by file name. A file that cannot be read or parsed is left out.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"strconv"
	"strings"
)

// runtimeName is the name under which an edited file imports the patched runtime.
const runtimeName = "maelstromRuntime"

// stallCall sleeps briefly, as if a real scheduler had preempted the goroutine.
const stallCall = runtimeName + ".VirtualStallAtLine()"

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

// A stalledSource is the result for one file. GoParser.StalledSource describes its fields.
type stalledSource struct {
	Text  string `json:"text"`
	Lines []int  `json:"lines"`
}

func main() {
	lines := flag.String("lines", "", "the numbers of the lines to stall on, separated by commas")
	flag.Parse()
	results := map[string]interface{}{}
	for _, name := range flag.Args()[1:] {
		file, err := parse(name)
		if err != nil {
			continue
		}
		switch flag.Arg(0) {
		case "probes":
			results[name] = file.withProbes()
		case "stalls":
			results[name] = file.withStalls(strings.Split(*lines, ","))
		case "outlines":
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

func (s source) textOf(node ast.Node) string {
	return s.text[s.positions.Offset(node.Pos()):s.positions.Offset(node.End())]
}

// An editor adds calls of the patched runtime to a source. Positions always refer to the original text.
type editor struct {
	source
	characters []byte
	insertions []string // by the offset of the character that they precede
}

func (s source) edit() editor {
	return editor{s, []byte(s.text), make([]string, len(s.text)+1)}
}

func (e editor) insert(at token.Pos, code string) {
	e.insertions[e.positions.Offset(at)] += code
}

// insertCall inserts code that uses the runtime. The import shares the line of the package clause.
func (e editor) insertCall(at token.Pos, code string) {
	e.insertions[e.positions.Offset(e.tree.Name.End())] = fmt.Sprintf("; import %s %q", runtimeName, "runtime")
	e.insert(at, code)
}

func (e editor) overwrite(at token.Pos, character byte) {
	e.characters[e.positions.Offset(at)] = character
}

func (e editor) result() string {
	var edited strings.Builder
	for offset, code := range e.insertions {
		edited.WriteString(code)
		if offset < len(e.characters) {
			edited.WriteByte(e.characters[offset])
		}
	}
	return edited.String()
}

// withProbes returns a text that reports its executed lines to the patched runtime. All lines keep their numbers.
//
// One probe for each block would not do: a goroutine may wait within a block, and execute the rest in a later step, or
// never. So each statement gets one, and so does each case and each else.
func (s source) withProbes() string {
	e := s.edit()
	probe := func(at, reported token.Pos) {
		e.insertCall(at, fmt.Sprintf(" %s.VirtualLine(%q, %d);", runtimeName, s.positions.Name(), s.line(reported)))
	}
	probeEach := func(statements []ast.Stmt) {
		for _, statement := range statements {
			if at, unlabeled := callPlace(statement); allowsCallBefore(unlabeled) {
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
				e.insert(node.Else.Pos(), "{")
				probe(node.Else.Pos(), node.Else.Pos())
				e.insert(node.Else.End(), "}")
			}
		}
		return true
	})
	return e.result()
}

// allowsCallBefore reports whether an item of a block is code that runs. The items of a switch are its cases.
func allowsCallBefore(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
		return false
	}
	return true
}

// callPlace returns where a call before a statement goes, and the statement without its labels. The call follows the
// labels, so that a goto reaches it. But a label that break or continue can name must stay next to its statement.
func callPlace(statement ast.Stmt) (token.Pos, ast.Stmt) {
	labeled, isLabeled := statement.(*ast.LabeledStmt)
	if !isLabeled {
		return statement.Pos(), statement
	}
	switch labeled.Stmt.(type) {
	case *ast.ForStmt, *ast.RangeStmt, *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return labeled.Pos(), labeled.Stmt
	}
	return callPlace(labeled.Stmt)
}

// withStalls gives a stall to the first statement that begins on each of these lines. All lines keep their numbers.
func (s source) withStalls(lines []string) stalledSource {
	e := s.edit()
	isPending := map[string]bool{}
	for _, line := range lines {
		isPending[line] = true
	}
	stalled := []int{}
	ast.Inspect(s.tree, func(node ast.Node) bool {
		for _, statement := range statementsIn(node) {
			at, unlabeled := callPlace(statement)
			line := s.line(unlabeled.Pos())
			if isPending[strconv.Itoa(line)] && allowsCallBefore(unlabeled) {
				delete(isPending, strconv.Itoa(line))
				stalled = append(stalled, line)
				e.stall(at, unlabeled)
			}
		}
		return true
	})
	return stalledSource{e.result(), stalled}
}

func statementsIn(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.BlockStmt:
		return node.List
	case *ast.CaseClause:
		return node.Body
	case *ast.CommClause:
		return node.Body
	}
	return nil
}

// stall puts a stall before most statements. An update stalls between its read and its write instead, so that a data
// race can lose another goroutine's update. With shorter names:
//
//	n++         { value := n; value++; stall(); n = value }
//	n = f(n)    { value := n; value = f(n); stall(); n = value }
//	n += f()    { value := n +( f()); stall(); n = value }
//
// In each form, the value has the type of n. The last one differs, because Go calls f before it reads n.
func (e editor) stall(at token.Pos, statement ast.Stmt) {
	const value = "maelstromValue"
	target := e.updatedTarget(statement)
	if target == nil || !e.isRepeatable(target) {
		e.insertCall(at, stallCall+"; ")
		return
	}
	e.insert(at, "{ "+value+" := ")
	if assignment, isAssignment := statement.(*ast.AssignStmt); isAssignment && assignment.Tok != token.ASSIGN {
		equalsSign := assignment.TokPos + token.Pos(len(assignment.Tok.String())-1)
		e.overwrite(equalsSign, '(')
		e.insert(statement.End(), ")")
	} else {
		e.insert(target.End(), "; "+value)
	}
	e.insertCall(statement.End(), fmt.Sprintf("; %s; %s = %s }", stallCall, e.textOf(target), value))
}

// updatedTarget returns the one variable, field or element that a statement reads and then writes, or else nil.
func (s source) updatedTarget(statement ast.Stmt) ast.Expr {
	switch statement := statement.(type) {
	case *ast.IncDecStmt:
		return statement.X
	case *ast.AssignStmt:
		target := statement.Lhs[0]
		if len(statement.Lhs) > 1 || statement.Tok == token.DEFINE || s.textOf(target) == "_" {
			return nil
		}
		isTarget := func(node ast.Node) bool { return s.textOf(node) == s.textOf(target) }
		if statement.Tok != token.ASSIGN || contains(statement.Rhs[0], isTarget) {
			return target
		}
	}
	return nil
}

// isRepeatable reports whether a copy of an expression would add neither a side effect nor a line.
func (s source) isRepeatable(expression ast.Expr) bool {
	return !strings.Contains(s.textOf(expression), "\n") && !contains(expression, isCallOrReceive)
}

func isCallOrReceive(node ast.Node) bool {
	_, isCall := node.(*ast.CallExpr)
	unary, isUnary := node.(*ast.UnaryExpr)
	return isCall || isUnary && unary.Op == token.ARROW
}

// contains reports whether an expression, or any expression within it, matches.
func contains(expression ast.Expr, matches func(ast.Node) bool) bool {
	found := false
	ast.Inspect(expression, func(node ast.Node) bool {
		if _, isExpression := node.(ast.Expr); isExpression && matches(node) {
			found = true
		}
		return !found
	})
	return found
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
