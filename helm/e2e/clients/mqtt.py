"""The part of MQTT 3.1.1 that the clients need, so that any Python image can run them."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import TypeVar

CONNECT, CONNACK, PUBLISH, PUBACK, SUBSCRIBE, SUBACK = 0x10, 0x20, 0x30, 0x40, 0x80, 0x90
QOS_1 = 0x02
PACKET_ID = b"\0\1"
# A killed pod may leave its connections half-open.
SILENCE_SECONDS = 10
DIAL_SECONDS = 1
RETRY_SECONDS = 0.1
GIVE_UP_SECONDS = 900

T = TypeVar("T")


class Violation(Exception):
    """The broker broke a guarantee."""


def string(text: str) -> bytes:
    return len(text).to_bytes(2) + text.encode("ascii")


class Connection:
    """One TCP connection, with at most one request in flight."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.reader = reader
        self.writer = writer

    def send(self, header: int, body: bytes) -> None:
        assert len(body) < 128, "the remaining length must fit in one byte"
        self.writer.write(bytes([header, len(body)]) + body)

    async def expect(self, kind: int) -> bytes:
        async with asyncio.timeout(SILENCE_SECONDS):
            header, length = await self.reader.readexactly(2)
            if header & 0xF0 != kind or length >= 128:
                raise Violation(f"expected packet {kind:#x}, but received {header:#x} with length byte {length}")
            return await self.reader.readexactly(length)

    async def connect(self, client_id: str) -> bool:
        """Opens a persistent session without keep-alive, and returns whether it was present."""
        self.send(CONNECT, string("MQTT") + b"\4\0\0\0" + string(client_id))
        present, code = await self.expect(CONNACK)
        if code:
            raise ConnectionRefusedError(f"CONNACK {code}")
        return bool(present)

    async def subscribe(self, topic: str) -> None:
        self.send(SUBSCRIBE | QOS_1, PACKET_ID + string(topic) + b"\1")
        if await self.expect(SUBACK) != PACKET_ID + b"\1":
            raise ConnectionRefusedError(f"the subscription to {topic} was rejected")

    async def publish(self, topic: str, number: int) -> None:
        self.send(PUBLISH | QOS_1, string(topic) + PACKET_ID + number.to_bytes(4))
        await self.expect(PUBACK)

    async def receive(self, acknowledge: bool) -> int:
        body = await self.expect(PUBLISH)
        if acknowledge:
            self.send(PUBACK, body[-6:-4])
        return int.from_bytes(body[-4:])


class Client:
    """A persistent session that reconnects and repeats each request until it succeeds."""

    def __init__(self, host: str, client_id: str, stored: bool = False) -> None:
        self.host = host
        self.id = client_id
        self.stored = stored
        self.connection: Connection | None = None
        self.last_error = "none"

    async def subscribe(self, topic: str) -> None:
        await self.retry(lambda connection: connection.subscribe(topic))

    async def publish(self, topic: str, number: int) -> None:
        await self.retry(lambda connection: connection.publish(topic, number))

    async def receive(self, acknowledge: bool = True) -> int:
        return await self.retry(lambda connection: connection.receive(acknowledge))

    async def retry(self, request: Callable[[Connection], Awaitable[T]]) -> T:
        clock = asyncio.get_running_loop().time
        deadline = clock() + GIVE_UP_SECONDS
        self.last_error = "none"
        while clock() < deadline:
            try:
                return await request(self.connection or await self.connect())
            except (OSError, EOFError) as error:
                self.last_error = repr(error)
                self.close()
                await asyncio.sleep(RETRY_SECONDS)
        raise Violation(f"{self.id} was not served for {GIVE_UP_SECONDS} s; last error: {self.last_error}")

    async def connect(self) -> Connection:
        async with asyncio.timeout(DIAL_SECONDS):
            self.connection = Connection(*await asyncio.open_connection(self.host, 1883))
        if not await self.connection.connect(self.id) and self.stored:
            raise Violation(f"the session of {self.id} is lost")
        self.stored = True
        return self.connection

    def close(self) -> None:
        if self.connection:
            self.connection.writer.close()
            self.connection = None
