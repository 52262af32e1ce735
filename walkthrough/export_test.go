package walkthrough

// ParseLinked is Parse for a lesson that has no file, because it comes from a link. Its Key depends on its text.
func ParseLinked(source string) (*Lesson, error) { return ParseLinkedAs("", source) }
