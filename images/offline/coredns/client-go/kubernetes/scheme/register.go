package scheme

import (
	"errors"

	core "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
)

// The typed clients encode and decode with these.
var (
	Scheme         = groupsOfCoreDNS()
	Codecs         = serializer.NewCodecFactory(Scheme)
	ParameterCodec = runtime.NewParameterCodec(Scheme)
)

func groupsOfCoreDNS() *runtime.Scheme {
	types := runtime.NewScheme()
	if err := errors.Join(core.AddToScheme(types), discovery.AddToScheme(types)); err != nil {
		panic(err)
	}
	return types
}
