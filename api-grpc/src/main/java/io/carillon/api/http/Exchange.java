package io.carillon.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.api.TenantHeader;
import io.carillon.api.access.Caller;
import io.carillon.api.http.AdminHttpConnection.Chunk;
import io.carillon.api.web.Responses;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One HTTP request and its response. Blocks; on the thread of its connection. */
final class Exchange {
    private static final long BODY_SECONDS = 30;

    /** How long an unwanted body is drained: a client reads the response only after sending it. */
    private static final long DISCARD_SECONDS = 2;

    private final AdminHttpConnection connection;
    private final HttpRequest request;
    private boolean bodyRead;
    private boolean keepAlive;
    private @Nullable Caller caller;
    private @Nullable String warning;

    Exchange(AdminHttpConnection connection, HttpRequest request) {
        this.connection = connection;
        this.request = request;
        this.keepAlive = HttpUtil.isKeepAlive(request);
    }

    AdminHttpConnection connection() {
        return connection;
    }

    HttpRequest request() {
        return request;
    }

    void authenticated(Caller caller) {
        this.caller = caller;
    }

    @Nullable Caller caller() {
        return caller;
    }

    /** The memory that a body may take. */
    interface Memory {
        /** Throws unless a body of that size fits. */
        void require(int bytes) throws HttpProblem;
    }

    /**
     * Returns the body's announced size, or 0 if it is chunked; throws if that exceeds the limit.
     */
    private int announcedBytes(int max) throws HttpProblem {
        String coding =
                String.join(",", request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING));
        if (!coding.isEmpty() && !coding.equalsIgnoreCase("chunked")) {
            keepAlive = false;
            throw HttpProblem.invalid(
                    "unsupported Transfer-Encoding; use chunked or Content-Length");
        }
        long length =
                HttpUtil.isTransferEncodingChunked(request)
                        ? 0
                        : HttpUtil.getContentLength(request, 0L);
        if (length > max) {
            throw HttpProblem.tooLarge(max);
        }
        return (int) length;
    }

    byte[] body(int max, Memory memory) throws IOException, HttpProblem {
        memory.require(announcedBytes(max));
        if (HttpUtil.is100ContinueExpected(request)) {
            connection.send(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        long deadline = AdminHttpConnection.deadlineIn(BODY_SECONDS);
        while (!bodyRead) {
            if (!(connection.next(deadline) instanceof Chunk(byte[] bytes, boolean last))) {
                keepAlive = false;
                bodyRead = true;
                throw HttpProblem.malformed("invalid chunked encoding");
            }
            bodyRead = last;
            if (body.size() + bytes.length > max) {
                throw HttpProblem.tooLarge(max);
            }
            memory.require(body.size() + bytes.length);
            body.writeBytes(bytes);
        }
        return body.toByteArray();
    }

    void warn(@Nullable String text) {
        warning = text;
    }

    void answer(FullHttpResponse response) throws IOException {
        if (warning != null) {
            response.headers().set(TenantHeader.WARNING.name(), warning);
        }
        // After Expect: 100-continue, the sender may or may not send the body.
        keepAlive &= bodyRead || !HttpUtil.is100ContinueExpected(request);
        HttpUtil.setKeepAlive(response.headers(), request.protocolVersion(), keepAlive);
        connection.send(response);
    }

    /** Begins server-sent events, which last as long as the connection. */
    void beginEvents() throws IOException {
        keepAlive = false;
        HttpResponse response = Responses.events();
        HttpUtil.setKeepAlive(response, false);
        HttpUtil.setTransferEncodingChunked(
                response, request.protocolVersion().equals(HttpVersion.HTTP_1_1));
        connection.send(response);
    }

    /**
     * Sends a server-sent event.
     *
     * @param lines the event's lines, without the empty line that ends it
     */
    void event(String lines) throws IOException {
        connection.send(new DefaultHttpContent(Unpooled.copiedBuffer(lines + "\n\n", UTF_8)));
    }

    void endEvents() throws IOException {
        connection.send(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    /** Call after the response. Returns true if the connection can take another request. */
    boolean finish() throws IOException {
        long deadline = AdminHttpConnection.deadlineIn(DISCARD_SECONDS);
        while (!bodyRead) {
            if (System.nanoTime() - deadline > 0
                    || !(connection.next(deadline) instanceof Chunk chunk)) {
                return false;
            }
            bodyRead = chunk.last();
        }
        return keepAlive;
    }
}
