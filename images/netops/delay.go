package main

import (
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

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
	if err := bindQueue(conn, uint16(queue)); err != nil {
		return fmt.Errorf("%s: queue %d: %w", source, queue, err)
	}
	pending := make(chan queuedPacket, maxQueueLength)
	go releaseInOrder(pending, func(last uint32) { conn.Send(acceptVerdict(uint16(queue), last)) })
	for {
		messages, err := receiveQueued(conn)
		if err != nil {
			return err
		}
		for _, message := range messages {
			id, ok := packetID(message)
			if !ok {
				continue
			}
			wait := latency
			if jitter > 0 {
				wait += rand.N(2*jitter) - jitter
			}
			pending <- queuedPacket{id, time.Now().Add(wait)}
		}
	}
}

// receiveQueued ignores the error for a verdict on packets that are gone. The kernel drops all waiting packets whenever any hook
// of the packet filter is removed, as at the end of another network fault.
func receiveQueued(conn *netlink.Conn) ([]netlink.Message, error) {
	messages, err := conn.Receive()
	if errors.Is(err, unix.ENOENT) {
		return nil, nil
	}
	return messages, err
}

// queuedPacket waits in the kernel until it is due.
type queuedPacket struct {
	id  uint32
	due time.Time
}

// releaseInOrder accepts packets in their order of arrival, whatever the jitter. TCP would treat reordering as packet
// loss.
func releaseInOrder(pending <-chan queuedPacket, accept func(last uint32)) {
	for next := range pending {
		for waits := true; waits; {
			time.Sleep(time.Until(next.due))
			var last queuedPacket
			last, next, waits = drainDue(next, pending)
			accept(last.id)
		}
	}
}

// drainDue takes the packets that are also due from the channel. It returns the last of them, and the first that is not
// due, if any.
func drainDue(last queuedPacket, pending <-chan queuedPacket) (due, next queuedPacket, waits bool) {
	now := time.Now()
	for {
		select {
		case next, open := <-pending:
			if !open || next.due.After(now) {
				return last, next, open
			}
			last = next
		default:
			return last, queuedPacket{}, false
		}
	}
}

func bindQueue(conn *netlink.Conn, queue uint16) error {
	for _, attribute := range []netlink.Attribute{
		{Type: configCommand, Data: []byte{commandBind, 0, 0, unix.AF_INET}},
		{Type: configParams, Data: []byte{0, 0, 0, 0, copyMeta}},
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

func acceptVerdict(queue uint16, id uint32) netlink.Message {
	verdict := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(nil, verdictAccept), id)
	message, err := queueMessage(messageVerdictBatch, queue, []netlink.Attribute{{Type: attributeVerdictHeader, Data: verdict}})
	if err != nil {
		panic(err) // eight bytes always fit
	}
	return message
}

func packetID(message netlink.Message) (uint32, bool) {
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
