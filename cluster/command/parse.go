package command

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// MaxLine is the maximum length of a line, in bytes.
const MaxLine = 64 << 10

// Args has the values of a command's arguments. The key is the Word of the Param, or its Key, or its
// Name: the first of them that is not empty. Parse also sets the arguments that the user left out. The
// methods panic if the argument has another type.
type Args map[string]any

// Node returns the number of a node. 0 means "all", or that the user gave no node.
func (a Args) Node(key string) view.NodeID { return a[key].(view.NodeID) }

// Int returns the value of an argument that is a number.
func (a Args) Int(key string) int { return a[key].(int) }

// Bool returns the value of a flag, or of an option that is true or false.
func (a Args) Bool(key string) bool { return a[key].(bool) }

// Text returns the value of an argument that is a text.
func (a Args) Text(key string) string { return a[key].(string) }

// Command is a parsed line. The zero value is a blank line or a comment.
type Command struct {
	Spec *Spec
	Args Args
}

// Parser reads the lines that are for one cluster. The zero value is for a cluster whose members
// have no names.
type Parser struct {
	// View is the state of the cluster. It says which members a line can name: see view.View.Find. It
	// is nil for the zero value. A cluster command replaces it.
	View *view.View
}

// Parse reads one line with the zero Parser.
func Parse(line string) (Command, error) { return new(Parser).Parse(line) }

// Parse reads one line. It returns the zero Command for a blank line and for a comment. The
// error is one line and says what is allowed.
func (p *Parser) Parse(line string) (Command, error) {
	c, err := p.parse(line)
	if err == nil {
		return c, nil
	}
	typed := p.Split(line, true)
	if len(typed) > 1 {
		return c, say.Errorf("the line has several commands; write each on a line of its own, without the semicolon")
	}
	return p.parse(typed[0])
}

// Split returns the commands of a typed line, such as "put x 1; settle", in the form that Parse reads. Outside quotes, each
// space of Unicode separates words. A line that parses only as a whole is one command.
//
// If isSaved is set, a line that parses is never split, because Command.String does not quote semicolons or such spaces.
func (p Parser) Split(line string, isSaved bool) []string {
	if !strings.ContainsAny(line, semicolons+otherSpaces) {
		return []string{line}
	}
	whole, err := p.parse(line)
	commands := p.splitAtSemicolons(withOrdinarySpaces(line))
	if err != nil {
		return commands
	}
	isFreeText := whole.Spec == nil || whole.Spec.readsLine() // a comment, or a command that takes the rest of the line
	if isSaved || isFreeText || slices.ContainsFunc(commands, p.isWrong) {
		return []string{line}
	}
	return commands
}

// splitAtSemicolons splits a line only after a whole command, so a value or a condition can have a semicolon.
func (p *Parser) splitAtSemicolons(line string) (commands []string) {
	start := 0
	for _, at := range semicolonAndWord.FindAllStringSubmatchIndex(line, -1) {
		before, word := line[start:at[0]], line[at[2]:at[3]]
		isInValue := word != "" && findTyped(word) == nil
		if !isInValue && !p.isWrong(before) && p.isWrong(before+" '") { // only a comment or a note takes an open quote
			commands, start = append(commands, strings.TrimSpace(before)), at[2]
		}
	}
	return append(commands, strings.TrimSpace(line[start:]))
}

func (p *Parser) isWrong(line string) bool {
	_, err := p.parse(line)
	return err != nil
}

func (p *Parser) parse(line string) (Command, error) {
	line = strings.Trim(line, blanks+"\r\n")
	if line == "" || line[0] == '#' {
		return Command{}, nil
	}
	if err := checkText(line); err != nil {
		return Command{}, err
	}
	name, rest := cutName(line)
	spec := findTyped(name)
	if spec == nil {
		return Command{}, say.Errorf("unknown command %q; %s", say.Excerpt(name), suggestion(line))
	}
	args, err := spec.parse(rest, p.View, name != strings.ToLower(name))
	if err != nil {
		return Command{}, say.Errorf("%s: %w", name, err)
	}
	c := Command{spec, args}
	if c.StartsCluster() {
		p.View = &view.View{Names: Settings(args).NamesByID()}
	}
	return c, nil
}

// checkText returns an error unless the line is text without control characters.
func checkText(line string) error {
	switch {
	case len(line) > MaxLine:
		return say.Errorf("the line is %d bytes long; at most %d are allowed", len(line), MaxLine)
	case !utf8.ValidString(line):
		return say.Errorf("the line is not UTF-8 text")
	}
	for _, r := range line {
		if unicode.IsControl(r) && r != '\t' {
			return say.Errorf("the line has the control character %q; a command is one line of text", r)
		}
	}
	return nil
}

// cutName returns the first word of a line, and the text after it.
func cutName(line string) (name, rest string) {
	if i := strings.IndexAny(line, blanks); i >= 0 {
		return line[:i], line[i+1:]
	}
	return line, ""
}

// parse reads the text after the command's name. anyCase is as in argReader.
func (s *Spec) parse(rest string, v *view.View, anyCase bool) (Args, error) {
	r := argReader{spec: s, view: v, anyCase: anyCase, params: s.Params, args: make(Args, len(s.Params))}
	for _, p := range s.Params {
		if p.Optional {
			r.args[p.key()] = p.fallback()
		}
	}
	if s.readsLine() {
		if !s.Params[0].Type.asTyped {
			rest = say.NarrowCode(rest)
		}
		value, after, err := s.Params[0].Type.readLine(rest, v)
		if err != nil {
			return nil, err
		}
		r.args[s.Params[0].key()], r.params, rest = value, s.Params[1:], after
	}
	var err error
	if r.words, err = Split(cutComment(rest, shellParts)); err != nil {
		return nil, err
	}
	if err := r.readAnyNotation(); err != nil || s.checkArgs == nil {
		return r.args, err
	}
	return r.args, s.checkArgs(s, r.args)
}

// readsLine reports whether the first argument is not made of words, such as a condition. See
// Type.readLine.
func (s *Spec) readsLine() bool { return len(s.Params) > 0 && s.Params[0].Type.readLine != nil }

// argReader reads the words of a line into arguments.
type argReader struct {
	spec   *Spec
	params []Param
	args   Args
	// words are the words that are not read yet.
	words []string
	// view is as in Parser.
	view *view.View
	// anyCase allows capitals in fixed words, such as VIA. It is set if the command's name has capitals. In other lines,
	// such a word can be a value.
	anyCase bool
}

// beginsWithNounOfNode reports whether the first argument is a node, and has a noun before it, as in "crash node 2".
func (s *Spec) beginsWithNounOfNode(words []string) bool {
	takesNode := len(s.Params) > 0 && (s.Params[0].Name == "N" || s.Params[0].Name == "N|all")
	return takesNode && len(words) > 1 && slices.Contains([]string{"node", "member", "server"}, strings.ToLower(words[0]))
}

// readAnyNotation is read. If the words are wrong, it tries Spec.respell.
func (r *argReader) readAnyNotation() error {
	words := r.words
	err := r.read()
	if err != nil && r.spec.beginsWithNounOfNode(words) {
		r.words = words[1:]
		return r.read()
	}
	if err == nil || r.spec.respell == nil {
		return err
	}
	if r.words = r.spec.respell(words); r.words == nil {
		return err
	}
	return r.read()
}

// read reads the positional arguments, then the others in any order.
func (r *argReader) read() error {
	for _, p := range r.params {
		if !p.positional() || p.Optional && (len(r.words) == 0 || r.named() != nil) {
			continue
		}
		if err := r.value(p); err != nil {
			return err
		}
	}
	var given []string
	for len(r.words) > 0 {
		p := r.named()
		switch {
		case p == nil:
			return say.Errorf("unexpected %q; usage: %s", say.Excerpt(r.words[0]), r.spec.Usage())
		case slices.Contains(given, p.key()):
			return say.Errorf("%s is given twice; once is allowed", p.key())
		case p.Key != "":
			_, signBytes := utf8.DecodeRuneInString(r.words[0][len(p.Key):])
			r.words[0] = r.words[0][len(p.Key)+signBytes:]
		case p.isFlag():
			r.words[0] = "true"
		default:
			r.words = r.words[1:]
		}
		given = append(given, p.key())
		if p.isThreshold {
			r.args[thresholdsKey] = true
		}
		if err := r.value(*p); err != nil {
			return err
		}
	}
	for _, p := range r.params {
		if _, has := r.args[p.key()]; !has {
			return missing(p.key()+" "+p.Name, r.spec.Usage())
		}
	}
	return nil
}

// named returns the argument that the next word names, nil for none.
func (r *argReader) named() *Param {
	word := say.Narrow(r.words[0])
	if r.anyCase {
		word = strings.Map(lowerASCII, word)
	}
	for i, p := range r.params {
		if p.isNamedBy(word) {
			return &r.params[i]
		}
	}
	return nil
}

// lowerASCII is unicode.ToLower for ASCII only, so that a word keeps its length in bytes.
func lowerASCII(r rune) rune {
	if r > unicode.MaxASCII {
		return r
	}
	return unicode.ToLower(r)
}

// value reads the value of an argument.
func (r *argReader) value(p Param) error {
	if len(r.words) == 0 {
		return missing(p.Name, r.spec.Usage())
	}
	words := r.words
	if !p.Type.asTyped {
		words = say.Each(words, say.Narrow)
	}
	if p.Type.names && r.view != nil {
		words = replaceMembers(words, r.view)
	}
	value, n, err := r.readWithRoles(p.Type, words)
	if err != nil && r.anyCase && !p.Type.asTyped {
		value, n, err = r.readWithRoles(p.Type, say.Each(words, strings.ToLower))
	}
	if err != nil {
		return say.Errorf("%s %w", p.subject(r.words[:n]), err)
	}
	r.args[p.key()], r.words = value, r.words[n:]
	return nil
}

// missing returns the error for an argument that is not in the line.
func missing(argument, usage string) error {
	return say.Errorf("%s is missing; usage: %s", argument, usage)
}

// Do runs the command on the newest step of the lab. output is nil if the command prints nothing. It
// can be set together with an error.
func (c Command) Do(l *cluster.Lab) (output say.Sayer, err error) {
	whole := c.Whole()
	args, _ := whole.Spec.resolveRoles(whole.Args, l.View) // Run has the same error, and can change the roles
	if c.Spec.Run != nil {
		err = c.Spec.Run(l, c.Args)
	}
	if err == nil && whole.Spec.remark != nil {
		return whole.Spec.remark(l.View(), args), nil
	}
	if c.Spec.Look == nil {
		return nil, err
	}
	output, lookErr := c.Spec.Look(l, l.Len()-1, c.Args)
	return output, cmp.Or(err, lookErr)
}

// Replay runs the command again, and stops it after this number of steps, at least 1. It then returns
// nil, or a *cluster.Violated if the last step violates a safety property.
func (c Command) Replay(l *cluster.Lab, steps int) error {
	return act.RunSteps(l.Sim, steps, func() error { return c.Spec.Run(l, c.Args) })
}

// String returns the command's canonical text, without arguments that have their defaults.
// Parse reads it back to an equal Command.
func (c Command) String() string { return c.text(false, nil) }

// Full returns the canonical text with the defaults.
func (c Command) Full() string { return c.text(true, nil) }

// Naming is String with the names of the members in place of their numbers.
func (c Command) Naming(names view.Names) string { return c.text(false, names) }

func (c Command) text(defaults bool, names view.Names) string {
	if c.Spec == nil {
		return ""
	}
	words := []string{c.Spec.Name}
	for _, p := range c.Spec.Params {
		arg, isSet := c.Args[p.key()]
		if !isSet && p.Optional { // a program has made the Args, before there was this Param
			arg = p.fallback()
		}
		value := p.Type.write(arg)
		if p.Type.names && c.Args[rolesKey] != nil {
			value = restoreRoles(value)
		}
		isDefault := p.Optional && value == p.Type.write(p.fallback())
		if p.Type.names && names != nil {
			value = insertNames(value, names)
		}
		if !isDefault || defaults && p.Default != nil {
			words = append(words, p.with(value))
		}
	}
	return strings.Join(words, " ")
}

// StartsCluster reports whether this is the command "cluster".
func (c Command) StartsCluster() bool { return c.Spec.Does(startsCluster) }
