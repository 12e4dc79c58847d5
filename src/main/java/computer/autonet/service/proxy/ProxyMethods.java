package computer.autonet.service.proxy;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import computer.autonet.base.Causes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.v1.PutBlobRequest;
import computer.autonet.v1.PutBlobResponse;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the gateway's gRPC service from functions. A request's type names its method. */
final class ProxyMethods {
    private static final String SERVICE = "autonet.v1.GatewayService";
    private static final Metadata.Key<byte[]> DETAILS =
            Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** Uploads are held in memory until they are passed on. All of them together may be a little larger than the largest blob. */
    private static final int UPLOAD_BYTES = 264 << 20;

    /** Counts for each chunk, so that empty ones are bounded too. */
    private static final int CHUNK_OVERHEAD_BYTES = 128;

    private final ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SERVICE);
    private final Semaphore uploadBytes = new Semaphore(UPLOAD_BYTES);

    <Q extends Message> ProxyMethods unary(Q type, Function<Q, CompletionStage<? extends Message>> answer) {
        return add(type, MethodType.UNARY, call -> new ServerCall.Listener<Q>() {
            @Override
            public void onMessage(Q request) {
                reply(call, request, answer);
            }
        });
    }

    <Q extends Message> ProxyMethods stream(Q type, Function<Q, Flow.Publisher<? extends Message>> answers) {
        return add(type, MethodType.SERVER_STREAMING, call -> new Download<>(call, answers));
    }

    ProxyMethods upload(Function<Iterable<PutBlobRequest>, CompletionStage<PutBlobResponse>> put) {
        return add(PutBlobRequest.getDefaultInstance(), MethodType.CLIENT_STREAMING, call -> new Upload(call, put));
    }

    ServerServiceDefinition build() {
        return service.build();
    }

    private <Q extends Message> ProxyMethods add(
            Q type, MethodType shape, Function<ServerCall<Q, Message>, ServerCall.Listener<Q>> listener) {
        String name = type.getDescriptorForType().getName().replaceFirst("Request$", "");
        // Answers are only written, and any message's marshaller writes all types.
        var method = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(type), ProtoUtils.<Message>marshaller(Empty.getDefaultInstance()))
                .setType(shape)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
        service.addMethod(method, (call, headers) -> {
            call.sendHeaders(new Metadata());
            call.request(1);
            return listener.apply(call);
        });
        return this;
    }

    /** Callers share the upstream calls for commands and checkpoints, which must not end with one caller's gRPC context. */
    private static <Q> void reply(
            ServerCall<?, Message> call, Q request, Function<Q, CompletionStage<? extends Message>> answer) {
        Context.ROOT.run(() -> {
            var unused = CompletableFuture.completedFuture(request)
                    .thenCompose(given -> answer.apply(given).thenAccept(call::sendMessage))
                    .whenComplete((sent, failure) -> close(call, failure));
        });
    }

    /** The gateway's own errors pass unchanged. A failed check gets a status that clients do not retry. */
    private static void close(ServerCall<?, ?> call, @Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Causes.of(failure);
        if (cause == null) {
            call.close(Status.OK, new Metadata());
        } else if (cause instanceof StatusRuntimeException upstream) {
            var trailers = new Metadata();
            trailers.merge(Objects.requireNonNullElseGet(upstream.getTrailers(), Metadata::new), Set.of(DETAILS));
            call.close(upstream.getStatus(), trailers);
        } else {
            Status status = cause instanceof UnreachableException
                    ? Status.UNAVAILABLE
                    : cause instanceof RefusedException ? Status.FAILED_PRECONDITION : Status.INVALID_ARGUMENT;
            call.close(status.withDescription(cause.getMessage()), new Metadata());
        }
    }

    /** Passes a stream on as fast as the caller reads it. */
    private static final class Download<Q> extends ServerCall.Listener<Q> {
        private final ServerCall<Q, Message> call;
        private final Function<Q, Flow.Publisher<? extends Message>> answers;
        private final AtomicBoolean requested = new AtomicBoolean();
        private volatile Flow.@Nullable Subscription source;
        private volatile boolean cancelled;

        Download(ServerCall<Q, Message> call, Function<Q, Flow.Publisher<? extends Message>> answers) {
            this.call = call;
            this.answers = answers;
        }

        @Override
        public void onMessage(Q request) {
            try {
                Context.ROOT.run(() -> answers.apply(request).subscribe(new Relay()));
            } catch (RuntimeException e) {
                close(call, e);
            }
        }

        @Override
        public void onReady() {
            Flow.Subscription subscription = source;
            if (subscription != null && call.isReady() && requested.compareAndSet(false, true)) {
                Context.ROOT.run(() -> subscription.request(1));
            }
        }

        @Override
        public void onCancel() {
            cancelled = true;
            Optional.ofNullable(source).ifPresent(Flow.Subscription::cancel);
        }

        private final class Relay implements Flow.Subscriber<Message> {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                source = subscription;
                // The caller may have left before the stream began.
                if (cancelled) {
                    subscription.cancel();
                } else {
                    onReady();
                }
            }

            @Override
            public void onNext(Message answer) {
                call.sendMessage(answer);
                requested.set(false);
                onReady();
            }

            @Override
            public void onError(Throwable failure) {
                close(call, failure);
            }

            @Override
            public void onComplete() {
                close(call, null);
            }
        }
    }

    /** gRPC calls a listener's methods one at a time. */
    private final class Upload extends ServerCall.Listener<PutBlobRequest> {
        private final ServerCall<PutBlobRequest, Message> call;
        private final Function<Iterable<PutBlobRequest>, CompletionStage<PutBlobResponse>> put;
        private final List<PutBlobRequest> chunks = new ArrayList<>();
        private int heldBytes;
        private boolean refused;

        Upload(
                ServerCall<PutBlobRequest, Message> call,
                Function<Iterable<PutBlobRequest>, CompletionStage<PutBlobResponse>> put) {
            this.call = call;
            this.put = put;
        }

        @Override
        public void onMessage(PutBlobRequest chunk) {
            int bytes = chunk.getSerializedSize() + CHUNK_OVERHEAD_BYTES;
            refused = !uploadBytes.tryAcquire(bytes);
            if (refused) {
                String why = "FULL: the proxy holds at most " + (UPLOAD_BYTES >> 20)
                        + " MiB of uploads; send fewer or smaller blobs";
                call.close(Status.RESOURCE_EXHAUSTED.withDescription(why), new Metadata());
                return;
            }
            heldBytes += bytes;
            chunks.add(chunk);
            call.request(1);
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                reply(call, chunks, put::apply);
            }
        }

        @Override
        public void onComplete() {
            uploadBytes.release(heldBytes);
        }

        @Override
        public void onCancel() {
            onComplete();
        }
    }
}
