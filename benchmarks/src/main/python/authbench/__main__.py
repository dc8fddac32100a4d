"""Logs devices in at a service that takes 20 ms, and compares the CPU time of a PUBLISH under a
cached decision and under a stored rule. Then a fleet reconnects through services of limited capacity."""
import argparse
import asyncio
import contextlib
import http.client
import json
import resource
import signal
import statistics
import sys
import tempfile
import time
from pathlib import Path

from linkbench.brokers import free_address, running

from . import storm
from .peers import Client, Service, message

WARMUP_ROUNDS = 5
ROUNDS = 21
# A connection remembers up to 32 topics; beyond that, it consults the node's cache or the rules.
TOPIC_COUNTS = (4, 200)


def parse_options():
    parser = argparse.ArgumentParser(prog="auth", description=__doc__)
    parser.add_argument("--devices", type=int, default=10_000, help="clients that log in (10000)")
    parser.add_argument("--concurrency", type=int, default=2_000, help="pending logins (2000)")
    parser.add_argument("--messages", type=int, default=400_000, help="per client and round (400000)")
    parser.add_argument("--only", choices=("cost", "storm"), help="run only this part")
    parser.add_argument("--rates", type=int, nargs="+", default=[5, 50, 500], help="logins/s of the services (5 50 500)")
    parser.add_argument("--nodes", type=int, nargs="+", default=[1, 3], help="nodes that share a service (1 3)")
    parser.add_argument("--seconds", type=int, default=30, help="the service's work for one fleet (30)")
    parser.add_argument("--host", default="127.0.0.1", help="the loopback address to listen on")
    parser.add_argument("--carillon", type=Path, required=True, help="the distribution (this build's)")
    parser.add_argument("--work", type=Path, required=True, help="for data and logs (target/auth)")
    options = parser.parse_args()
    if min(options.devices, options.concurrency) < 1 or options.messages < max(TOPIC_COUNTS):
        parser.error(f"--devices and --concurrency must be positive, and --messages at least {max(TOPIC_COUNTS)}")
    if min(options.seconds, *options.rates, *options.nodes) < 1:
        parser.error("--seconds, --rates and --nodes must be positive")
    return options


def node_command(options, data, mqtt, api, service):
    url = f"http://{options.host}:{service[1]}"
    settings = [
        f"node.dataDir={data}",
        f"listeners.tcp.bind={options.host}:{mqtt[1]}",
        f"admin.bind={options.host}:0",
        f"admin.http.bind={options.host}:{api[1]}",
        f"http.bind={options.host}:0",
        "authSources.web.grantTopics=true",
        "authSources.web.ownClientsOnly=true",
        "authSources.web.aclCache=1h",
        "authSources.web.http.allowPlaintext=true",
        "authSources.web.http.login.method=get",
        "authSources.web.http.login.url=" + url + "/login?u=${username}&p=${password}",
        "authSources.web.http.acl.method=get",
        "authSources.web.http.acl.url=" + url + "/acl?u=${username}&a=${action}&t=${topic}",
    ]
    return [options.carillon / "bin/carillon", *(word for each in settings for word in ("--set", each))]


def add_stored_user(api, data):
    """Returns its secret."""
    user = {"generateSecret": True, "rules": [{"allow": "all", "topics": ["plant/#"]}]}
    headers = {"Authorization": "Bearer " + Path(data, "admin.token").read_text().strip()}
    with contextlib.closing(http.client.HTTPConnection(*api)) as connection:
        connection.request("PUT", "/api/v1/users/stored", json.dumps(user), headers)
        return json.load(connection.getresponse())["secret"]


def event_loop_nanos(pid):
    total = 0
    for thread in Path(f"/proc/{pid}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the thread has exited
            if (thread / "comm").read_text().startswith("io-"):
                total += int((thread / "schedstat").read_text().split()[0])
    return total


async def measure_logins(options, mqtt, service):
    pending = asyncio.Semaphore(options.concurrency)

    async def log_in(number):
        async with pending:
            return await Client.connect(mqtt, f"device-{number}", "secret")

    begin = time.monotonic()
    results = await asyncio.gather(*map(log_in, range(options.devices)), return_exceptions=True)
    clients = [each for each in results if isinstance(each, Client)]
    print(f"{len(clients):,} of {options.devices:,} devices logged in within {time.monotonic() - begin:.1f} s,"
          f" with at most {service.peak} concurrent requests.", flush=True)
    if len(clients) < len(results):
        print("First failure:", next(each for each in results if not isinstance(each, Client)))
    for client in clients:
        client.writer.close()


async def measure_decisions(options, pid, stored, cached):
    async def nanos_per_message(client, topics):
        repeats = options.messages // topics
        before = event_loop_nanos(pid)
        client.writer.write(b"".join(message(f"plant/{number}") for number in range(topics)) * repeats)
        await client.confirm("plant/0")
        return (event_loop_nanos(pid) - before) / (repeats * topics)

    print("\n| Topics | Stored rule (ns) | Cached decision (ns) | Median ratio |\n|--:|--:|--:|--:|")
    for topics in TOPIC_COUNTS:
        # Interleaved, so that a drift of the machine affects both alike.
        rounds = []
        for _ in range(WARMUP_ROUNDS + ROUNDS):
            by_rule, by_cache = await nanos_per_message(stored, topics), await nanos_per_message(cached, topics)
            rounds.append((by_rule, by_cache, by_cache / by_rule))
        by_rule, by_cache, ratio = map(statistics.median, zip(*rounds[WARMUP_ROUNDS:]))
        print(f"| {topics} | {by_rule:.0f} | {by_cache:.0f} | {ratio:.2f} |", flush=True)


async def measure_cost(options):
    service = Service()
    server = await asyncio.start_server(service.serve, options.host, 0)
    mqtt, api = free_address(options.host), free_address(options.host)
    with tempfile.TemporaryDirectory(dir=options.work) as data:
        command = node_command(options, data, mqtt, api, server.sockets[0].getsockname())
        with running(command, options.work / "carillon.log", "carillon ready") as node:
            await measure_logins(options, mqtt, service)
            stored = await Client.connect(mqtt, "stored", add_stored_user(api, data))
            await measure_decisions(options, node.pid, stored, await Client.connect(mqtt, "cached", "secret"))


async def measure_storm(options, rate, count):
    """The nodes are standalone, because those of a cluster don't coordinate their logins either."""
    service = storm.LimitedService(rate)
    server = await asyncio.start_server(service.serve, options.host, 0, backlog=1024)
    with contextlib.closing(server), contextlib.ExitStack() as stack:
        nodes = []
        for number in range(count):
            nodes.append(free_address(options.host))
            data = stack.enter_context(tempfile.TemporaryDirectory(dir=options.work))
            command = node_command(options, data, nodes[-1], (options.host, 0), server.sockets[0].getsockname())
            stack.enter_context(running(command, options.work / f"storm-{number}.log", "carillon ready"))
        return await storm.measure(service, nodes, options.seconds)


async def main(options):
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    _, files_max = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    options.work.mkdir(parents=True, exist_ok=True)
    if options.only != "storm":
        await measure_cost(options)
    if options.only == "cost":
        return True
    print(storm.HEADER)
    return all([await measure_storm(options, rate, count) for rate in options.rates for count in options.nodes])


if __name__ == "__main__":
    sys.exit(0 if asyncio.run(main(parse_options())) else 1)
