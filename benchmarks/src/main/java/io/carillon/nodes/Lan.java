package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A bridge that joins this process and hosts in their own network namespaces. Packets between hosts
 * can be dropped; those from and to this process are not. Needs root. One thread.
 */
public final class Lan implements AutoCloseable {
    /** For measurements between networks: used by nobody's (RFC 2544). */
    private static final String NETWORK = "198.18.";

    private static final int SUBNETS = 256;

    /** The name of a bridge begins so; its process's number follows. */
    static final String BRIDGE = "cck";

    private static final int OWN_NUMBER = 254;
    private static final int MEMBER_PORT = 5701;

    private final String bridge;
    private final String subnet;
    private final List<Host> hosts = new ArrayList<>();

    private Lan(String subnet) {
        this.bridge = BRIDGE + ProcessHandle.current().pid();
        this.subnet = subnet;
    }

    /** A part that no interface of this machine is in, nor any bridge of another run. */
    private static String freeSubnet() throws CompareException, InterruptedException {
        String taken = Shell.run("ip", "-4", "-o", "address");
        long first = ProcessHandle.current().pid();
        for (long i = first; i < first + SUBNETS; i++) {
            String subnet = NETWORK + i % SUBNETS + ".";
            if (!taken.contains(" " + subnet)) {
                return subnet;
            }
        }
        throw new CompareException("all of " + NETWORK + "0.0/16 is in use");
    }

    /**
     * A direction between two hosts, numbered from 0.
     *
     * @param lostPercent of its packets
     */
    public record Loss(int from, int to, int lostPercent) {}

    /**
     * A network with so many hosts.
     *
     * @throws CompareException if this user or this machine can't have it
     */
    public static Lan of(int hosts) throws CompareException, InterruptedException {
        Lan lan = new Lan(freeSubnet());
        try {
            lan.ip("link add " + lan.bridge + " type bridge");
            lan.ip("address add " + lan.subnet + OWN_NUMBER + "/24 dev " + lan.bridge);
            lan.ip("link set " + lan.bridge + " up");
            for (int number = 1; number <= hosts; number++) {
                lan.add(number);
            }
            return lan;
        } catch (InterruptedException e) {
            lan.close();
            throw e;
        } catch (CompareException e) {
            lan.close();
            throw new CompareException(
                    "a network of its own takes root, iproute2 and nftables: " + e.getMessage(), e);
        }
    }

    private void add(int number) throws CompareException, InterruptedException {
        String name = name(number);
        String address = subnet + number;
        ip("netns add " + name);
        hosts.add(
                new Host(
                        address,
                        address + ":" + MEMBER_PORT,
                        List.of("nsenter", "--net=/run/netns/" + name, "--")));
        ip("link add " + name + " type veth peer name eth0 netns " + name);
        ip("link set " + name + " master " + bridge + " up");
        ip("-n " + name + " address add " + address + "/24 dev eth0");
        ip("-n " + name + " link set lo up");
        ip("-n " + name + " link set eth0 up");
    }

    /** A namespace and the bridge's end of its cable have the same name. */
    private String name(int number) {
        return bridge + "-" + number;
    }

    public List<Host> hosts() {
        return List.copyOf(hosts);
    }

    /** Where the hosts reach this machine. */
    public String ownAddress() {
        return subnet + OWN_NUMBER;
    }

    /** From now on packets are lost there and nowhere else. */
    public void dropPackets(List<Loss> losses) throws CompareException, InterruptedException {
        for (int host = 0; host < hosts.size(); host++) {
            int to = host;
            String rules =
                    losses.stream()
                            .filter(loss -> loss.to() == to)
                            .map(this::rule)
                            .collect(Collectors.joining("\n    "));
            List<String> command = new ArrayList<>(hosts.get(host).prefix());
            command.addAll(List.of("nft", "-f", "-"));
            Shell.run(command, table(rules));
        }
    }

    private String rule(Loss loss) {
        String chance =
                loss.lostPercent() >= 100 ? "" : " numgen random mod 100 < " + loss.lostPercent();
        return "ip saddr " + hosts.get(loss.from()).address() + chance + " drop";
    }

    /** Replaces what was there, in one go. */
    private static String table(String rules) {
        return """
        table inet faults
        delete table inet faults
        table inet faults {
          chain in {
            type filter hook input priority 0; policy accept;
            %s
          }
        }
        """
                .formatted(rules);
    }

    private void ip(String arguments) throws CompareException, InterruptedException {
        Shell.run(("ip " + arguments).split(" "));
    }

    /** Takes the whole network away; the nodes in it should have ended. */
    @Override
    public void close() {
        try {
            for (int number = 1; number <= hosts.size(); number++) {
                // A namespace goes later than its command ends: its cable goes now.
                remove("link delete " + name(number));
                remove("netns delete " + name(number));
            }
            remove("link delete " + bridge);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void remove(String what) throws InterruptedException {
        try {
            ip(what);
        } catch (CompareException e) {
            System.err.println("it is left behind: " + e.getMessage());
        }
    }
}
