"""Drains a sink's backlog into targets that are 50 ms away, with and without one device in 100 whose messages
the target rejects. Use disposable databases."""
import argparse
import asyncio
import contextlib
import http.client
import json
import signal
import statistics
import tempfile
import time
from pathlib import Path

from linkbench.brokers import free_address, running

from . import targets
from .client import NO_PROPERTIES, PUBLISH, Client, packet, text

DEVICES = 100
FAULTY_DEVICE = 7
WAIT_SECONDS = 300


def parse_options():
    parser = argparse.ArgumentParser(prog="rejections", description=__doc__)
    parser.add_argument("--postgres", help="postgresql://USER@HOST:PORT/DATABASE, without a password; needs psql")
    parser.add_argument("--influx", help="http://HOST:PORT/write?db=DATABASE")
    parser.add_argument("--rounds", type=int, default=3, help="after one to warm up (3)")
    parser.add_argument("--host", default="127.0.0.1", help="the loopback address to listen on")
    parser.add_argument("--carillon", type=Path, required=True, help="the distribution (this build's)")
    parser.add_argument("--work", type=Path, required=True, help="for data and logs (target/rejections)")
    return parser.parse_args()


class Api:
    def __init__(self, address, data):
        self.address = address
        self.headers = {"Authorization": "Bearer " + Path(data, "admin.token").read_text().strip()}

    def _request(self, method, route, body):
        with contextlib.closing(http.client.HTTPConnection(*self.address)) as connection:
            connection.request(method, "/api/v1/" + route, body and json.dumps(body), self.headers)
            response = connection.getresponse()
            if response.status >= 300:
                raise RuntimeError(f"{method} {route}: {response.read().decode()}")
            return json.load(response)

    async def call(self, method, route, body=None):
        return await asyncio.to_thread(self._request, method, route, body)

    async def await_backlog(self, messages):
        """Returns the number of dead letters."""
        deadline = time.monotonic() + WAIT_SECONDS
        while True:
            sink = (await self.call("GET", "sinks"))["sinks"][0]
            if int(sink.get("waitingMessages", 0)) == messages:
                return int(sink.get("deadLetters", 0))
            if time.monotonic() > deadline:
                raise TimeoutError(f"expected a backlog of {messages}: {sink}")
            await asyncio.sleep(0.03)


async def drain(api, client, repeats, faulty):
    """Returns messages per second."""
    await api.call("POST", "sinks/bench/pause")
    readings = b"".join(packet(PUBLISH, text(f"dev/{device}") + NO_PROPERTIES
                               + (b"true" if faulty and device == FAULTY_DEVICE else b"21.5"))
                        for device in range(DEVICES))
    client.writer.write(readings * repeats)
    before = await api.await_backlog(DEVICES * repeats)
    begin = time.monotonic()
    await api.call("POST", "sinks/bench/resume")
    rejected = await api.await_backlog(0) - before
    if rejected != (repeats if faulty else 0):
        raise RuntimeError(f"{rejected} of {DEVICES * repeats} messages were rejected")
    return DEVICES * repeats / (time.monotonic() - begin)


async def measure(options, api, client):
    runs = [("HTTP", await targets.web(options.host, False), 1), ("HTTP, arrays", await targets.web(options.host, True), 50)]
    if options.postgres:
        runs.append(("PostgreSQL", await targets.postgres(options.postgres, options.host), 500))
    if options.influx:
        runs.append(("InfluxDB", await targets.influx(options.influx, options.host), 500))
    print("| Target | All valid (messages/s) | 1 % rejected (messages/s) | Median ratio |\n|---|--:|--:|--:|")
    for name, settings, repeats in runs:
        await api.call("PUT", "sinks/bench?wait=true", {"topics": "dev/#", **settings})
        rounds = []
        for _ in range(1 + options.rounds):
            valid, mixed = await drain(api, client, repeats, False), await drain(api, client, repeats, True)
            rounds.append((valid, mixed, mixed / valid))
        valid, mixed, ratio = map(statistics.median, zip(*rounds[1:]))
        print(f"| {name} | {valid:,.0f} | {mixed:,.0f} | {ratio:.2f} |", flush=True)
        await api.call("DELETE", "sinks/bench?force=true")


async def main(options):
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    options.work.mkdir(parents=True, exist_ok=True)
    mqtt, admin = free_address(options.host), free_address(options.host)
    with tempfile.TemporaryDirectory(dir=options.work) as data:
        command = [options.carillon / "bin/carillon", "--set", f"node.dataDir={data}"]
        for key, port in {"listeners.tcp": mqtt[1], "admin.http": admin[1], "admin": 0, "http": 0}.items():
            command += ["--set", f"{key}.bind={options.host}:{port}"]
        with running(command, options.work / "carillon.log", "carillon ready"):
            api = Api(admin, data)
            await api.call("PATCH", "access", {"allowByDefault": True})
            user = {"generateSecret": True, "rules": [{"allow": "all", "topics": ["dev/#"]}]}
            secret = (await api.call("PUT", "users/fleet", user))["secret"]
            await measure(options, api, await Client.connect(mqtt, "fleet", secret))


if __name__ == "__main__":
    asyncio.run(main(parse_options()))
