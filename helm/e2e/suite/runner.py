"""Runs the selected steps, and prints a table row for each."""

import shutil
import signal
import sys
import time
from contextlib import ExitStack, closing

from . import steps
from .fixture import Fixture
from .load import Load, deploy
from .options import Options, parse
from .release import Release
from .shell import Failure, Shell, require
from .watcher import PodWatcher

SESSIONS_SAMPLED = 200


def run_step(f: Fixture, step: steps.Step) -> float:
    """Returns the longest wait of a publisher, in seconds."""
    if step.under_load:
        f.enroll()
        f.load.call(f"start {f.release.host} {f.options.rate}")
    began = time.monotonic()
    step.action(f)
    if not step.under_load:
        print(f"| {step.name} | {time.monotonic() - began:.0f} s | | |", flush=True)
        return 0
    f.release.await_healthy(3)
    seconds = time.monotonic() - began
    result = f.load.call("finish")
    f.audit(f.release, SESSIONS_SAMPLED)
    print(f"| {step.name} | {seconds:.0f} s | {result['acknowledged']:,} | {result['longestWait']:.1f} s |", flush=True)
    return result["longestWait"]


def run_steps(f: Fixture, selected: list[steps.Step], watchers: list[PodWatcher]) -> None:
    print("| Step | Duration | Acknowledged and delivered | Longest publisher wait |\n|---|--:|--:|--:|", flush=True)
    slow = []
    for step in selected:
        f.shell.note(f"== {step.name}")
        try:
            wait = run_step(f, step)
            for watcher in watchers:
                require(not watcher.crashed, f"these nodes crashed: {', '.join(watcher.crashed)}")
        except Failure as failure:
            for release in f.release, f.restored:
                release.kubectl("get pods,jobs,pvc,events || true")
            raise Failure(
                f"{step.name} failed: {failure}\nLogs are in {f.shell.work / 'logs'}. The namespace"
                f" {f.release.namespace} is kept: delete it, or repair it and continue with --resume {step.name}.."
            ) from None
        if step.planned and f.options.max_wait is not None and wait > f.options.max_wait:
            slow.append(step.name)
    require(not slow, f"a publisher waited more than {f.options.max_wait} s in: {', '.join(slow)}")


def run(options: Options) -> None:
    selected = steps.select(options)
    require(shutil.which("openssl"), "openssl was not found; the manual creates certificates with it")
    shell = Shell(options.work.resolve() / options.namespace, options.context, options.helm, options.timeout)
    release, restored = Release(shell, options.namespace), Release(shell, f"{options.namespace}-restored")
    exists = release.namespace_exists()
    if options.resume:
        require(exists, f"the namespace {release.namespace} does not exist; run without --resume")
    else:
        require(not exists, f"the namespace {release.namespace} exists; delete it, or use --resume")
        restored.delete_namespace()
        release.create_namespace()
    print(f"Helm {shell.run('helm version --short').strip()}; commands are logged in {shell.log.name}\n")
    deploy(release, options.client_image)
    with ExitStack() as stack:
        watchers = [stack.enter_context(closing(PodWatcher(each))) for each in (release, restored)]
        load = stack.enter_context(closing(Load(release)))
        run_steps(Fixture(options, release, restored, load), selected, watchers)
    if not options.keep:
        restored.delete_namespace()
        release.delete_namespace()
    print(f"\nAll {len(selected)} steps passed.")


def main() -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    options = parse(steps.describe())
    try:
        run(options)
    except Failure as failure:
        sys.exit(f"e2e: {failure}")
    except KeyboardInterrupt:
        sys.exit(f"e2e: interrupted; the namespace {options.namespace} is kept")
