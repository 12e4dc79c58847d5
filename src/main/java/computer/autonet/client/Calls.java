package computer.autonet.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The shapes of a gRPC call that the API has, in the JDK's types. */
final class Calls {
    private final Channel channel;
    private final Duration patience;
    private final Metadata headers;

    /**
     * @param patience how long a call with one answer may take
     * @param headers of every call
     */
    Calls(Channel channel, Duration patience, Metadata headers) {
        this.channel = channel;
        this.patience = patience;
        this.headers = headers;
    }

    static <Q extends Message, A extends Message> MethodDescriptor<Q, A> method(
            String service, String name, MethodType type, Q request, A answer) {
        return MethodDescriptor.<Q, A>newBuilder()
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(service, name))
                .setRequestMarshaller(ProtoUtils.marshaller(request))
                .setResponseMarshaller(ProtoUtils.marshaller(answer))
                .build();
    }

    @SuppressWarnings("unchecked") // a message's default instance is of its type
    static <Q extends Message> Q empty(Q request) {
        return (Q) request.getDefaultInstanceForType();
    }

    /** A call writes into what it is given. */
    private Metadata headers() {
        var own = new Metadata();
        own.merge(headers);
        return own;
    }

    <Q extends Message, A extends Message> CompletionStage<A> ask(String service, String name, Q request, A answer) {
        return ask(method(service, name, MethodType.UNARY, empty(request), answer), request);
    }

    private CallOptions bounded() {
        return CallOptions.DEFAULT.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    <Q, A> CompletionStage<A> ask(MethodDescriptor<Q, A> method, Q request) {
        return ask(method, request, answered -> {});
    }

    /** @param heard gets the answer's headers, before the stage completes */
    <Q, A> CompletionStage<A> ask(MethodDescriptor<Q, A> method, Q request, Consumer<Metadata> heard) {
        ClientCall<Q, A> call = channel.newCall(method, bounded());
        var answer = new OneAnswer<A>() {
            @Override
            public void onHeaders(Metadata answered) {
                heard.accept(answered);
            }
        };
        call.start(answer, headers());
        // Two: a second answer would be a fault, and without room for it the end would not come.
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        return answer.future;
    }

    /** Sends one after the other, as fast as the other end takes them. */
    <Q, A> CompletionStage<A> send(MethodDescriptor<Q, A> method, Iterable<Q> requests) {
        ClientCall<Q, A> call = channel.newCall(method, bounded());
        Iterator<Q> rest = requests.iterator();
        var answer = new OneAnswer<A>() {
            private boolean sent;

            @Override
            public void onReady() {
                while (call.isReady() && !sent) {
                    if (rest.hasNext()) {
                        call.sendMessage(rest.next());
                    } else {
                        sent = true;
                        call.halfClose();
                    }
                }
            }
        };
        call.start(answer, headers());
        call.request(2);
        return answer.future;
    }

    <Q, A> Publisher<A> stream(MethodDescriptor<Q, A> method, Q request) {
        return subscriber -> {
            ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
            var demand = new Demand(call);
            subscriber.onSubscribe(demand);
            call.start(new ManyAnswers<>(subscriber, demand), headers());
            call.sendMessage(request);
            call.halfClose();
            demand.started();
        };
    }

    /** A call that takes requests one by one, for as long as they come. The listener asks for the answers after the first. */
    <Q, A> ClientCall<Q, A> open(MethodDescriptor<Q, A> method, ClientCall.Listener<A> listener) {
        ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(listener, headers());
        call.request(1);
        return call;
    }

    static StatusRuntimeException failure(Status status, Metadata trailers) {
        return new StatusRuntimeException(status, trailers);
    }

    /** Completes with the call's status, since an answer without one may be half of the truth. */
    private static class OneAnswer<A> extends ClientCall.Listener<A> {
        final CompletableFuture<A> future = new CompletableFuture<>();
        private @Nullable A value;

        @Override
        public void onMessage(A message) {
            value = message;
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            A received = value;
            if (!status.isOk()) {
                future.completeExceptionally(failure(status, trailers));
            } else if (received == null) {
                future.completeExceptionally(Status.INTERNAL
                        .withDescription("the node ended the call without an answer")
                        .asRuntimeException());
            } else {
                future.complete(received);
            }
        }
    }

    private static final class ManyAnswers<A> extends ClientCall.Listener<A> {
        private final Subscriber<? super A> subscriber;
        private final Demand demand;

        ManyAnswers(Subscriber<? super A> subscriber, Demand demand) {
            this.subscriber = subscriber;
            this.demand = demand;
        }

        @Override
        public void onMessage(A message) {
            if (!demand.cancelled) {
                subscriber.onNext(message);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (demand.cancelled) {
                return;
            }
            if (status.isOk()) {
                subscriber.onComplete();
            } else {
                subscriber.onError(failure(status, trailers));
            }
        }
    }

    /** How many messages the subscriber wants. What it asks for before the call has started is asked of the call then. */
    private static final class Demand implements Subscription {
        private final ClientCall<?, ?> call;
        private boolean started;
        private long early;
        private volatile boolean cancelled;

        Demand(ClientCall<?, ?> call) {
            this.call = call;
        }

        @Override
        public void request(long count) {
            synchronized (this) {
                if (!started) {
                    early += Math.min(count, Integer.MAX_VALUE);
                    return;
                }
            }
            call.request((int) Math.min(count, Integer.MAX_VALUE));
        }

        void started() {
            long wanted;
            synchronized (this) {
                started = true;
                wanted = early;
            }
            if (wanted > 0) {
                call.request((int) Math.min(wanted, Integer.MAX_VALUE));
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            call.cancel("nobody listens any more", null);
        }
    }
}
