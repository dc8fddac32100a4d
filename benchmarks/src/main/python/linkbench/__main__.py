"""Sends telemetry, commands and a backlog over three link profiles at once. Exits with 1 if Carillon
loses or reorders a message, repeats one at QoS 2, has a disconnect, or uses under 90 % of a steady link."""
import argparse
import contextlib
import itertools
import signal
import sys
import time
from pathlib import Path

from .brokers import BROKERS
from .proxy import PROFILES, background
from .site import KINDS, Site

LINK_USE_TARGET = 0.9
CONNECT_SECONDS = 60
LIVE_INTERVAL_SECONDS = 2
# Relative to the link. A single burst would starve the proxies, which share this process.
BACKLOG_SPEED = 3
LATE_DUPLICATE_SECONDS = 5


def parse_options():
    parser = argparse.ArgumentParser(prog="links", description=__doc__)
    parser.add_argument("--brokers", nargs="+", choices=BROKERS, default=list(BROKERS))
    parser.add_argument("--seconds", type=int, default=90, help="the backlog, in seconds of the link (90)")
    parser.add_argument("--chunk-bytes", type=int, default=4096, help="the size of its messages (4096)")
    parser.add_argument("--seed", type=int, default=1, help="for the times of the cuts (1)")
    parser.add_argument("--host", default="127.0.0.1", help="the loopback address to listen on")
    parser.add_argument("--carillon", type=Path, required=True, help="the distribution (this build's)")
    parser.add_argument("--work", type=Path, required=True, help="for data and logs (target/links)")
    return parser.parse_args()


def wait_until(condition, seconds):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(1)
    return True


def start_sites(broker, options, stack):
    central = stack.enter_context(BROKERS[broker](options, "central", {}))
    sites = [
        Site(broker, central, profile, kind, f"site{number}")
        for number, (profile, kind) in enumerate(itertools.product(PROFILES, KINDS))
    ]
    bridges = {site.prefix: site.proxy.address for site in sites if site.is_bridged}
    edge = stack.enter_context(BROKERS[broker](options, "edge", bridges))
    for site in sites:
        site.connect(edge, options.chunk_bytes)
        stack.callback(site.close)
    return sites


def send_traffic(sites, options):
    if not wait_until(lambda: all([site.probe() for site in sites]), CONNECT_SECONDS):
        raise TimeoutError(f"not all sites connected; see the logs in {options.work}")
    for site in sites:
        site.proxy.disconnects = 0
        if site.profile.cuts:
            background(site.proxy.cut_repeatedly, options.seed)
    start = time.monotonic()
    for elapsed in range(LIVE_INTERVAL_SECONDS, options.seconds + 1, LIVE_INTERVAL_SECONDS):
        for site in sites:
            site.extend_backlog(min(options.seconds, BACKLOG_SPEED * elapsed))
            site.send_live()
        time.sleep(max(0.0, start + elapsed - time.monotonic()))
    wait_until(lambda: all(site.is_complete() for site in sites), max(CONNECT_SECONDS, options.seconds))
    time.sleep(LATE_DUPLICATE_SECONDS)


def report(sites):
    print("| Link | Client | Broker | Link use | Repeats | Problems |\n|---|---|---|--:|--:|---|")
    for site in sorted(sites, key=lambda each: (PROFILES.index(each.profile), KINDS.index(each.kind))):
        problems = "; ".join(site.problems()) or "none"
        print(f"| {site.profile.name} | {site.kind} | {site.broker} | {site.link_use():.0%} | {site.repeats()} | {problems} |")
    print(f"\nLongest stall of a proxy: {max(site.proxy.stall_seconds for site in sites):.1f} s")


def passes(site):
    return not site.problems() and (site.profile.cuts or site.link_use() >= LINK_USE_TARGET)


def main():
    options = parse_options()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    try:
        options.work.mkdir(parents=True, exist_ok=True)
        with contextlib.ExitStack() as stack:
            sites = [site for broker in options.brokers for site in start_sites(broker, options, stack)]
            send_traffic(sites, options)
            report(sites)
            return 0 if all(passes(site) for site in sites if site.broker == "carillon") else 1
    except OSError as error:
        print(f"links: {error}", file=sys.stderr)
        return 2


sys.exit(main())
