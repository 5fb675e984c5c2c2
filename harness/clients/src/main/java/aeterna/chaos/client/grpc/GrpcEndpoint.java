package aeterna.chaos.client.grpc;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.ReadOnlyEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.ResponseMemory;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.client.http.HttpTransport;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.Buffer;
import okio.ByteString;

/** A gRPC server. A request calls {@code grpc.health.v1.Health/Check}, and succeeds if the status is SERVING. */
final class GrpcEndpoint extends ReadOnlyEndpoint {
    private static final EndpointTraits TRAITS = new EndpointTraits(
            EndpointTraits.DEFAULT.maxInFlight(),
            true,
            "calls only the gRPC health service, not the application's methods");

    private static final MediaType GRPC = MediaType.get("application/grpc");

    /** By their numbers in the protocols. */
    private static final List<String> HEALTH = List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");

    private static final Map<String, String> STATUS = Map.of(
            "4", " (DEADLINE_EXCEEDED)",
            "5", " (NOT_FOUND: the health service does not know the service name)",
            "7", " (PERMISSION_DENIED)",
            "8", " (RESOURCE_EXHAUSTED)",
            "12", " (UNIMPLEMENTED: the server has no health service)",
            "13", " (INTERNAL)",
            "14", " (UNAVAILABLE)",
            "16", " (UNAUTHENTICATED)");

    /** A message follows a compression flag and its length. */
    private static final int PREFIX = 5;

    /** Protobuf tags of field 1: the service name in the request, and the status in the response. */
    private static final int SERVICE_TAG = 0x0A;

    private static final int STATUS_TAG = 0x08;

    private final HttpTransport transport;
    private final Request check;

    GrpcEndpoint(EndpointSpec client) {
        super(client.name(), client.deadline());
        transport = HttpTransport.of(client, true);
        var request = new Request.Builder().url(transport.url(client.address()) + "/grpc.health.v1.Health/Check");
        HttpTransport.headers(client).forEach(request::header);
        check = request.header("te", "trailers")
                .post(RequestBody.create(message(client.path()), GRPC))
                .build();
    }

    private static ByteString message(String service) {
        var message = new Buffer();
        var bytes = service.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            message.writeByte(SERVICE_TAG);
            var length = bytes.length;
            for (; length > 0x7F; length >>= 7) {
                message.writeByte(length | 0x80);
            }
            message.writeByte(length).write(bytes);
        }
        return new Buffer()
                .writeByte(0)
                .writeInt((int) message.size())
                .write(message.readByteString())
                .readByteString();
    }

    private static Reply health(Response response, Duration within) throws IOException {
        var body = ResponseMemory.read(response, within, Buffer::readByteArray);
        if (response.code() != 200 || !response.header("content-type", "").startsWith(GRPC.toString())) {
            return Reply.fail(
                    "not a gRPC response: " + HttpOnce.said(response.code(), new String(body, StandardCharsets.UTF_8)));
        }
        // An error without a message comes in the headers.
        var trailers = response.header("grpc-status") == null ? response.trailers() : response.headers();
        var status = trailers.get("grpc-status");
        if (status == null) {
            return Reply.fail("the response has no grpc-status");
        }
        if (!status.equals("0")) {
            return Reply.fail("gRPC status " + status + STATUS.getOrDefault(status, "") + " "
                    + Objects.requireNonNullElse(trailers.get("grpc-message"), ""));
        }
        var health = status(body);
        return health.equals("SERVING") ? Reply.ok("", 0) : Reply.fail("the health status is " + health);
    }

    private static String status(byte[] body) throws IOException {
        var message = new Buffer().write(body);
        if (body.length < PREFIX || message.readByte() != 0 || message.readInt() != message.size()) {
            return "not one uncompressed message";
        }
        // Protobuf omits a field whose value is 0.
        var number = message.size() >= 2 && message.readByte() == STATUS_TAG ? message.readByte() & 0xFF : 0;
        return number < HEALTH.size() ? HEALTH.get(number) : String.valueOf(number);
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        var http = new HttpOnce(connection, transport);
        return session(
                "grpc",
                within -> http.exchange(check, within, response -> health(response, within))
                        .ofRead(),
                http::close,
                Optional.of(http.localPorts()));
    }

    @Override
    public EndpointTraits traits() {
        return TRAITS;
    }

    @Override
    public String describe(ClientOperation operation) {
        return "gRPC health check";
    }
}
