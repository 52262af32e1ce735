package rule

// Names returns the names of the rules of All.
func Names() []string { return (Every &^ Algorithm).Names() }
