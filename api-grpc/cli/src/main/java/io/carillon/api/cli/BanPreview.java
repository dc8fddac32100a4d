package io.carillon.api.cli;

import io.carillon.api.v1.AccessImpact;
import io.carillon.api.v1.Ban;
import io.carillon.api.v1.Client;
import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ListClientsRequest;
import io.grpc.Channel;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the connected clients that a ban would disconnect, among the first 1,000 candidates. */
record BanPreview(Ban ban) {
    private static final int CANDIDATES_MAX = 1_000;

    /** Finds the connected clients of a user. */
    static BanPreview ofUser(String name) {
        return new BanPreview(Ban.newBuilder().setKind(Ban.Kind.USER).setValue(name).build());
    }

    AccessImpact impact(Channel channel) {
        AccessImpact.Builder impact = AccessImpact.newBuilder();
        try {
            ClientServiceGrpc.newBlockingStub(channel)
                    .listClients(candidates())
                    .getClientsList()
                    .stream()
                    .filter(this::matches)
                    .forEach(
                            client ->
                                    impact.addLossesBuilder()
                                            .setClientId(client.getClientId())
                                            .setUser(client.getConnection().getUserName())
                                            .setAction("connect"));
        } catch (IllegalArgumentException _) {
            // The node explains what is wrong with the network.
        }
        return impact.setClients(impact.getLossesCount()).build();
    }

    private ListClientsRequest candidates() {
        ListClientsRequest.Builder request =
                ListClientsRequest.newBuilder()
                        .setState(ListClientsRequest.State.CONNECTED)
                        .setPageSize(CANDIDATES_MAX);
        return (switch (ban.getKind()) {
                    case CLIENT -> request.setClientId(ban.getValue());
                    case USER -> request.setUserName(ban.getValue());
                    default -> request.setAddress(addressPattern());
                })
                .build();
    }

    /** The whole octets of an IPv4 network. IPv6 addresses have several spellings. */
    private String addressPattern() {
        byte[] network = network();
        int octets = network.length == 4 ? Math.clamp(prefixLength() / Byte.SIZE, 0, 4) : 0;
        return IntStream.range(0, octets)
                        .mapToObj(i -> Integer.toString(Byte.toUnsignedInt(network[i])))
                        .collect(Collectors.joining("."))
                + "*";
    }

    private boolean matches(Client client) {
        return switch (ban.getKind()) {
            case CLIENT -> client.getClientId().equals(ban.getValue());
            case USER -> client.getConnection().getUserName().equals(ban.getValue());
            default -> isInNetwork(client.getConnection().getAddress());
        };
    }

    private boolean isInNetwork(String hostAndPort) {
        byte[] network = network();
        byte[] address;
        try {
            address = InetAddress.ofLiteral(hostAndPort.replaceFirst(":\\d+$", "")).getAddress();
        } catch (IllegalArgumentException _) {
            return false; // an internal client
        }
        return address.length == network.length
                && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength()
                        <= network.length * Byte.SIZE - prefixLength();
    }

    private byte[] network() {
        return InetAddress.ofLiteral(ban.getValue().split("/", 2)[0]).getAddress();
    }

    private int prefixLength() {
        String[] halves = ban.getValue().split("/", 2);
        return halves.length == 1 ? network().length * Byte.SIZE : Integer.parseInt(halves[1]);
    }
}
