"""A fleet reconnects through a service of limited capacity."""
import asyncio
import contextlib
import random
import time

from .peers import Client, Service

LOGIN_SECONDS = 0.2
SHARE_MIN = 0.8
CALLS_PER_DEVICE_MAX = 1.2
HEADER = ("\n| Service (logins/s) | Nodes | Devices back | Time (s) | Share of its rate | Calls per device | Target |"
          "\n|--:|--:|--:|--:|--:|--:|---|")


class LimitedService(Service):
    """Queues requests for its workers, and also works on those that the node has abandoned."""

    def __init__(self, rate):
        super().__init__()
        self.rate = rate
        self.free_at = [0.0] * max(1, round(rate * LOGIN_SECONDS))
        self.calls = 0

    async def work(self):
        worker, now = self.calls % len(self.free_at), time.monotonic()
        self.calls += 1
        self.free_at[worker] = max(now, self.free_at[worker]) + len(self.free_at) / self.rate
        await asyncio.sleep(self.free_at[worker] - now)


async def reconnect(name, nodes):
    """Like a device behind a load balancer, which retries after 1 to 5 seconds."""
    await asyncio.sleep(random.uniform(0, 2))
    while True:
        with contextlib.suppress(OSError, EOFError):
            return await Client.connect(random.choice(nodes), name, "secret")
        await asyncio.sleep(random.uniform(1, 5))


async def measure(service, nodes, seconds):
    """Prints a row, and returns whether it meets the target."""
    devices = service.rate * seconds
    begin = time.monotonic()
    fleet = [asyncio.create_task(reconnect(f"device-{number}", nodes)) for number in range(devices)]
    back, missing = await asyncio.wait(fleet, timeout=3 * seconds)
    elapsed = time.monotonic() - begin
    share, calls = len(back) / elapsed / service.rate, service.calls / devices
    met = not missing and share >= SHARE_MIN and calls <= CALLS_PER_DEVICE_MAX
    print(f"| {service.rate} | {len(nodes)} | {len(back):,} of {devices:,} | {elapsed:.1f} | {share:.0%} | {calls:.2f}"
          f" | {'met' if met else 'missed'} |", flush=True)
    for task in missing:
        task.cancel()
    for task in back:
        task.result().writer.close()
    return met
