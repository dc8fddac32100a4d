"""Runs one command per input line, and prints one line of JSON for each. Exits at the first violation."""

import asyncio
import json
import random
import sys

from . import fleet
from .mqtt import Violation
from .traffic import Traffic


async def main() -> None:
    while line := await asyncio.to_thread(sys.stdin.readline):
        result: dict[str, float] = {}
        match line.split():
            case ["enroll", host, count]:
                await fleet.enroll(host, int(count))
            case ["audit", host, count, sample]:
                await fleet.audit(host, random.sample(range(int(count)), int(sample)))
            case ["start", host, rate]:
                traffic = Traffic(host, int(rate))
                await traffic.start()
            case ["checkpoint"]:
                traffic.checkpoint()
            case ["verify-checkpoint", host]:
                await traffic.verify_checkpoint(host)
            case ["finish"]:
                result = {"acknowledged": await traffic.finish(), "longestWait": traffic.longest_wait}
            case _:
                sys.exit(f"unknown command: {line}")
        print(json.dumps(result), flush=True)


try:
    asyncio.run(main())
except Violation as violation:
    print(json.dumps({"violation": str(violation)}))
    sys.exit(1)
