package aeterna.chaos.driver.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.impl.AMQCommand;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.LongStringHelper;
import com.rabbitmq.client.impl.Method;
import com.rabbitmq.client.impl.SocketFrameHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** An AMQP broker on loopback, with one channel at a time for each connection. It delivers when a consumer asks for the queue's state. */
final class FakeRabbit implements AutoCloseable {
    @SuppressWarnings("ArrayRecordComponent") // Messages are never compared.
    private record Stored(AMQP.BasicProperties properties, byte[] body, boolean redelivered) {}

    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    private final Map<String, Deque<Stored>> queues = new HashMap<>();
    final AtomicInteger connections = new AtomicInteger();

    /** It closes the channel of each publish. */
    volatile boolean refuses;

    volatile boolean nacks;
    volatile int otherConsumers;
    /** Like a quorum queue with a slow leader, it reports no consumers. */
    volatile boolean slowLeader;

    /** Like a quorum queue without a majority, it still answers a declare. */
    volatile boolean leaderless;

    volatile Map<String, Object> arguments = Map.of();
    volatile int acknowledgedUpTo;
    volatile int deliveryMode;

    FakeRabbit() throws IOException {
        start(() -> {
            while (true) {
                start(new Peer(listener.accept()));
            }
        });
    }

    private static void start(Callable<Void> task) {
        var thread = new Thread(new FutureTask<>(task));
        thread.setDaemon(true);
        thread.start();
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    synchronized void deleteQueues() {
        queues.clear();
    }

    synchronized void addForeignMessage() {
        queues.values().forEach(queue -> queue.add(new Stored(new AMQP.BasicProperties(), new byte[] {1}, false)));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private final class Peer implements Callable<Void> {
        private final Socket socket;
        private final SocketFrameHandler frames;
        private final TreeMap<Long, Stored> held = new TreeMap<>();
        private Deque<Stored> consumed;
        private boolean confirming;
        private long published;
        private long delivered;
        private int channel;

        Peer(Socket socket) throws IOException {
            this.socket = socket;
            frames = new SocketFrameHandler(socket);
        }

        @Override
        public Void call() throws IOException {
            try (socket) {
                connections.incrementAndGet();
                socket.getInputStream().skipNBytes(8);
                send(new AMQImpl.Connection.Start(
                        0,
                        9,
                        Map.of(),
                        LongStringHelper.asLongString("PLAIN"),
                        LongStringHelper.asLongString("en_US")));
                while (true) {
                    frames.flush(null);
                    var command = new AMQCommand();
                    var frame = frames.readFrame();
                    while (frame.getType() == AMQP.FRAME_HEARTBEAT || !command.handleFrame(frame)) {
                        frame = frames.readFrame();
                    }
                    channel = frame.getChannel();
                    synchronized (FakeRabbit.this) {
                        answer(command);
                    }
                }
            }
        }

        private void answer(AMQCommand command) throws IOException {
            var method = command.getMethod();
            switch (method.protocolMethodName()) {
                case "connection.start-ok" ->
                    send(
                            ((AMQP.Connection.StartOk) method)
                                            .getResponse()
                                            .toString()
                                            .endsWith("guest")
                                    ? new AMQImpl.Connection.Tune(2, 131_072, 0)
                                    : new AMQImpl.Connection.Close(403, "ACCESS_REFUSED - Login was refused", 0, 0));
                case "connection.open" ->
                    send(
                            ((AMQP.Connection.Open) method).getVirtualHost().equals("/")
                                    ? new AMQImpl.Connection.OpenOk("")
                                    : new AMQImpl.Connection.Close(530, "NOT_ALLOWED - vhost not found", 0, 0));
                case "connection.close" -> {
                    held.descendingMap()
                            .values()
                            .forEach(message ->
                                    consumed.addFirst(new Stored(message.properties(), message.body(), true)));
                    send(new AMQImpl.Connection.CloseOk());
                }
                case "channel.open" -> send(new AMQImpl.Channel.OpenOk(LongStringHelper.asLongString("")));
                case "channel.close-ok" -> confirming = false;
                case "basic.qos" -> send(new AMQImpl.Basic.QosOk());
                case "confirm.select" -> {
                    confirming = true;
                    send(new AMQImpl.Confirm.SelectOk());
                }
                case "basic.consume" -> {
                    consumed = queues.get(((AMQP.Basic.Consume) method).getQueue());
                    send(new AMQImpl.Basic.ConsumeOk("tag"));
                }
                case "basic.get" -> get(queues.get(((AMQP.Basic.Get) method).getQueue()));
                case "basic.ack" -> {
                    acknowledgedUpTo = (int) ((AMQP.Basic.Ack) method).getDeliveryTag();
                    held.headMap((long) acknowledgedUpTo, true).clear();
                }
                case "queue.declare" -> declare((AMQP.Queue.Declare) method);
                case "basic.publish" ->
                    publish(
                            (AMQP.Basic.Publish) method,
                            new Stored(
                                    (AMQP.BasicProperties) command.getContentHeader(),
                                    command.getContentBody(),
                                    false));
                default -> {}
            }
        }

        private void get(Deque<Stored> queue) throws IOException {
            if (leaderless) {
                send(new AMQImpl.Connection.Close(541, "INTERNAL_ERROR - noproc", 0, 0));
            } else if (queue == null || queue.isEmpty()) {
                send(new AMQImpl.Basic.GetEmpty(""));
            } else {
                send(new AMQImpl.Basic.GetOk(1, false, "", "", 0), queue.remove());
            }
        }

        private void declare(AMQP.Queue.Declare method) throws IOException {
            var queue = method.getQueue();
            if (!method.getPassive()) {
                arguments = method.getArguments();
            }
            queues.putIfAbsent(queue, new ArrayDeque<>());
            while (consumed != null && !consumed.isEmpty()) {
                var message = consumed.remove();
                held.put(++delivered, message);
                send(new AMQImpl.Basic.Deliver("tag", delivered, message.redelivered(), "", queue), message);
            }
            send(new AMQImpl.Queue.DeclareOk(queue, 0, slowLeader ? 0 : otherConsumers + (consumed == null ? 0 : 1)));
        }

        private void publish(AMQP.Basic.Publish method, Stored message) throws IOException {
            if (refuses) {
                send(new AMQImpl.Channel.Close(403, "ACCESS_REFUSED", 0, 0));
                return;
            }
            deliveryMode = message.properties().getDeliveryMode();
            if (queues.containsKey(method.getRoutingKey())) {
                queues.get(method.getRoutingKey()).add(message);
            } else if (method.getMandatory()) {
                send(new AMQImpl.Basic.Return(312, "NO_ROUTE", "", ""), message);
            }
            if (confirming) {
                published++;
                send(nacks ? new AMQImpl.Basic.Nack(published, false, false) : new AMQImpl.Basic.Ack(published, false));
            }
        }

        private void send(Method method) throws IOException {
            frames.writeFrame(method.toFrame(method.protocolMethodName().startsWith("connection") ? 0 : channel));
        }

        private void send(Method method, Stored message) throws IOException {
            send(method);
            frames.writeFrame(message.properties().toFrame(channel, message.body().length));
            frames.writeFrame(new Frame(AMQP.FRAME_BODY, channel, ByteBuffer.wrap(message.body())));
        }
    }
}
