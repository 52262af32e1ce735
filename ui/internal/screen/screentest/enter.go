package screentest

// Enter runs lines at the prompt. Unlike Do, it also works while a dialog or a menu is open, and a line may fail.
func (d *Driver[M]) Enter(lines ...string) {
	for _, line := range lines {
		d.Send(func() { d.OpenPrompt(line) })
		d.Press("enter")
	}
}
