"""The command line."""

import argparse
import re
from dataclasses import dataclass
from pathlib import Path

from .shell import PROJECT


@dataclass(frozen=True)
class Options:
    steps: list[str]
    context: str
    image: str
    tag: str
    from_tag: str | None
    from_chart: Path | None
    client_image: str
    helm: str
    values: Path | None
    namespace: str
    sessions: int
    rate: int
    max_wait: float | None
    timeout: int
    resume: bool
    keep: bool
    work: Path


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


def existing(text: str) -> Path:
    if not Path(text).exists():
        raise argparse.ArgumentTypeError(f"{text} does not exist")
    return Path(text).resolve()


def parse(steps: str) -> Options:
    parser = argparse.ArgumentParser(
        description="Runs the commands of node/docs/kubernetes-operations.md on a Kubernetes cluster, under load.",
        epilog=f"steps:\n{steps}",
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("steps", nargs="*", metavar="STEP", help="a step, or a range FIRST..LAST with optional ends (default: all)")
    add("--context", required=True, help="the kubeconfig context of the cluster")
    add("--image", required=True, help="the broker's image repository")
    add("--tag", required=True, help="the image tag under test")
    add("--from-tag", help="the image tag of the previous release")
    add("--from-chart", type=existing, help="the chart of the previous release")
    add("--client-image", default="docker.io/library/python:3.13-slim", help="has Python 3.11 or newer (%(default)s)")
    add("--helm", default="helm", help="the Helm 3 or 4 executable (%(default)s)")
    add("--values", type=existing, help="additional chart values, such as a storage class")
    add("--namespace", default="carillon-e2e", help="created and deleted, with NAMESPACE-restored (%(default)s)")
    add("--sessions", type=positive, default=20_000, help="stored persistent sessions (%(default)s)")
    add("--rate", type=positive, default=80, help="messages per second, at most (%(default)s)")
    add("--max-wait", type=float, metavar="SECONDS", help="fail if a publisher waits longer in a planned operation")
    add("--timeout", type=positive, default=900, metavar="SECONDS", help="limit of each command (%(default)s)")
    add("--resume", action="store_true", help="run the steps on the release that an earlier run kept")
    add("--keep", action="store_true", help="keep the release after a success too")
    add("--work", type=Path, default=PROJECT / "helm/target/e2e", help="for logs and keys (helm/target/e2e)")
    options = Options(**vars(parser.parse_intermixed_args()))
    if bool(options.from_tag) != bool(options.from_chart):
        parser.error("--from-tag and --from-chart must be used together")
    if not re.fullmatch(r"[a-z]([a-z0-9-]{0,52}[a-z0-9])?", options.namespace):
        parser.error("--namespace must be a DNS label of at most 54 characters")
    if options.resume and not options.steps:
        parser.error("--resume needs the steps to run, such as rotate-ca..")
    return options
