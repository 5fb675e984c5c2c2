package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path"
	"strings"
	"syscall"
	"time"

	"github.com/vishvananda/netlink"
)

const (
	// dnsAddress is on the node's loopback interface, so it cannot collide with a port on the node's own address.
	dnsAddress = "169.254.53.53"
	// podResolvConfFile is the kubelet's resolvConf. The harness and the kind node image use the same path.
	podResolvConfFile = "/run/netops/resolv.conf"
	dnsTimeout        = 5 * time.Second
)

// runDNS runs inside a node, and relays its pods' DNS queries to the node's resolver. Docker's resolver is at
// 127.0.0.11, which pods cannot reach. k3s would replace it with 8.8.8.8, which knows no private names.
// The address, the file and this process all disappear when the node stops.
func runDNS(ctx context.Context, args []string, out io.Writer) error {
	if len(args) > 0 {
		return usageError{"dns: takes no options"}
	}
	node, err := os.ReadFile("/etc/resolv.conf")
	if err != nil {
		return err
	}
	content, upstream := podResolvConf(string(node))
	if upstream != "" {
		if err := addLoopbackAddress(dnsAddress); err != nil {
			return fmt.Errorf("adding %s to the loopback interface: %w", dnsAddress, err)
		}
		if err := relayDNS(ctx, dnsAddress+":53", net.JoinHostPort(upstream, "53")); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(path.Dir(podResolvConfFile), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(podResolvConfFile, []byte(content), 0o644); err != nil {
		return err
	}
	if err := json.NewEncoder(out).Encode(map[string]string{"upstream": upstream}); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// startDNS runs the dns command as a separate process, and returns once the relay is ready.
func startDNS() error {
	relay := exec.Command("/proc/self/exe", "dns")
	relay.Args[0] = os.Args[0]
	relay.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	relay.Stderr = os.Stderr
	stdout, err := relay.StdoutPipe()
	if err != nil {
		return err
	}
	if err := relay.Start(); err != nil {
		return err
	}
	if err := json.NewDecoder(stdout).Decode(&struct{}{}); err != nil {
		return errors.Join(err, relay.Wait())
	}
	return nil
}

// podResolvConf replaces the loopback name servers in a resolv.conf with dnsAddress. upstream is the first of them, or
// "" if pods can use the file as it is.
func podResolvConf(node string) (content, upstream string) {
	var lines []string
	for line := range strings.SplitSeq(strings.TrimRight(node, "\n"), "\n") {
		fields := strings.Fields(line)
		if len(fields) == 2 && fields[0] == "nameserver" {
			if address := net.ParseIP(fields[1]); address != nil && address.IsLoopback() {
				if upstream == "" {
					upstream = fields[1]
					lines = append(lines, "nameserver "+dnsAddress)
				}
				continue
			}
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n") + "\n", upstream
}

func addLoopbackAddress(ip string) error {
	loopback, err := netlink.LinkByName("lo")
	if err != nil {
		return err
	}
	address, err := netlink.ParseAddr(ip + "/32")
	if err != nil {
		return err
	}
	return netlink.AddrReplace(loopback, address)
}

// relayDNS forwards UDP and TCP queries unchanged, each over a new connection, until ctx is cancelled.
func relayDNS(ctx context.Context, listen, upstream string) error {
	udp, err := net.ListenPacket("udp", listen)
	if err != nil {
		return err
	}
	tcp, err := net.Listen("tcp", listen)
	if err != nil {
		udp.Close()
		return err
	}
	context.AfterFunc(ctx, func() { udp.Close(); tcp.Close() })
	buffer := make([]byte, 64<<10)
	go repeatUntilDone(ctx, func() error {
		n, client, err := udp.ReadFrom(buffer)
		if err != nil {
			return err
		}
		query := bytes.Clone(buffer[:n])
		go func() {
			if response, err := exchangeUDP(upstream, query); err == nil {
				udp.WriteTo(response, client)
			}
		}()
		return nil
	})
	go repeatUntilDone(ctx, func() error {
		client, err := tcp.Accept()
		if err == nil {
			go relayTCP(client, upstream)
		}
		return err
	})
	return nil
}

// repeatUntilDone continues after errors such as EMFILE, because nothing restarts the relay on a running k3s node.
func repeatUntilDone(ctx context.Context, step func() error) {
	for ctx.Err() == nil {
		if step() != nil {
			time.Sleep(10 * time.Millisecond)
		}
	}
}

func exchangeUDP(upstream string, query []byte) ([]byte, error) {
	server, err := net.DialTimeout("udp", upstream, dnsTimeout)
	if err != nil {
		return nil, err
	}
	defer server.Close()
	server.SetDeadline(time.Now().Add(dnsTimeout))
	if _, err := server.Write(query); err != nil {
		return nil, err
	}
	response := make([]byte, 64<<10)
	n, err := server.Read(response)
	return response[:n], err
}

func relayTCP(client net.Conn, upstream string) {
	defer client.Close()
	server, err := net.DialTimeout("tcp", upstream, dnsTimeout)
	if err != nil {
		return
	}
	defer server.Close()
	client.SetDeadline(time.Now().Add(2 * dnsTimeout))
	server.SetDeadline(time.Now().Add(2 * dnsTimeout))
	go io.Copy(server, client)
	io.Copy(client, server)
}
