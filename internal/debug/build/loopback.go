package build

import (
	"os"
	"path/filepath"

	"raftviz/cluster/say"
)

// toLoopback is the new first statement of the function with which package net makes each internet socket. toLocal returns
// ::1 for a network such as tcp6, and 127.0.0.1 for the others.
const toLoopback = `if mode == "listen" && laddr.isWildcard() { laddr = laddr.toLocal(net) };`

// bindToLoopback returns an overlay with which a listener without a host, or with an unspecified one, gets a loopback address.
// It changes Go's package net, so it also covers the listeners of libraries.
func (b *builder) bindToLoopback() (overlay, error) {
	root := b.settings.GOROOT
	if b.settings.isCached(root) { // Go has downloaded this toolchain: see reachModules
		root = filepath.Join(b.work, "goroot")
		if err := os.Symlink(b.settings.GOROOT, root); err != nil && !os.IsExist(err) {
			return nil, err
		}
		b.toolchain = root
	}
	path := filepath.Join(root, "src", "net", "ipsock_posix.go")
	f, err := parseFile(path, path)
	if err != nil || functionsOf(f.File)["internetSocket"] == nil {
		return nil, say.Errorf("raftviz cannot bind the program to loopback, because it does not know the package net of the Go in %s", b.settings.GOROOT)
	}
	f.insert(functionsOf(f.File)["internetSocket"].Body.Lbrace+1, toLoopback)
	return overlay{path: f.changed()}, nil
}
