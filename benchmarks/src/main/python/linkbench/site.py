"""The traffic between one remote site and its backend, and its checks."""
import time

from .clients import Libmosquitto, Paho
from .proxy import Proxy

KINDS = ["Paho", "libmosquitto", "bridge, download", "bridge, upload"]
NUMBER_BYTES = 4


class Flow:
    """Numbered messages on one topic."""

    def __init__(self, sender, topic, qos, size):
        self.sender, self.topic, self.qos, self.size = sender, topic, qos, size
        self.sent_at = []
        self.arrived_at = {}
        self.repeats = 0

    def send(self):
        payload = len(self.sent_at).to_bytes(NUMBER_BYTES, "big").ljust(self.size, b"x")
        self.sent_at.append(time.monotonic())
        self.sender.publish(self.topic, payload, self.qos)

    def receive(self, payload):
        number = int.from_bytes(payload[:NUMBER_BYTES], "big")
        if number in self.arrived_at:
            self.repeats += 1
        else:
            self.arrived_at[number] = time.monotonic()

    def missing(self):
        return len(self.sent_at) - len(self.arrived_at)

    def problems(self):
        name = self.topic.rsplit("/", 1)[1]
        numbers = list(self.arrived_at)
        if self.missing():
            yield f"{name}: {self.missing()} missing"
        if numbers != sorted(numbers):
            yield f"{name}: reordered"
        if self.qos == 2 and self.repeats:
            yield f"{name}: {self.repeats} duplicates at QoS 2"


class Site:
    """A device or a bridge behind a link of its own."""

    def __init__(self, broker, central, profile, kind, prefix):
        self.broker, self.profile, self.kind, self.prefix = broker, profile, kind, prefix
        self.proxy = Proxy(central, profile)
        self.is_bridged = kind.startswith("bridge")
        self._probed = set()
        self._flows = {}

    def connect(self, edge, chunk_bytes):
        prefix = self.prefix
        library = Libmosquitto if self.kind == "libmosquitto" else Paho
        address = edge if self.is_bridged else self.proxy.address
        self._device = device = library(address, f"{prefix}-device", f"{prefix}/down/#", self._receive)
        self._backend = backend = Paho(self.proxy.target, f"{prefix}-backend", f"{prefix}/up/#", self._receive)
        if self.kind == "bridge, upload":
            self._backlog = Flow(device, f"{prefix}/up/logs", 1, chunk_bytes)
        else:
            self._backlog = Flow(backend, f"{prefix}/down/firmware", 1, chunk_bytes)
        self._live = [
            Flow(device, f"{prefix}/up/telemetry", 1, 100),
            Flow(device, f"{prefix}/up/events", 2, 20),
            Flow(backend, f"{prefix}/down/commands", 2, 20),
        ]
        self._flows = {flow.topic: flow for flow in [self._backlog, *self._live]}

    def _receive(self, topic, payload):
        if topic in self._flows:
            self._flows[topic].receive(payload)
        else:
            self._probed.add(topic)

    def probe(self):
        """True once messages pass in both directions."""
        if len(self._probed) == 2:
            return True
        self._device.publish(f"{self.prefix}/up/probe", b"", 0)
        self._backend.publish(f"{self.prefix}/down/probe", b"", 0)
        return False

    def extend_backlog(self, seconds):
        """Publishes until the total is so many seconds of the link."""
        while len(self._backlog.sent_at) * self._backlog.size < seconds * self.profile.bytes_per_second:
            self._backlog.send()

    def send_live(self):
        for flow in self._live:
            flow.send()

    def is_complete(self):
        return not any(flow.missing() for flow in self._flows.values())

    def link_use(self):
        """The backlog's payload as a share of the link's capacity, from first publish to last arrival."""
        arrivals = list(self._backlog.arrived_at.values())
        if not arrivals:
            return 0.0
        capacity = (max(arrivals) - self._backlog.sent_at[0]) * self.profile.bytes_per_second
        return len(arrivals) * self._backlog.size / capacity

    def repeats(self):
        return sum(flow.repeats for flow in self._flows.values())

    def problems(self):
        found = [problem for flow in self._flows.values() for problem in flow.problems()]
        return found + ([f"{self.proxy.disconnects} disconnects"] if self.proxy.disconnects else [])

    def close(self):
        self._device.close()
        self._backend.close()
