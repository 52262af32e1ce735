package diagnose

import (
	"slices"
	"strings"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/internal/facts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// certificates finds connections that failed because of TLS. The error is certain evidence.
func certificates(h *history) (all []Incident) {
	failed := slices.DeleteFunc(h.All(evidence.RejectedConnection, evidence.PeerUnreachable, evidence.PeerInactive, evidence.UnknownError), func(i int) bool {
		return !isTLS(h.Text(i).Reason) || h.Is(i, evidence.UnknownError) && h.LifeOf(i).Fatal != facts.None
	})
	for _, lines := range h.episodes(failed, sameMistake) {
		// One side logs the error (x509), and the other side often only "bad certificate".
		exact := slices.IndexFunc(lines, func(i int) bool { return strings.Contains(h.Text(i).Reason, "x509: ") })
		line := lines[max(exact, 0)]
		in, _ := h.measured(Certificates, lines)
		clause, explanation := tlsFault(h.Text(line).Reason)
		in.Headline = say.New("TLS connections of %v failed from %v on: %s", in.Member, h.clock(in.Begin), clause)
		in.Explanation, in.Because, in.weight = explanation, []Reason{h.quote(line)}, harmful
		in.LookAt = texts(say.New("the certificates of both sides: `openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage -in FILE`. With kubeadm: `kubeadm certs check-expiration`"))
		if host := h.Text(line).Addresses; host != "" {
			in.Because[0].Text = say.New("a connection from %s failed: %s", host, h.reason(line))
		}
		if exact >= 0 && in.status != over {
			in.weight = lasting
		}
		in.affected = h.sorted(func(id view.NodeID) bool {
			return slices.ContainsFunc(lines, func(i int) bool { return h.Lines[i].Peer == id })
		})
		if in.affected == nil {
			in.span = facts.Span{From: -1, To: -1} // the certificate of a client explains nothing between members
		}
		all = append(all, in)
	}
	return all
}

// isTLS reports whether a connection failed because of certificates or TLS.
func isTLS(reason string) bool {
	return strings.Contains(reason, "x509: ") || strings.Contains(reason, "tls: ")
}

// tlsFault returns the end of the headline and the explanation for an error of a TLS connection. The explanation can be
// nil.
func tlsFault(reason string) (clause, explanation *say.Text) {
	has := func(part string) bool { return strings.Contains(reason, part) }
	switch {
	case has("is before"):
		return say.New("a certificate is not valid yet"), say.New("the clock of this host is behind, or the clock of the host that made the certificate was ahead")
	case has("expired"):
		return say.New("a certificate has expired"), say.New("connections are refused until the member or client has a new certificate")
	case has("unknown authority"):
		return say.New("a certificate comes from an unknown authority"), say.New("the two sides have different files for --trusted-ca-file or --peer-trusted-ca-file")
	case has("certificate is valid for"), has("SANs"), has("any of DNSNames"), has("doesn't contain any IP"):
		return say.New("a certificate does not have the address of its host"), say.New("the subjectAltName of the certificate must have the name or IP address that is in the URL")
	case has("bad certificate"):
		return say.New("the other side does not accept the certificate"), say.New("the log of the other side says why: the certificate has expired, comes from an unknown authority, or does not have the address")
	case has("does not look like a TLS"):
		return say.New("the other side does not use TLS"), say.New("a URL begins with http://, but the port expects https://")
	}
	return say.New("a TLS handshake failed"), nil
}
