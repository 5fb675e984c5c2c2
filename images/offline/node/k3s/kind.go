package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"
)

// Where kind and kubeadm leave what a node is to be.
const (
	kindImages         = "/var/lib/containerd"
	kindSocket         = "/run/containerd/containerd.sock"
	kindSettings       = "/kind/kubeadm.conf"
	kindPauseImage     = "registry.k8s.io/pause:3.10.1"
	kubeadmFlags       = "/var/lib/kubelet/kubeadm-flags.env"
	kubeadmKubelet     = "/var/lib/kubelet/config.yaml"
	kubeadmCredentials = "/etc/kubernetes/kubelet.conf"
	kubeadmBootstrap   = "/etc/kubernetes/bootstrap-kubelet.conf"
	kubeletUnitDropIns = "/etc/systemd/system/kubelet.service.d"
	// kindReady is what kind waits for in the node's log: systemd says it when it has started everything.
	kindReady = "Reached target Multi-User System"
)

// netopsResolvConf is written by `netops dns` once its relay is ready.
const netopsResolvConf = "/run/netops/resolv.conf"

// prepareKind puts containerd's folder where the image holds Kubernetes' own images: kind's clusters pull nothing to start.
// It also shares the mounts, as the entrypoint of kindest/node does.
func prepareKind() error {
	if err := syscall.Mount("", "/", "", syscall.MS_SHARED|syscall.MS_REC, ""); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(containerdRoot), 0o755); err != nil {
		return err
	}
	if err := os.Symlink(kindImages, containerdRoot); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// runKind is a node as kind wants it: kind enters it to run kubeadm, which writes the kubelet's settings and expects something
// else to run the kubelet by them, now and after every start of the container.
func (n *node) runKind(ctx context.Context) error {
	// kindest/node gives pods Docker's resolver by itself. Here the relay of netops does.
	n.keepRunning(&program{
		name: "netops", path: programsFolder + "/netops", grace: time.Second,
		args: func() []string { return []string{"dns"} },
	})
	if _, err := awaitFile(ctx, netopsResolvConf); err != nil {
		return err
	}
	if err := awaitSocket(ctx, containerdSocket); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(kindSocket), 0o755); err != nil {
		return err
	}
	if err := os.Symlink(containerdSocket, kindSocket); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	say(kindReady)

	written, err := awaitFile(ctx, kubeadmFlags)
	if err != nil {
		return err
	}
	if _, err := awaitFile(ctx, kubeadmKubelet); err != nil {
		return err
	}
	kubelet := kubeletFlagsOf(string(written), n.address)
	if name, _ := take(kubelet, "hostname-override"); name != "" {
		n.name = name
	}
	if err := writeKindDropIn(); err != nil {
		return err
	}
	if err := n.runBeforeKubelet(ctx); err != nil {
		return err
	}
	n.keepRunning(&program{
		name: "kubelet", path: programsFolder + "/kubelet", grace: 2 * time.Second,
		args: func() []string {
			return arguments([]flag{
				{"config", kubeadmKubelet},
				{"config-dir", kubeletDropIns},
				{"kubeconfig", kubeadmCredentials},
				{"bootstrap-kubeconfig", kubeadmBootstrap},
				{"v", verbosity(n.debug)},
			}, kubelet)
		},
	})

	client, err := kindClient(ctx)
	if err != nil {
		return err
	}
	settings, err := os.ReadFile(kindSettings)
	if err != nil {
		return err
	}
	net, err := kindNetwork(string(settings))
	if err != nil {
		return err
	}
	n.keepRunning(&program{
		name: "kube-proxy", path: programsFolder + "/kube-proxy", grace: time.Second,
		args: func() []string { return arguments(n.proxyFlags(net), []string{"kubeconfig=" + kubeadmCredentials}) },
	})
	pods := &podNetwork{node: n.name, nodeIP: n.address, clusterCIDR: net.ClusterCIDR, children: n.children}
	go pods.run(ctx, client)
	go (&networkPolicies{node: n.name, children: n.children}).run(ctx, client)
	return nil
}

// runBeforeKubelet runs the ExecStartPre commands of the kubelet's unit, as systemd does in kindest/node. It supports no quoting.
func (n *node) runBeforeKubelet(ctx context.Context) error {
	files, err := filepath.Glob(kubeletUnitDropIns + "/*.conf")
	for _, file := range files {
		unit, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for line := range strings.Lines(string(unit)) {
			command, found := strings.CutPrefix(line, "ExecStartPre=")
			if words := strings.Fields(command); found && len(words) > 0 {
				if _, err := n.children.run(ctx, words[0], words[1:]...); err != nil {
					return err
				}
			}
		}
	}
	return err
}

// kindClient waits until the kubelet has credentials, and these the rights that kind gives with the pod network: what watches the API
// before that would ask again later and later.
func kindClient(ctx context.Context) (dynamic.Interface, error) {
	for {
		if config, err := clientcmd.BuildConfigFromFlags("", kubeadmCredentials); err == nil {
			if client, err := dynamic.NewForConfig(config); err == nil {
				asked, done := context.WithTimeout(ctx, 2*time.Second)
				_, err = client.Resource(networkPoliciesResource).List(asked, metav1.ListOptions{Limit: 1})
				done()
				if err == nil {
					return client, nil
				}
			}
		}
		if err := pause(ctx, 200*time.Millisecond); err != nil {
			return nil, err
		}
	}
}

// awaitFile returns what is in a file once there is something.
func awaitFile(ctx context.Context, name string) ([]byte, error) {
	for {
		if content, err := os.ReadFile(name); err == nil && len(content) > 0 {
			return content, nil
		}
		if err := pause(ctx, 50*time.Millisecond); err != nil {
			return nil, err
		}
	}
}

// kubeletFlagsOf reads kubeadm's KUBELET_KUBEADM_ARGS="--a=b …", as name=value. The node's address may be another one since.
func kubeletFlagsOf(written, address string) []string {
	_, value, _ := strings.Cut(strings.TrimSpace(written), "=")
	var flags []string
	for _, word := range strings.Fields(strings.Trim(value, `"`)) {
		flags = append(flags, strings.TrimPrefix(word, "--"))
	}
	_, flags = take(flags, "node-ip")
	return append(flags, "node-ip="+address)
}

// writeKindDropIn lays over kubeadm's settings what is different in a node without systemd.
func writeKindDropIn() error {
	content, err := yaml.Marshal(map[string]any{
		"apiVersion": "kubelet.config.k8s.io/v1beta1",
		"kind":       "KubeletConfiguration",
		// The container has a tree of control groups to itself.
		"cgroupDriver":        "cgroupfs",
		"cgroupRoot":          "/",
		"failCgroupV1":        false,
		"resolvConf":          netopsResolvConf,
		"serializeImagePulls": false,
		"registryPullQPS":     0,
	})
	if err != nil {
		return err
	}
	return writeFile(filepath.Join(kubeletDropIns, "10-node.conf"), content, 0o644)
}

// kindNetwork finds the cluster's addresses in what kind tells kubeadm.
func kindNetwork(settings string) (network, error) {
	var net network
	for _, document := range strings.Split(settings, "\n---\n") {
		var cluster struct {
			Networking struct {
				PodSubnet string `json:"podSubnet"`
			} `json:"networking"`
		}
		if err := yaml.Unmarshal([]byte(document), &cluster); err != nil {
			return net, err
		}
		if cluster.Networking.PodSubnet != "" {
			net.ClusterCIDR = cluster.Networking.PodSubnet
			return net, nil
		}
	}
	return net, errors.New(kindSettings + " does not say which network pods have")
}
