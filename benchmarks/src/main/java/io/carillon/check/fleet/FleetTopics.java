package io.carillon.check.fleet;

/** The topics of a fleet. They match no filter of the checker's other clients or of its sink. */
record FleetTopics(String prefix) {
    static final String REPORT = "/data";
    static final String STATUS = "/status";

    String device(int number, String suffix) {
        return prefix + "/dev/" + number + suffix;
    }

    String allDevices(String suffix) {
        return prefix + "/dev/+" + suffix;
    }

    String broadcast() {
        return prefix + "/all";
    }
}
