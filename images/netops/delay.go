package main

import (
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"syscall"
	"time"
	"unsafe"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

// Constants from linux/netfilter/nfnetlink_queue.h.
const (
	queueSubsystem = 3

	messagePacket = 0
	messageConfig = 2
	// A batch verdict applies to a packet and all earlier ones.
	messageVerdictBatch = 3

	attributePacketHeader  = 1
	attributeVerdictHeader = 2

	configCommand = 1
	configParams  = 2
	configMaxLen  = 3
	configMask    = 4
	configFlags   = 5

	commandBind    = 1
	copyMeta       = 1
	flagGSO        = 1 << 2
	verdictAccept  = 1
	maxQueueLength = 8192
)

// runDelay delays the packets of an NFQUEUE until it is killed. The packets stay in the kernel, and only their ids
// reach this process. `traffic clear` kills it. If it dies earlier, the kernel drops the queued packets, and new ones
// bypass the queue.
func runDelay(args []string, _ io.Writer) error {
	var source target
	var tag string
	var queue uint
	var latency, jitter time.Duration
	flags := flag.NewFlagSet("delay", flag.ContinueOnError)
	flags.StringVar(&tag, "tag", "", "the fault's tag")
	source.containerFlag(flags)
	flags.StringVar(&source.Pod, "pod", "", "uid of the pod; empty for the node itself")
	flags.UintVar(&queue, "queue", 0, "number of the queue")
	flags.DurationVar(&latency, "latency", 0, "delay of each packet")
	flags.DurationVar(&jitter, "jitter", 0, "maximum deviation from the latency")
	if err := parseFlags(flags, args); err != nil {
		return err
	}
	if source.Container == "" || !tagFormat.MatchString(tag) || queue > 0xffff || latency <= 0 || jitter < 0 || jitter > latency {
		return usageError{"delay: specify --tag, --container, --queue, a positive --latency and a --jitter no greater than it"}
	}
	ns, err := source.openNetns()
	if err != nil {
		return err
	}
	defer ns.Close()
	conn, err := netlink.Dial(unix.NETLINK_NETFILTER, &netlink.Config{NetNS: int(ns)})
	if err != nil {
		return err
	}
	defer conn.Close()
	// With NoENOBUFS, a burst that overflows the socket loses packets but does not end this process.
	if err := errors.Join(conn.SetReadBuffer(4<<20), conn.SetOption(netlink.NoENOBUFS, true)); err != nil {
		return err
	}
	if err := bindQueue(conn, uint16(queue), copyMeta); err != nil {
		return fmt.Errorf("%s: queue %d: %w", source, queue, err)
	}
	socket, err := conn.SyscallConn()
	if err != nil {
		return err
	}
	// A second thread would wait in Go's network poller, and wake up for each packet.
	runtime.GOMAXPROCS(1)
	var failed error
	err = socket.Control(func(fd uintptr) { failed = delayPackets(fd, uint16(queue), latency, jitter) })
	return errors.Join(err, failed)
}

// delayPackets uses raw system calls on one thread. With goroutines and timers, Go's scheduler wakes several threads
// for each packet, which takes the CPU from the stack under test.
func delayPackets(socket uintptr, queue uint16, latency, jitter time.Duration) error {
	var pending []queuedPacket
	buffer := make([]byte, 1<<16)
	for {
		wait := time.Hour
		if len(pending) > 0 {
			wait = max(0, time.Until(pending[0].due))
		}
		ids, err := receiveQueued(socket, buffer, wait)
		if err != nil {
			return err
		}
		now := time.Now()
		for _, id := range ids {
			pending = append(pending, queuedPacket{id, now.Add(latency - jitter + rand.N(2*jitter+1))})
		}
		if due := countDue(pending, now); due > 0 {
			if err := acceptUpTo(socket, queue, pending[due-1].id); err != nil {
				return err
			}
			pending = pending[due:]
		}
	}
}

// receiveQueued returns the ids of the next packets, or none after the wait or a signal.
func receiveQueued(socket uintptr, buffer []byte, wait time.Duration) ([]uint32, error) {
	poll := unix.PollFd{Fd: int32(socket), Events: unix.POLLIN}
	timeout := unix.NsecToTimespec(wait.Nanoseconds())
	_, _, errno := unix.RawSyscall6(unix.SYS_PPOLL, uintptr(unsafe.Pointer(&poll)), 1, uintptr(unsafe.Pointer(&timeout)), 0, 0, 0)
	var length uintptr
	if errno == 0 && poll.Revents != 0 {
		length, _, errno = unix.RawSyscall(unix.SYS_READ, socket, uintptr(unsafe.Pointer(&buffer[0])), uintptr(len(buffer)))
	}
	if errno.Temporary() {
		return nil, nil
	} else if errno != 0 {
		return nil, errno
	}
	messages, err := syscall.ParseNetlinkMessage(buffer[:length])
	var ids []uint32
	for _, message := range messages {
		if id, ok := packetID(message); ok {
			ids = append(ids, id)
		} else if message.Header.Type == unix.NLMSG_ERROR {
			// ENOENT answers a verdict on packets that are gone. The kernel drops all waiting packets whenever any
			// hook of the packet filter is removed, as at the end of another network fault.
			if refusal := unix.Errno(-binary.NativeEndian.Uint32(message.Data)); refusal != unix.ENOENT {
				return nil, refusal
			}
		}
	}
	return ids, err
}

// queuedPacket waits in the kernel until it is due.
type queuedPacket struct {
	id  uint32
	due time.Time
}

// countDue keeps packets in their order of arrival, whatever the jitter. TCP would treat reordering as packet loss.
func countDue(pending []queuedPacket, now time.Time) int {
	for count, packet := range pending {
		if packet.due.After(now) {
			return count
		}
	}
	return len(pending)
}

func bindQueue(conn *netlink.Conn, queue uint16, copyMode byte) error {
	for _, attribute := range []netlink.Attribute{
		{Type: configCommand, Data: []byte{commandBind, 0, 0, unix.AF_INET}},
		{Type: configParams, Data: []byte{0, 0, 0, 0, copyMode}},
		{Type: configMaxLen, Data: binary.BigEndian.AppendUint32(nil, maxQueueLength)},
		{Type: configFlags, Data: binary.BigEndian.AppendUint32(nil, flagGSO)},
	} {
		attributes := []netlink.Attribute{attribute}
		if attribute.Type == configFlags {
			attributes = append(attributes, netlink.Attribute{Type: configMask, Data: attribute.Data})
		}
		request, err := queueMessage(messageConfig, queue, attributes)
		if err != nil {
			return err
		}
		request.Header.Flags |= netlink.Request | netlink.Acknowledge
		if _, err := conn.Execute(request); err != nil {
			return err
		}
	}
	return nil
}

func queueMessage(kind uint16, queue uint16, attributes []netlink.Attribute) (netlink.Message, error) {
	encoded, err := netlink.MarshalAttributes(attributes)
	if err != nil {
		return netlink.Message{}, err
	}
	head := binary.BigEndian.AppendUint16([]byte{unix.AF_UNSPEC, 0}, queue)
	return netlink.Message{
		Header: netlink.Header{Type: netlink.HeaderType(queueSubsystem<<8 | kind), Flags: netlink.Request},
		Data:   append(head, encoded...),
	}, nil
}

func acceptUpTo(socket uintptr, queue uint16, id uint32) error {
	verdict := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, verdictAccept), id)
	message, err := queueMessage(messageVerdictBatch, queue, []netlink.Attribute{{Type: attributeVerdictHeader, Data: verdict}})
	if err != nil {
		return err
	}
	message.Header.Length = uint32(unix.NLMSG_HDRLEN + len(message.Data))
	data, err := message.MarshalBinary()
	if err != nil {
		return err
	}
	if _, _, errno := unix.RawSyscall(unix.SYS_WRITE, socket, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data))); errno != 0 {
		return errno
	}
	return nil
}

func packetID(message syscall.NetlinkMessage) (uint32, bool) {
	if message.Header.Type != queueSubsystem<<8|messagePacket || len(message.Data) < 4 {
		return 0, false
	}
	attributes, err := netlink.UnmarshalAttributes(message.Data[4:])
	if err != nil {
		return 0, false
	}
	for _, attribute := range attributes {
		if attribute.Type == attributePacketHeader && len(attribute.Data) >= 4 {
			return binary.BigEndian.Uint32(attribute.Data), true
		}
	}
	return 0, false
}
