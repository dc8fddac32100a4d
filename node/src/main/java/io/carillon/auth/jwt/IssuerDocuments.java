package io.carillon.auth.jwt;

import io.carillon.auth.AuthException;
import io.carillon.auth.remote.RemoteService;
import io.carillon.loop.AnyThread;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Fetches an issuer's metadata and keys. The token file is read each time, because Kubernetes
 * rotates it.
 */
@AnyThread
record IssuerDocuments(RemoteService service, Optional<Path> tokenFile) {
    /** Tries the URLs in order until one has the document. Fails with the error of the first. */
    CompletableFuture<String> get(List<URI> urls, String types) {
        return CompletableFuture.supplyAsync(
                () -> service.body(find(urls, types)), Thread::startVirtualThread);
    }

    private HttpResponse<String> find(List<URI> urls, String types) {
        HttpResponse<String> first = request(urls.getFirst(), types);
        return first.statusCode() == 200 || RemoteService.isOutage(first.statusCode())
                ? first
                : urls.stream()
                        .skip(1)
                        .map(url -> request(url, types))
                        .filter(response -> response.statusCode() == 200)
                        .findFirst()
                        .orElse(first);
    }

    private HttpResponse<String> request(URI url, String types) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).header("Accept", types);
        try {
            token().ifPresent(token -> request.header("Authorization", "Bearer " + token));
        } catch (AuthException e) {
            throw new CompletionException(e);
        }
        return service.exchange(request.build()).join();
    }

    Optional<String> token() throws AuthException {
        if (tokenFile.isEmpty()) {
            return Optional.empty();
        }
        try {
            String token = TextFile.read(tokenFile.get()).strip();
            if (!token.matches("[!-~]+")) {
                throw new AuthException(tokenFile.get() + " must contain only a bearer token");
            }
            return Optional.of(token);
        } catch (IOException e) {
            throw new AuthException(tokenFile.get() + " cannot be read: " + e.getMessage(), e);
        }
    }
}
