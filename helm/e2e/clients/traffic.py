"""Numbered QoS 1 messages to persistent subscribers, half of which stay offline until the end."""

import asyncio
import itertools
import secrets
import sys
import time
from contextlib import closing

from .mqtt import Client, Violation

PUBLISHERS = 16
# Enough to have subscribers on nearly every shard.
SUBSCRIBERS = 64
LOGGED_WAIT_SECONDS = 1
DELIVERY_SECONDS = 120


class Subscriber:
    """The only subscriber of the topic that is named like its client ID."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.acknowledged: set[int] = set()
        self.received: set[int] = set()

    async def listen(self) -> None:
        with closing(self.client):
            while True:
                self.received.add(await self.client.receive())

    async def drain(self) -> None:
        missing = self.acknowledged - self.received
        try:
            async with asyncio.timeout(DELIVERY_SECONDS):
                while missing:
                    missing.discard(await self.client.receive())
        except TimeoutError:
            raise Violation(
                f"{self.client.id} misses {len(missing)} acknowledged messages, first {min(missing)};"
                f" last error: {self.client.last_error}"
            ) from None
        finally:
            self.client.close()


class Traffic:
    def __init__(self, host: str, rate: int) -> None:
        self.interval = PUBLISHERS / rate
        run = secrets.token_hex(4)
        self.publishers = [Client(host, f"publisher-{run}-{i}") for i in range(PUBLISHERS)]
        self.subscribers = [Subscriber(Client(host, f"subscriber-{run}-{i}")) for i in range(SUBSCRIBERS)]
        self.online, self.offline = self.subscribers[::2], self.subscribers[1::2]
        self.numbers = itertools.count()
        self.queued: dict[str, set[int]] = {}
        self.longest_wait = 0.0
        self.stopping = False

    async def start(self) -> None:
        await asyncio.gather(*(each.client.subscribe(each.client.id) for each in self.subscribers))
        for each in self.offline:
            each.client.close()
        self.listeners = [asyncio.create_task(each.listen()) for each in self.online]
        # Every subscriber is owed a message, however short the step is.
        for _ in range(SUBSCRIBERS // PUBLISHERS):
            await asyncio.gather(*map(self.publish, self.publishers))
        self.longest_wait = 0.0
        self.publishing = asyncio.gather(*map(self.keep_publishing, self.publishers))

    async def keep_publishing(self, publisher: Client) -> None:
        with closing(publisher):
            while not self.stopping:
                await self.publish(publisher)
                await asyncio.sleep(self.interval)

    async def publish(self, publisher: Client) -> None:
        number = next(self.numbers)
        subscriber = self.subscribers[number % SUBSCRIBERS]
        began = time.monotonic()
        await publisher.publish(subscriber.client.id, number)
        wait = time.monotonic() - began
        subscriber.acknowledged.add(number)
        self.longest_wait = max(self.longest_wait, wait)
        if wait > LOGGED_WAIT_SECONDS:
            event = f"{publisher.id} waited {wait:.1f} s; last error: {publisher.last_error}"
            print(time.strftime("%T"), event, file=sys.stderr)

    def checkpoint(self) -> None:
        """Records the messages that any later backup must contain."""
        self.queued = {each.client.id: set(each.acknowledged) for each in self.offline}

    async def verify_checkpoint(self, host: str) -> None:
        assert self.queued, "there is no checkpoint"
        for client_id, numbers in self.queued.items():
            restored = Subscriber(Client(host, client_id, stored=True))
            restored.acknowledged = numbers
            await restored.drain()

    async def finish(self) -> int:
        """Verifies that all acknowledged messages arrive, and returns their number."""
        self.stopping = True
        await self.publishing
        for listener in self.listeners:
            if not listener.cancel():
                listener.result()
        await asyncio.wait(self.listeners)
        await asyncio.gather(*(each.drain() for each in self.subscribers))
        return sum(len(each.acknowledged) for each in self.subscribers)
