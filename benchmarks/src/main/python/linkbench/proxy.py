"""A TCP proxy that limits the rate, adds latency and cuts connections."""
import contextlib
import queue
import random
import socket
import threading
import time
from dataclasses import dataclass

BUFFER_BYTES = 16_384
SEGMENT_BYTES = 1_400
SLICE_SECONDS = 0.05


@dataclass(frozen=True)
class Profile:
    name: str
    bytes_per_second: int
    round_trip: float
    cuts: bool = False


PROFILES = [
    Profile("20 kbit/s, 2 s", 2_500, 2.0),
    Profile("1 Mbit/s, 600 ms", 125_000, 0.6),
    Profile("64 kbit/s, cut", 8_000, 0.3, cuts=True),
]


def background(task, *arguments):
    threading.Thread(target=task, args=arguments, daemon=True).start()


def wan_socket():
    """Loopback's large segments and buffers would hide the link from both ends."""
    result = socket.socket()
    result.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, BUFFER_BYTES)
    result.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, SEGMENT_BYTES)
    result.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return result


class Proxy:
    """`disconnects` counts the connections that the client or the broker closed."""

    def __init__(self, target, profile):
        self.target, self.profile = target, profile
        self.disconnects = 0
        self.stall_seconds = 0.0
        self._connections = set()
        self._lock = threading.Lock()
        self._server = wan_socket()
        self._server.bind((target[0], 0))
        self._server.listen()
        self.address = self._server.getsockname()
        background(self._accept)

    def cut_repeatedly(self, seed):
        """Data in transit is lost. The same seed gives the same schedule."""
        schedule = random.Random(seed)
        while True:
            time.sleep(schedule.uniform(5, 30))
            for pair in list(self._connections):
                self._close(pair, by_peer=False)

    def _accept(self):
        while True:
            pair = self._server.accept()[0], wan_socket()
            self._connections.add(pair)
            if pair[1].connect_ex(self.target):
                self._close(pair, by_peer=True)
                continue
            for source, sink in (pair, reversed(pair)):
                transit = queue.SimpleQueue()
                background(self._read, source, transit)
                background(self._write, transit, sink, pair)

    def _read(self, source, transit):
        rate = self.profile.bytes_per_second
        free_at = 0.0
        with contextlib.suppress(OSError):
            while data := source.recv(int(rate * SLICE_SECONDS)):
                free_at = max(free_at, time.monotonic()) + len(data) / rate
                transit.put((free_at + self.profile.round_trip / 2, data))
                # Reading ahead keeps a late wake-up from idling the link.
                time.sleep(max(0.0, free_at - 4 * SLICE_SECONDS - time.monotonic()))
        transit.put(None)

    def _write(self, transit, sink, pair):
        with contextlib.suppress(OSError):
            for arrival, data in iter(transit.get, None):
                time.sleep(max(0.0, arrival - time.monotonic()))
                self.stall_seconds = max(self.stall_seconds, time.monotonic() - arrival)
                sink.sendall(data)
        self._close(pair, by_peer=True)

    def _close(self, pair, by_peer):
        with self._lock:
            if pair not in self._connections:
                return
            self._connections.remove(pair)
            self.disconnects += by_peer
        for end in pair:
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
