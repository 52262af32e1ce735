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
// It changes Go's package net, so it also covers the listeners of libraries. The overlay includes that of watchSockets.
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
	changes := overlay{path: f.changed()}
	return changes, changes.watchSockets(filepath.Dir(path))
}

// watchSockets adds the hook with which the agent sees the server's end of its connections. The hook does nothing in the plain
// build. That build has it too, so that Go compiles net and its importers only once.
func (o overlay) watchSockets(dir string) error {
	net := &goPackage{Name: "net", Dir: dir, GoFiles: []string{"fd_posix.go", "fd_unix.go", "tcpsock_posix.go", "writev_unix.go"}}
	err := o.renameOriginals(hook{goPackage: net, replaced: []string{
		"*netFD.accept", "*netFD.Read", "*netFD.Write", "*netFD.writeBuffers", "*netFD.closeWrite", "*netFD.Close", "*TCPConn.readFrom",
	}})
	if err != nil {
		return say.Errorf("raftviz cannot follow the program's connections, because it does not know the package net of this Go: %w", err)
	}
	o[filepath.Join(dir, "raftviz_net.go")] = embedded("_hooks/net.go")
	return nil
}
