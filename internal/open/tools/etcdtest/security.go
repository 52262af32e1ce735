//go:build linux

package etcdtest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"net"
	"os"
	"path/filepath"
	"time"
)

// Certificate is a kind of peer certificate.
type Certificate int

const (
	// Valid is accepted by the other members.
	Valid Certificate = iota
	// Expired was valid until an hour ago.
	Expired
	// Foreign is signed by an authority that the other members do not know.
	Foreign
)

// Login is the value of ETCDCTL_USER after EnableAuth.
const Login = user + ":" + password

const (
	user, password = "root", "loopback"
	authorityFile  = "ca.pem"
	tokenKeyFile   = "token.key"
)

// signer is a certificate with its private key.
type signer struct {
	certificate *x509.Certificate
	key         *ecdsa.PrivateKey
}

// writeSecrets writes the files that all members share.
func (c *Cluster) writeSecrets() {
	if c.PeerTLS {
		c.authority = c.newAuthority("cluster")
		c.writePEM(authorityFile, &pem.Block{Type: "CERTIFICATE", Bytes: c.authority.certificate.Raw})
	}
	if c.Auth {
		c.check(os.WriteFile(filepath.Join(c.Dir, tokenKeyFile), []byte(rand.Text()), 0o644))
	}
}

// SecurityFlags returns the flags of etcd for Config.PeerTLS and Config.Auth. Their paths are relative to Config.Dir.
func (m *Member) SecurityFlags() (flags []string) {
	if m.cluster.PeerTLS {
		flags = append(flags, "--peer-client-cert-auth", "--peer-trusted-ca-file="+authorityFile,
			"--peer-cert-file="+m.Name+".pem", "--peer-key-file="+m.Name+".pem")
	}
	if m.cluster.Auth {
		// A signed token stays valid after a restart. So Status works without a quorum, which a new login needs.
		flags = append(flags, "--auth-token=jwt,sign-method=HS256,ttl=1h,priv-key="+tokenKeyFile, "--bcrypt-cost=4")
	}
	return flags
}

// EnableAuth turns on authentication, through a member that has a quorum. Call and Ctl log in from then on.
func (m *Member) EnableAuth() {
	c := m.cluster
	c.check(m.Call("auth/user/add", Object{"name": user, "password": password}, nil))
	c.check(m.Call("auth/role/add", Object{"name": "root"}, nil))
	c.check(m.Call("auth/user/grant", Object{"user": user, "role": "root"}, nil))
	c.check(m.Call("auth/enable", Object{}, nil))
	var response struct{ Token string }
	c.check(m.Call("auth/authenticate", Object{"name": user, "password": password}, &response))
	c.token.Store(&response.Token)
}

// SetCertificate replaces the peer certificate. etcd reads the file again for each new connection.
func (m *Member) SetCertificate(kind Certificate) {
	c := m.cluster
	authority, end := c.authority, time.Now().Add(time.Hour)
	switch kind {
	case Expired:
		end = time.Now().Add(-time.Hour)
	case Foreign:
		authority = c.newAuthority("other")
	}
	own := c.sign(authority, &x509.Certificate{
		Subject: pkix.Name{CommonName: m.Name}, NotAfter: end,
		// etcd also checks the address from which a peer connects. On loopback, this is 127.0.0.1.
		IPAddresses: []net.IP{net.ParseIP(m.host), net.IPv4(127, 0, 0, 1)},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	})
	key, err := x509.MarshalECPrivateKey(own.key)
	c.check(err)
	c.writePEM(m.Name+".pem", &pem.Block{Type: "CERTIFICATE", Bytes: own.certificate.Raw}, &pem.Block{Type: "EC PRIVATE KEY", Bytes: key})
}

func (c *Cluster) newAuthority(name string) *signer {
	return c.sign(nil, &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotAfter: time.Now().Add(time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	})
}

// sign makes a key and its certificate. Without an authority, the certificate signs itself.
func (c *Cluster) sign(authority *signer, template *x509.Certificate) *signer {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	c.check(err)
	template.NotBefore = time.Now().Add(-24 * time.Hour)
	if authority == nil {
		authority = &signer{template, key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, authority.certificate, key.Public(), authority.key)
	c.check(err)
	certificate, err := x509.ParseCertificate(der)
	c.check(err)
	return &signer{certificate, key}
}

// writePEM replaces a file at once, because a member may read it at any time. A member of another user can read it too.
func (c *Cluster) writePEM(name string, blocks ...*pem.Block) {
	var text []byte
	for _, b := range blocks {
		text = append(text, pem.EncodeToMemory(b)...)
	}
	path := filepath.Join(c.Dir, name)
	c.check(os.WriteFile(path+".new", text, 0o644))
	c.check(os.Rename(path+".new", path))
}
