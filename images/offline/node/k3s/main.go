// Command k3s is the offline node: it stands in for rancher/k3s where no image registry can be reached, and takes the
// same options. As process 1 of the container it starts containerd, Kubernetes and, on a server, etcd,
// routes pods between nodes, and brings the node back by itself when its container is killed and started.
package main

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
)

func main() {
	args := os.Args[1:]
	if called := filepath.Base(os.Args[0]); called != "k3s" {
		args = append([]string{called}, args...) // /bin/kubectl and /bin/ctr are links to this file, as in rancher/k3s
	}
	if len(args) > 0 {
		switch args[0] {
		case "kubectl":
			become(programsFolder+"/kubectl", "kubectl", args[1:])
		case "ctr":
			become("/usr/bin/ctr", "ctr", args[1:])
		}
	}
	o, err := parse(args, os.Getenv)
	if err != nil {
		fail(err.Error())
	}
	if err := run(o); err != nil {
		fail(err.Error())
	}
}

func fail(why string) {
	fmt.Fprintln(os.Stderr, "k3s: "+why)
	os.Exit(1)
}

// become replaces this process, with the settings that reach the node's own cluster and containerd.
func become(path, name string, args []string) {
	for variable, value := range map[string]string{
		"KUBECONFIG": "/etc/rancher/k3s/k3s.yaml", "CONTAINERD_ADDRESS": containerdSocket, "CONTAINERD_NAMESPACE": "k8s.io",
	} {
		if os.Getenv(variable) == "" {
			os.Setenv(variable, value)
		}
	}
	fail(fmt.Sprintf("%s: %v", path, syscall.Exec(path, append([]string{name}, args...), os.Environ())))
}

func run(o options) error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer stop()
	for _, warning := range o.warnings {
		say("warning: %s", warning)
	}
	n := &node{options: o, name: o.nodeName, children: newChildren()}
	if o.kind {
		if err := prepareKind(); err != nil {
			return err
		}
	} else {
		n.children.fatal = fail
	}
	if err := n.boot(); err != nil {
		return err
	}
	var err error
	switch {
	case o.kind:
		err = n.runKind(ctx)
	case o.server:
		err = n.runServer(ctx)
	default:
		err = n.runAgent(ctx)
	}
	if err == nil {
		<-ctx.Done()
	}
	stopped := ctx.Err() != nil
	say("stopping")
	n.shutDown()
	if stopped {
		return nil
	}
	return err
}

// boot prepares the machine, as every start of the container is a boot of the node: nothing of what ran before is left
// but the files on its volumes.
func (n *node) boot() error {
	if n.name == "" {
		host, err := os.Hostname()
		if err != nil {
			return err
		}
		n.name = host
	}
	n.name = strings.ToLower(n.name)
	if n.nodeIP != "" {
		n.address = splitCommas([]string{n.nodeIP})[0]
	} else {
		var err error
		if n.address, err = nodeAddress(); err != nil {
			return err
		}
	}
	if err := prepareCgroups(); err != nil {
		return err
	}
	if err := forgetPods(); err != nil {
		return err
	}
	for setting, without := range sysctls {
		if err := os.WriteFile("/proc/sys/net/"+setting, []byte("1"), 0o644); err != nil {
			say("warning: %v: %s", err, without)
		}
	}
	if err := identify(n.name); err != nil {
		return err
	}
	if err := n.choosePacketFilter(); err != nil {
		return err
	}
	containerd, err := startContainerd(n.children, n.options)
	if err != nil {
		return err
	}
	n.programs = append(n.programs, containerd)
	role := "agent"
	if n.server {
		role = "server"
	} else if n.kind {
		role = "kind"
	}
	say("k3s %s %s at %s", role, n.name, n.address)
	return nil
}

// sysctls of the node's own network that must be 1, and what does not work otherwise.
var sysctls = map[string]string{
	"ipv4/ip_forward":                "pods reach nothing outside their node",
	"bridge/bridge-nf-call-iptables": "a pod may not reach a service whose endpoint runs on the same node; run `modprobe br_netfilter` on the machine",
}

// choosePacketFilter takes the older tables of the kernel where it lacks nf_tables for IPv4, which the image prefers.
func (n *node) choosePacketFilter() error {
	rule := []string{"INPUT", "-m", "conntrack", "--ctstate", "ESTABLISHED", "-j", "RETURN"}
	if _, err := n.children.run(context.Background(), "/usr/sbin/iptables", append([]string{"-w", "-A"}, rule...)...); err == nil {
		_, err = n.children.run(context.Background(), "/usr/sbin/iptables", append([]string{"-w", "-D"}, rule...)...)
		return err
	}
	_, err := n.children.run(context.Background(), "/usr/bin/update-alternatives", "--set", "iptables", "/usr/sbin/iptables-legacy")
	return err
}

// identify gives the node a machine id of its own, the same after every start; the kubelet reports it.
func identify(name string) error {
	sum := sha256.Sum256([]byte(name))
	return writeFile("/etc/machine-id", []byte(hex.EncodeToString(sum[:16])+"\n"), 0o444)
}

// shutDown ends what runs in the reverse order of its start; those that do not depend on each other, together.
func (n *node) shutDown() {
	first := map[string]bool{"containerd": true, "etcd": true, "kube-apiserver": true}
	var together sync.WaitGroup
	for _, p := range n.programs {
		if !first[p.name] {
			together.Go(p.end)
		}
	}
	together.Wait()
	for i := len(n.programs) - 1; i >= 0; i-- {
		if p := n.programs[i]; first[p.name] {
			p.end()
		}
	}
}
