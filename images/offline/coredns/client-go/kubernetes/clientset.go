package kubernetes

import (
	"errors"

	core "k8s.io/client-go/kubernetes/typed/core/v1"
	discovery "k8s.io/client-go/kubernetes/typed/discovery/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/flowcontrol"
)

// Interface has the two API groups that CoreDNS reads. The compiler reports it if a later release needs another.
type Interface interface {
	CoreV1() core.CoreV1Interface
	DiscoveryV1() discovery.DiscoveryV1Interface
}

type groups struct {
	core      core.CoreV1Interface
	discovery discovery.DiscoveryV1Interface
}

func (g groups) CoreV1() core.CoreV1Interface                { return g.core }
func (g groups) DiscoveryV1() discovery.DiscoveryV1Interface { return g.discovery }

// NewForConfig gives both groups one connection and one rate limit, as the complete library does.
func NewForConfig(given *rest.Config) (Interface, error) {
	config := rest.CopyConfig(given)
	if config.RateLimiter == nil && config.QPS > 0 {
		config.RateLimiter = flowcontrol.NewTokenBucketRateLimiter(config.QPS, config.Burst)
	}
	shared, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, err
	}
	coreClient, coreErr := core.NewForConfigAndClient(config, shared)
	discoveryClient, discoveryErr := discovery.NewForConfigAndClient(config, shared)
	return groups{coreClient, discoveryClient}, errors.Join(coreErr, discoveryErr)
}
