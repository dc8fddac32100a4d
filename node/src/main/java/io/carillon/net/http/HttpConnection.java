package io.carillon.net.http;

import io.carillon.loop.OnEventLoop;
import io.carillon.net.listen.limit.WaitingConnections;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Answers one connection's requests in turn. It closes a connection that pipelines requests, takes
 * more than {@value #EXCHANGE_SECONDS_MAX} s to send its first request or to read a response, or is
 * idle for {@value #IDLE_SECONDS_MAX} s.
 */
@OnEventLoop
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final int EXCHANGE_SECONDS_MAX = 10;
    private static final int IDLE_SECONDS_MAX = 30;

    private final HealthPages health;
    private final MetricsPage metrics;
    private final WaitingConnections waiting;
    private @Nullable Future<?> deadline;
    private boolean answering;

    HttpConnection(HealthPages health, MetricsPage metrics, WaitingConnections waiting) {
        this.health = health;
        this.metrics = metrics;
        this.waiting = waiting;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        waiting.add(context.channel());
        closeIn(context, EXCHANGE_SECONDS_MAX);
        context.fireChannelActive();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.remove(context.channel());
        stopDeadline();
        context.fireChannelInactive();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (!(message instanceof HttpRequest request)) {
            return; // a body, which no route needs
        }
        if (answering) {
            context.close();
            return;
        }
        answering = true;
        waiting.remove(context.channel());
        closeIn(context, EXCHANGE_SECONDS_MAX);
        if (request.decoderResult().isFailure()) {
            send(context, HttpAnswer.text(400, "invalid HTTP request\n"), false);
            return;
        }
        boolean keepAlive = HttpUtil.isKeepAlive(request);
        if (!request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)) {
            String text = "only GET and HEAD are served here\n";
            send(context, HttpAnswer.text(HttpAnswer.METHOD_NOT_ALLOWED, text), keepAlive);
            return;
        }
        switch (path(request)) {
            case "/metrics" -> metrics(context, keepAlive);
            case "/health/cluster" -> {
                var _ =
                        health.cluster()
                                .thenAcceptAsync(
                                        answer -> send(context, answer, keepAlive),
                                        context.executor());
            }
            case "/health/live" -> send(context, health.live(), keepAlive);
            case "/health/ready" -> send(context, health.ready(), keepAlive);
            default -> {
                String text =
                        "not found; use /health/cluster, /metrics, /health/live or /health/ready\n";
                send(context, HttpAnswer.text(404, text), keepAlive);
            }
        }
    }

    private void metrics(ChannelHandlerContext context, boolean keepAlive) {
        boolean asked =
                metrics.ask(
                        answer ->
                                context.executor()
                                        .execute(
                                                () ->
                                                        send(context, answer, keepAlive)
                                                                .addListener(_ -> metrics.sent())));
        if (!asked) {
            String text =
                    MetricsPage.AT_ONCE_MAX
                            + " metrics requests are already in progress; try again later\n";
            send(context, HttpAnswer.text(503, text), false);
        }
    }

    private ChannelFuture send(
            ChannelHandlerContext context, HttpAnswer answer, boolean keepAlive) {
        ChannelFuture sent = context.writeAndFlush(answer.toResponse(keepAlive));
        return keepAlive
                ? sent.addListener(_ -> answered(context, sent.isSuccess()))
                : sent.addListener(ChannelFutureListener.CLOSE);
    }

    private void answered(ChannelHandlerContext context, boolean taken) {
        if (taken && context.channel().isActive()) {
            answering = false;
            waiting.add(context.channel());
            closeIn(context, IDLE_SECONDS_MAX);
        } else {
            context.close();
        }
    }

    private static String path(HttpRequest request) {
        try {
            return Objects.requireNonNullElse(URI.create(request.uri()).getPath(), "");
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private void closeIn(ChannelHandlerContext context, int seconds) {
        stopDeadline();
        deadline = context.executor().schedule(() -> context.close(), seconds, TimeUnit.SECONDS);
    }

    private void stopDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
