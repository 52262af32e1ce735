package pictures

func TestMotionChangesNoHandout(t *testing.T) {
	l, _ := smallLesson(t)
	export := func(a screen.Appearance) string {
		file := filepath.Join(t.TempDir(), "small.html")
		if err := (pictures.Picture{Width: 80, Height: 24, Appearance: a}).ExportLesson(t.Context(), l, true, true, file); err != nil {
			t.Fatal(err)
		}
		page, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(page)
	}
	if export(screen.Appearance{}) != export(screen.Appearance{NoMotion: true}) {
		t.Error("the handouts with and without motion differ")
	}
}

func TestOnlyTheTeachersHandoutHasTheSolution(t *testing.T) {
	t.Parallel()
	l, err := walkthrough.Parse("tasks.md", withTask)
	if err != nil {
		t.Fatal(err)
	}
	p := pictures.Picture{Width: 100, Height: 30, Appearance: screen.Appearance{Language: lang.English}}
	for _, answers := range []bool{true, false} {
		file := filepath.Join(t.TempDir(), "tasks.html")
		if err := p.ExportLesson(t.Context(), l, true, answers, file); err != nil {
			t.Fatal(err)
		}
		page, _ := os.ReadFile(file)
		for text, want := range map[string]bool{
			"Make n2 the leader.": true, "not allowed: snapshot": true, "<svg": true,
			"campaign 2": answers, "An election helps.": answers, "A higher term": answers, "Your moves": !answers,
		} {
			if strings.Contains(string(page), text) != want {
				t.Errorf("with answers=%v, the handout has %q: %v", answers, text, !want)
			}
		}
	}
}

func TestHandoutsListThePartsOfAGoal(t *testing.T) {
	t.Parallel()
	l := walkOf(openLesson(t, 80, 24, withTask).M).Lesson
	right := []int{-1, -1}
	worksheet, err := pictures.handout(lang.Of("en"), l, []string{"", ""}, right, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{string(worksheet), l.HandoutIn(say.Printer{}, right, func(int) string { return "" })} {
		if !strings.Contains(text, "the leader is n2") || !strings.Contains(text, "at every step: n3 is up") {
			t.Errorf("a part is missing:\n%s", text)
		}
	}
}
