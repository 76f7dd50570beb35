// Package ids has the bug, among many forms of statement.
package ids

const step = 0 // constant

var last int

func Next() int {
	var unused struct {
		first  int
		second string
	}
	unused.second = `{
		text
	`
search:
	for _, each := range []int{
		1,
		2,
		3, // element
	} {
		switch {
		case each == 1:
			fallthrough
		default:
			if each < 0 {
				last-- // skipped
			} else if each > 1 &&
				unused.first == 0 {
				break search
			}
		}
	}
	last += step // bug
	return last
}
