package diagnose

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// certificates finds connections that failed because of TLS. The error is certain evidence, and says whose certificate
// was refused. The mistake of a client is a notice.
func certificates(h *history) (all []Incident) {
	for _, t := range h.TLSFaults {
		if t.Owner == 0 && h.isEcho(t) {
			continue
		}
		// One side logs the error (x509), and the other side often only "bad certificate".
		line := t.Lines[max(slices.IndexFunc(t.Lines, func(i int) bool { return strings.Contains(h.Text(i).Reason, "x509: ") }), 0)]
		in, _ := h.measured(Certificates, t.Lines)
		fault := tlsFaultOf(h.Text(line).Reason, h.refusedSide(t, line))
		in.Member, in.weight = t.Owner, harmful
		in.Headline = say.New("TLS connections of %v failed from %v on: %s", h.Lines[line].Member, h.clock(in.Begin), fault.clause)
		in.Explanation, in.Because, in.LookAt = fault.explanation, []Reason{h.quote(line)}, texts(fault.lookAt)
		if host := h.Text(line).Addresses; host != "" {
			in.Because[0].Text = say.New("a connection from %s failed: %s", host, h.reason(line))
		}
		switch {
		case t.BetweenPeers && t.Owner != 0:
			h.describePeerFault(&in, t, fault)
		case h.isOfClient(t):
			in.Headline = say.New("a client could not connect to %v at %v: %s", h.Lines[line].Member, h.clock(in.Begin), fault.clause)
			in.weight = notice
			if fault.needsRenewal && t.Length() > longQuiet {
				in.weight = warning // a program that has worked is locked out
			}
		}
		all = append(all, in)
	}
	return all
}

// isEcho reports whether the connections that a member refused are those of a member with a known fault.
func (h *history) isEcho(t *facts.TLSFault) bool {
	return h.Text(t.Lines[0]).Port != evidence.ClientPort && slices.ContainsFunc(h.TLSFaults, func(other *facts.TLSFault) bool {
		reach := other.Reach(h.Facts)
		return other.BetweenPeers && other.Owner != 0 && reach.From <= t.From && t.To <= reach.To
	})
}

// isOfClient reports whether the other side of a fault was a client. Old versions do not name the port. Then a leader and
// the lack of complaints show that the members had their connections.
func (h *history) isOfClient(t *facts.TLSFault) bool {
	first := t.Lines[0]
	if t.BetweenPeers || !h.Is(first, evidence.RejectedConnection) {
		return false
	}
	if h.Text(first).Port == evidence.ClientPort || strings.Contains(h.Text(first).Reason, noCertificate) {
		return true
	}
	if strings.Contains(h.Text(first).Reason, unknownSender) { // only the peer port checks the address of the other side
		return false
	}
	leader, _ := h.LeaderOf(h.LifeOf(first), t.To)
	return leader != 0 && !slices.ContainsFunc(h.everyone(), func(id view.NodeID) bool { return h.BreaksTo(id, t.From, t.To+maxQuiet) != nil })
}

// refusedSide names the side whose certificate or setting was refused.
func (h *history) refusedSide(t *facts.TLSFault, line int) *say.Text {
	if t.Owner != 0 {
		return say.New("%v", t.Owner)
	}
	if host := h.Text(line).Addresses; host != "" {
		return say.New("%s", host)
	}
	return say.New("the other side")
}

func (h *history) describePeerFault(in *Incident, t *facts.TLSFault, fault tlsFault) {
	in.Headline = say.New("TLS connections of %v failed from %v on: %s", t.Owner, h.clock(in.Begin), fault.clause)
	in.span, in.status = t.Reach(h.Facts), unsettled
	in.affected = h.sorted(func(id view.NodeID) bool {
		return slices.ContainsFunc(t.Lines, func(i int) bool { return h.Lines[i].Peer == id || h.Lines[i].Member == id })
	})
	owner := h.LifeAt(t.Owner, t.To)
	unpublished := h.First(h.During(owner, t.From, t.To), evidence.NotPublished)
	if t.Back != facts.None {
		in.End, in.status = h.Time(t.Back), over
		if unpublished != facts.None {
			in.Because = append(in.Because, Reason{say.New("%v found no quorum after its start, and served no clients", t.Owner), h.source(unpublished)})
		}
		in.Because = append(in.Because, Reason{say.New("%v had a connection to %v again at %v", h.Lines[t.Back].Member, h.Lines[t.Back].Peer, h.at(t.Back)), h.source(t.Back)})
		return
	}
	in.weight = lasting
	if h.failsAtEnd(t) {
		in.End, in.status = 0, ongoing
	}
	if unpublished == facts.None || owner.Published != facts.None {
		return
	}
	start := say.New("%v found no quorum after its start, and served no clients", t.Owner)
	if owner.Verbose || in.status == ongoing {
		start = say.New("%v could not finish its start, so it serves no clients", t.Owner)
	}
	in.Because = append(in.Because, Reason{start, h.source(unpublished)})
}

// failsAtEnd reports whether a fault without a later stream lasts at the end of the logs. If a log would not show a
// new stream, a connection must have failed at the very end.
func (h *history) failsAtEnd(t *facts.TLSFault) bool {
	return slices.ContainsFunc(t.Lines, func(i int) bool {
		age := h.End - h.Time(i)
		if h.WouldShowStream(i) {
			return age < aftermath
		}
		return age < facts.Moment && h.IsFresh(i)
	})
}

// tlsFault is the meaning of an error of a TLS connection.
type tlsFault struct {
	// clause is the end of the headline. explanation can be nil.
	clause, explanation, lookAt *say.Text
	// needsRenewal is set if the fault can appear without anybody's mistake.
	needsRenewal bool
}

// noCertificate is a part of the error about a client without a certificate.
const noCertificate = "didn't provide a certificate"

// tlsFaultOf returns the meaning of an error. who is the side that was refused.
func tlsFaultOf(reason string, who *say.Text) tlsFault {
	has := func(parts ...string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(reason, part) })
	}
	f := tlsFault{lookAt: say.New("the certificates of both sides: `openssl x509 -noout -dates -ext subjectAltName,extendedKeyUsage -in FILE`. With kubeadm: `kubeadm certs check-expiration`")}
	switch {
	case has(unknownSender):
		return senderFault(reason, who)
	case has("is before"):
		f.clause, f.explanation = say.New("the certificate of %s is not valid yet", who), say.New("the clock of this host is behind, or the clock of the host that made the certificate was ahead")
	case has("is after"):
		f.clause, f.explanation = say.New("the certificate of %s has expired", who), say.New("connections are refused until the member or client has a new certificate")
		f.needsRenewal = true
	case has("expired"):
		f.clause, f.explanation = say.New("the certificate of %s has expired or is not valid yet", who), say.New("the line does not say which. Compare the dates of the certificate with the clocks of both hosts")
		f.needsRenewal = true
	case has("unknown authority", "unknown certificate authority"):
		f.clause, f.explanation = say.New("the certificate of %s comes from an unknown authority", who), say.New("the two sides have different files for --trusted-ca-file or --peer-trusted-ca-file")
	case has("certificate is valid for", "SANs", "doesn't contain any IP"):
		f.clause, f.explanation = say.New("the certificate of %s does not have the address of its host", who), say.New("the subjectAltName of the certificate must have the name or IP address that is in the URL")
	case has("incompatible key usage"):
		f.clause, f.explanation = say.New("the certificate of %s is not made for this use", who), say.New("a member needs a certificate with both serverAuth and clientAuth")
	case has("bad certificate"):
		f.clause, f.explanation = say.New("the other side does not accept the certificate of %s", who), say.New("the log of the other side says why: the certificate has expired, comes from an unknown authority, or does not have the address")
		f.needsRenewal = true
	case has(noCertificate, "certificate required"):
		f.clause, f.lookAt = say.New("%s sent no certificate", who), say.New("the flags of that side: --cert and --key of etcdctl, or --peer-cert-file and --peer-key-file of a member")
	case has("does not look like a TLS", "HTTP response to HTTPS client"):
		f.clause, f.explanation = say.New("%s does not use TLS", who), say.New("one side uses http://, and the other one https://. The certificates are not the reason")
		f.lookAt = say.New("the URLs of the clients, and the peer URLs in `etcdctl member list`. Members use the stored peer URLs, which only `etcdctl member update` changes")
	default:
		f.clause = say.New("a TLS handshake with %s failed", who)
	}
	return f
}

// unknownSender is a part of the error about a peer whose address DNS does not give for a name in its certificate.
const unknownSender = "any of DNSNames"

// failedLookup matches the last error of DNS, which etcd adds to that error (transport.checkCertSAN).
var failedLookup = regexp.MustCompile(`\] \(lookup (\S+?):? `)

// senderFault is tlsFaultOf for unknownSender. etcd first looks up the address, and then each name. So if the last error is
// about the address, all names without a wildcard were resolved.
func senderFault(reason string, who *say.Text) tlsFault {
	lookup := failedLookup.FindStringSubmatch(reason)
	if lookup == nil || isReverseLookup(lookup[1]) {
		return tlsFault{
			clause:      say.New("the certificate of %s does not have the address of its host, or a name that DNS resolves to it", who),
			explanation: say.New("a member compares the sender's address with the addresses of these names. A DNS record is old or missing, the connection passes NAT or a proxy, or the certificate lacks the sender's name"),
			lookAt:      say.New("`getent hosts NAME` for each name, on the host that wrote the line. A name with a wildcard needs a reverse record"),
		}
	}
	return tlsFault{
		clause:      say.New("the DNS lookup of %s failed", lookup[1]),
		explanation: say.New("a member checks the sender's address by resolving the names in the sender's certificate. If %s is the sender's name, the fault is in DNS", lookup[1]),
		lookAt:      say.New("the name server, and `getent hosts NAME` for each name, on the host that wrote the line"),
	}
}

func isReverseLookup(name string) bool {
	_, err := netip.ParseAddr(name)
	name = strings.TrimSuffix(name, ".")
	return err == nil || strings.HasSuffix(name, ".in-addr.arpa") || strings.HasSuffix(name, ".ip6.arpa")
}
