package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"sync"
	"time"
)

const (
	leaseDuration = 3 * time.Second
	account       = "/var/run/secrets/kubernetes.io/serviceaccount/"
)

// An object has the fields of a Lease, a Pod and a PodList that the election reads.
type object struct {
	Metadata struct {
		Name, ResourceVersion string
		Labels                map[string]string
	}
	Spec   struct{ LeaseTransitions int }
	Status struct{ PodIP string }
	Items  []object
}

// An election makes the member that holds the Lease "ledger" the primary, and gives its pod the label role=primary.
type election struct {
	member      *member
	client      *http.Client
	name        string
	lease, pods string
	addresses   sync.Map // the peers' URLs, by pod name

	term    int // the term for which this member holds the Lease, or 0
	version string
	changed time.Time // when the Lease was first seen in that version
}

func newElection(m *member) (*election, error) {
	authority, err := os.ReadFile(account + "ca.crt")
	if err != nil {
		return nil, err
	}
	namespace, err := os.ReadFile(account + "namespace")
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(authority)
	api := "https://" + net.JoinHostPort(os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT"))
	return &election{
		member: m,
		client: &http.Client{Timeout: 2 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}},
		name:   os.Getenv("HOSTNAME"),
		lease:  fmt.Sprintf("%s/apis/coordination.k8s.io/v1/namespaces/%s/leases/ledger", api, namespace),
		pods:   fmt.Sprintf("%s/api/v1/namespaces/%s/pods", api, namespace),
	}, nil
}

func (e *election) run() {
	for ; ; time.Sleep(500 * time.Millisecond) {
		if err := e.round(); err != nil {
			log.Print(err)
		}
	}
}

func (e *election) round() error {
	pods, err := e.request(http.MethodGet, e.pods+"?labelSelector=app%3Dledger", "")
	if err != nil {
		return err
	}
	peers := e.peers(pods.Items)
	lease, err := e.request(http.MethodGet, e.lease, "")
	if err != nil {
		return err
	}
	m := e.member
	if lease.Metadata.ResourceVersion != e.version {
		e.version, e.changed = lease.Metadata.ResourceVersion, m.now()
	}
	m.mu.Lock()
	// Without the fallback, a primary that reaches no follower is of no use.
	m.leading = m.leading && lease.Spec.LeaseTransitions == e.term && (m.fallback || m.now().Sub(m.heard) < 2*silence)
	leading := m.leading
	m.mu.Unlock()
	if !leading {
		if m.now().Sub(e.changed) < leaseDuration {
			return nil
		}
		// Term 0 only asks. A member that could not take over must not keep the Lease from the others.
		if _, complete := m.newest(0, peers); !complete {
			return nil
		}
		e.term = lease.Spec.LeaseTransitions + 1
	}
	sent := m.now()
	if _, err := e.request(http.MethodPatch, e.lease, fmt.Sprintf(
		`{"metadata": {"resourceVersion": %q}, "spec": {"holderIdentity": %q, "leaseTransitions": %d, "renewTime": %q}}`,
		e.version, e.name, e.term, sent.UTC().Format("2006-01-02T15:04:05.000000Z"))); err != nil {
		return err
	}
	m.mu.Lock()
	m.renewed = sent
	m.mu.Unlock()
	if !leading && !m.takeOver(e.term, peers) {
		return nil
	}
	return e.label(pods.Items)
}

// peers returns the other members' URLs, and starts to replicate to those that are new.
func (e *election) peers(pods []object) (urls []string) {
	for _, pod := range pods {
		name, url := pod.Metadata.Name, "http://"+net.JoinHostPort(pod.Status.PodIP, "8080")
		if name == e.name || pod.Status.PodIP == "" {
			continue
		}
		urls = append(urls, url)
		if _, known := e.addresses.Swap(name, url); !known {
			go func() {
				for from := 0; ; time.Sleep(50 * time.Millisecond) {
					current, _ := e.addresses.Load(name)
					from = e.member.push(current.(string), from)
				}
			}()
		}
	}
	return urls
}

// label takes the label from the old primary before it labels this pod, so that two pods never have it.
func (e *election) label(pods []object) error {
	labelled := false
	for _, pod := range pods {
		primary := pod.Metadata.Labels["role"] == "primary"
		if pod.Metadata.Name == e.name {
			labelled = primary
		} else if primary {
			if _, err := e.request(http.MethodPatch, e.pods+"/"+pod.Metadata.Name, `{"metadata": {"labels": {"role": null}}}`); err != nil {
				return err
			}
		}
	}
	if labelled {
		return nil
	}
	_, err := e.request(http.MethodPatch, e.pods+"/"+e.name, `{"metadata": {"labels": {"role": "primary"}}}`)
	return err
}

func (e *election) request(method, url, patch string) (answer object, err error) {
	token, err := os.ReadFile(account + "token")
	if err != nil {
		return answer, err
	}
	request, err := http.NewRequest(method, url, bytes.NewBufferString(patch))
	if err != nil {
		return answer, err
	}
	request.Header.Set("Authorization", "Bearer "+string(token))
	request.Header.Set("Content-Type", "application/merge-patch+json")
	response, err := e.client.Do(request)
	if err != nil {
		return answer, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return answer, fmt.Errorf("%s %s: %s", method, url, response.Status)
	}
	err = json.NewDecoder(response.Body).Decode(&answer)
	return answer, err
}
