package io.carillon.net.http;

import io.carillon.api.web.Responses;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.nio.charset.StandardCharsets;

/** The response to a request. */
record HttpAnswer(int status, String contentType, String body) {
    static final int METHOD_NOT_ALLOWED = 405;

    static HttpAnswer text(int status, String body) {
        return new HttpAnswer(status, "text/plain; charset=utf-8", body);
    }

    /** Converts it to a Netty response. For a HEAD request, the codec omits the body. */
    FullHttpResponse toResponse(boolean keepAlive) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        var response = Responses.of(HttpResponseStatus.valueOf(status), contentType, bytes);
        if (status == METHOD_NOT_ALLOWED) {
            response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD");
        }
        HttpUtil.setKeepAlive(response, keepAlive);
        return response;
    }
}
