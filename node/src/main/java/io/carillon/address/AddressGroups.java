package io.carillon.address;

import java.net.Inet6Address;
import java.net.InetAddress;

/**
 * Groups the addresses that count as one for limits by address: of IPv6 all that begin with the
 * same bits, since each customer of a provider has a network of them.
 *
 * @param ipv6PrefixLength 64 is the least that a customer gets; 128 counts each address by itself
 */
public record AddressGroups(int ipv6PrefixLength) {
    private static final int ALL_OF_IPV4 = 32;
    private static final int ALL_OF_IPV6 = 128;

    /** All addresses that count as one with that one. Groups are equal or have none in common. */
    public Network of(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return new Network(address, ALL_OF_IPV4);
        }
        int length = isTranslated(address.getAddress()) ? ALL_OF_IPV6 : ipv6PrefixLength;
        return new Network(address, length);
    }

    /** Of a host with IPv4, whose address is in the last bits. Source: RFC 6052, 2.1; RFC 8215. */
    private static boolean isTranslated(byte[] address) {
        return address[0] == 0
                && address[1] == 0x64
                && address[2] == (byte) 0xff
                && address[3] == (byte) 0x9b;
    }
}
