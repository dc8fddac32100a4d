package io.carillon.check.fleet;

/**
 * The size of a fleet and of its traffic.
 *
 * @param devices persistent sessions; 0 for no fleet
 * @param connected devices that stay connected
 * @param messages reports that are delivered before the first fault
 * @param rate reports per second from then on, of all devices together
 */
public record FleetSize(int devices, int connected, int messages, int rate) {
    public static final FleetSize NONE = new FleetSize(0, 0, 0, 0);
}
