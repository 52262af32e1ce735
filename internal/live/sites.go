package live

import (
	"net"
	"net/http"
	"net/url"
	"strings"

	"raftviz/cluster/act"
)

// RefuseOtherSites returns a handler that protects h from web pages of other sites. Such pages can
// send requests through a browser on this machine. The handler refuses their writes, and their reads
// of reserved paths, which can be expensive.
//
// On a loopback address, it also refuses host names that can belong to another site (DNS rebinding),
// unless ours reports that the name belongs to this cluster. If ours is nil, no name does.
func RefuseOtherSites(h http.Handler, ours func(name string) bool) http.Handler {
	protection := http.NewCrossOriginProtection()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		at, _ := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
		if name := (&url.URL{Host: r.Host}).Hostname(); at != nil && at.IP.IsLoopback() && foreign(name) && (ours == nil || !ours(name)) {
			http.Error(w, "this host name is not allowed for a loopback address; use localhost or the address", http.StatusMisdirectedRequest)
			return
		}
		checked := *r
		if act.IsReservedURI(r.URL.Path) {
			checked.Method = http.MethodPost // protection allows every GET
		}
		if protection.Check(&checked) != nil {
			http.Error(w, "a page of another site sent this request; only programs and pages of this address can do that", http.StatusForbidden)
			return
		}
		h.ServeHTTP(w, r)
	})
}

// foreign reports whether a host name can belong to another site. Such a name has a dot, is not an
// IP address, and does not end in .localhost.
func foreign(name string) bool {
	return strings.Contains(name, ".") && net.ParseIP(name) == nil && !strings.HasSuffix(strings.ToLower(name), ".localhost")
}
