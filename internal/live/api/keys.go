package api

import (
	"io"
	"net/http"
	"strings"
	"unicode/utf8"

	"raftviz/cluster/act"
	"raftviz/cluster/endpoint"
)

// serveKey serves raftexample's API.
func (h *handler) serveKey(w http.ResponseWriter, r *http.Request, body string) error {
	switch r.Method {
	case http.MethodPut:
		return h.put(w, r, body)
	case http.MethodGet:
		return h.get(w, r)
	}
	return h.changeMember(w, r, body)
}

// put serves PUT /KEY.
func (h *handler) put(w http.ResponseWriter, r *http.Request, value string) error {
	key, commit := act.CutParameter(r.RequestURI, act.WaitForCommit)
	switch {
	case key == "":
		return &endpoint.Invalid{Reason: "the key is empty"}
	case !utf8.ValidString(key):
		return &endpoint.Invalid{Reason: "the key is not UTF-8 text; percent-encode it"}
	case !utf8.ValidString(value):
		return &endpoint.Invalid{Reason: "the value is not UTF-8 text, and would be damaged by a snapshot, which is JSON; encode it, for example with base64"}
	}
	if _, isKey := h.keyWithParameter(r.RequestURI, key); isKey { // a GET of this URI must not return an older value
		if err := h.Put(r.Context(), r.RequestURI, value, commit); err != nil {
			return err
		}
	}
	if err := h.Put(r.Context(), key, value, commit); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// get serves GET /KEY.
func (h *handler) get(w http.ResponseWriter, r *http.Request) error {
	key, confirmed := act.CutParameter(r.RequestURI, act.Linearizable)
	value, found, err := h.Get(r.Context(), key, confirmed)
	// This comes after Get, so that the node has caught up. With the parameter twice, the key has it once.
	uri := strings.Replace(r.RequestURI, act.Linearizable+"&"+act.Linearizable, act.Linearizable, 1)
	if whole, isKey := h.keyWithParameter(uri, key); isKey && (!found || uri != r.RequestURI) {
		value, found = whole, true
	}
	switch {
	case err != nil:
		return err
	case !found:
		http.Error(w, "Failed to GET", http.StatusNotFound)
	default:
		_, _ = io.WriteString(w, value) // an error means that the client has gone
	}
	return nil
}

// keyWithParameter returns the value of a key that is the whole URI, with a parameter that key lacks. raftexample has no
// parameters, so it stores such keys. It looks into the last step, because a request to a lab would be a further command.
func (h *handler) keyWithParameter(uri, key string) (value string, found bool) {
	if uri == key {
		return "", false
	}
	n := h.node()
	if n == nil || n.KV.Database().Partial { // a part of etcd's database has an unknown value for each key
		return "", false
	}
	return n.KV.Get(uri)
}
