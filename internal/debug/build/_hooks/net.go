//go:build go1.26

package net

import (
	"io"
	"sync"
)

// raftvizWatcher gets the calls of one accepted socket. It has the methods of agent.Socket.
type raftvizWatcher = interface {
	BeginRead()
	EndRead(bytes int)
	BeginWrite(bytes int)
	EndWrite(unwrittenBytes int)
	BeforeClose()
}

// RaftvizAccept is agent.BeginAccept. It is nil in the plain build.
var RaftvizAccept func(port int) (end func(client string) raftvizWatcher)

// raftvizWatchers has the watchers by their *netFD.
var raftvizWatchers sync.Map

func (fd *netFD) watcher() raftvizWatcher {
	found, _ := raftvizWatchers.Load(fd)
	w, _ := found.(raftvizWatcher)
	return w
}

func (fd *netFD) accept() (*netFD, error) {
	local, isTCP := fd.laddr.(*TCPAddr)
	if !isTCP || RaftvizAccept == nil {
		return fd.raftvizaccept()
	}
	end := RaftvizAccept(local.Port)
	accepted, err := fd.raftvizaccept()
	client := ""
	if err == nil && accepted.raddr != nil {
		client = accepted.raddr.String()
	}
	if w := end(client); w != nil {
		raftvizWatchers.Store(accepted, w)
	}
	return accepted, err
}

func (fd *netFD) Read(p []byte) (n int, err error) {
	if w := fd.watcher(); w != nil {
		w.BeginRead()
		defer func() { w.EndRead(n) }()
	}
	return fd.raftvizRead(p)
}

func (fd *netFD) Write(p []byte) (n int, err error) {
	if w := fd.watcher(); w != nil {
		w.BeginWrite(len(p))
		defer func() { w.EndWrite(len(p) - n) }()
	}
	return fd.raftvizWrite(p)
}

func (fd *netFD) writeBuffers(v *Buffers) (n int64, err error) {
	if w := fd.watcher(); w != nil {
		size := 0
		for _, p := range *v {
			size += len(p)
		}
		w.BeginWrite(size)
		defer func() { w.EndWrite(size - int(n)) }()
	}
	return fd.raftvizwriteBuffers(v)
}

func (fd *netFD) closeWrite() error {
	if w := fd.watcher(); w != nil {
		w.BeforeClose()
	}
	return fd.raftvizcloseWrite()
}

func (fd *netFD) Close() error {
	if w := fd.watcher(); w != nil {
		w.BeforeClose()
		defer raftvizWatchers.Delete(fd)
	}
	return fd.raftvizClose()
}

// readFrom does not use sendfile or splice for a watched socket, because they bypass Write.
func (c *TCPConn) readFrom(r io.Reader) (int64, error) {
	if c.fd.watcher() != nil {
		return genericReadFrom(c, r)
	}
	return c.raftvizreadFrom(r)
}
