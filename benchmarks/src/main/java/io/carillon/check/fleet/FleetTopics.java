package io.carillon.check.fleet;

/** The topics of a fleet. They match no filter of the checker's other clients or of its sink. */
record FleetTopics(String prefix, FleetProfile profile) {
    static final String REPORT = "/data";
    static final String STATUS = "/status";
    static final String COMMAND = "/cmd/set";

    static FleetTopics of(String run, FleetProfile profile) {
        return new FleetTopics(run + "-fleet", profile);
    }

    String deviceId(int number) {
        return prefix + "-" + number;
    }

    String device(int number, String suffix) {
        String level =
                profile == FleetProfile.SECURED ? deviceId(number) : Integer.toString(number);
        return prefix + "/dev/" + level + suffix;
    }

    String allDevices(String suffix) {
        return prefix + "/dev/+" + suffix;
    }

    String broadcast() {
        return prefix + "/all";
    }
}
