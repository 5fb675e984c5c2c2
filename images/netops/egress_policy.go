package main

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"golang.org/x/net/dns/dnsmessage"
)

// These limits bound the filter's memory, even if a pod scans a network.
const (
	maxRejections      = 1000
	maxNamedAddresses  = 10_000
	maxNamesPerAddress = 16
)

// allowance is one entry of a stack file's egress key. It has a name or a network.
type allowance struct {
	Name    string       `json:"name"`
	Network netip.Prefix `json:"network"`
	// Port is 0 for all ports.
	Port uint16 `json:"port"`
}

// rejection is a destination that one source could not reach.
type rejection struct {
	source
	Address netip.Addr `json:"address"`
	// Port is 0 for a protocol without ports.
	Port uint16 `json:"port"`
	// Name is the last DNS name that resolved to the address.
	Name string `json:"name,omitempty"`
}

// egressPolicy holds what the nodes of a testbed have in common: one node can resolve the name that a pod on another connects to.
type egressPolicy struct {
	lock     sync.Mutex
	allowed  []allowance
	names    map[netip.Addr][]string // newest first
	rejected map[rejection]bool
}

func newEgressPolicy() *egressPolicy {
	return &egressPolicy{names: map[netip.Addr][]string{}, rejected: map[rejection]bool{}}
}

// allow replaces the allowances, returns the earlier ones, and forgets the rejections.
func (p *egressPolicy) allow(allowed []allowance) (before []allowance) {
	p.lock.Lock()
	defer p.lock.Unlock()
	before, p.allowed = p.allowed, allowed
	clear(p.rejected)
	return before
}

func (p *egressPolicy) allows(to netip.AddrPort) bool {
	p.lock.Lock()
	allowed := p.allowed
	p.lock.Unlock()
	return p.covers(allowed, to)
}

func (p *egressPolicy) covers(allowed []allowance, to netip.AddrPort) bool {
	p.lock.Lock()
	defer p.lock.Unlock()
	return slices.ContainsFunc(allowed, func(a allowance) bool {
		return (a.Port == 0 || a.Port == to.Port()) && (a.Network.Contains(to.Addr()) || slices.Contains(p.names[to.Addr()], a.Name))
	})
}

// learn remembers the addresses in a DNS response under the name that was asked for, whichever aliases lie between.
func (p *egressPolicy) learn(response []byte) {
	var parser dnsmessage.Parser
	if _, err := parser.Start(response); err != nil {
		return
	}
	questions, err := parser.AllQuestions()
	if err != nil || len(questions) != 1 {
		return
	}
	name := strings.ToLower(strings.TrimSuffix(questions[0].Name.String(), "."))
	p.lock.Lock()
	defer p.lock.Unlock()
	// A truncated response is read as far as it goes.
	for answer, err := parser.Answer(); err == nil && name != ""; answer, err = parser.Answer() {
		if record, ok := answer.Body.(*dnsmessage.AResource); ok {
			p.remember(netip.AddrFrom4(record.A), name)
		}
	}
}

func (p *egressPolicy) remember(address netip.Addr, name string) {
	for other := range p.names {
		if len(p.names) < maxNamedAddresses {
			break
		}
		delete(p.names, other)
	}
	names := slices.Insert(slices.DeleteFunc(p.names[address], func(known string) bool { return known == name }), 0, name)
	p.names[address] = names[:min(len(names), maxNamesPerAddress)]
}

func (p *egressPolicy) reject(from source, to netip.AddrPort) {
	p.lock.Lock()
	defer p.lock.Unlock()
	one := rejection{source: from, Address: to.Addr(), Port: to.Port()}
	if names := p.names[to.Addr()]; len(names) > 0 {
		one.Name = names[0]
	}
	if len(p.rejected) < maxRejections {
		p.rejected[one] = true
	}
}

func (p *egressPolicy) rejections() []rejection {
	p.lock.Lock()
	defer p.lock.Unlock()
	return slices.SortedFunc(maps.Keys(p.rejected), func(a, b rejection) int {
		return cmp.Or(a.Address.Compare(b.Address), cmp.Compare(a.Port, b.Port), cmp.Compare(a.Pod, b.Pod))
	})
}
