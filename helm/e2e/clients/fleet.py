"""Offline devices. Each has a persistent session, a subscription and one queued message."""

import asyncio
from collections.abc import Iterable
from contextlib import closing

from .mqtt import Client, Violation

CONCURRENCY = 100
DELIVERY_SECONDS = 120


async def enroll(host: str, count: int) -> None:
    remaining = iter(range(count))

    async def work(worker: int) -> None:
        with closing(Client(host, f"enroller-{worker}")) as publisher:
            for number in remaining:
                with closing(Client(host, f"device-{number}")) as device:
                    await device.subscribe(f"devices/{number}")
                await publisher.publish(f"devices/{number}", number)

    await asyncio.gather(*map(work, range(CONCURRENCY)))


async def audit(host: str, numbers: Iterable[int]) -> None:
    """Reads each device's message without acknowledging it, so that it stays queued for the next audit."""
    remaining = iter(numbers)

    async def work() -> None:
        for number in remaining:
            with closing(Client(host, f"device-{number}", stored=True)) as device:
                try:
                    received = await asyncio.wait_for(device.receive(acknowledge=False), DELIVERY_SECONDS)
                except TimeoutError:
                    raise Violation(f"{device.id} misses its message; last error: {device.last_error}") from None
                if received != number:
                    raise Violation(f"{device.id} received the message of device {received}")

    await asyncio.gather(*(work() for _ in range(CONCURRENCY)))
