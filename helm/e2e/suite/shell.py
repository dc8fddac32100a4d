"""Runs and logs commands, with kubectl and helm pinned to one context."""

import os
import shlex
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

PROJECT = Path(__file__).resolve().parents[3]


class Failure(Exception):
    """An expectation of the suite was not met."""


class CommandFailure(Failure):
    def __init__(self, command: str, output: str) -> None:
        super().__init__(f"this command failed:\n{command}\n{output[-3000:]}")
        self.output = output


def require(condition: object, otherwise: str) -> None:
    if not condition:
        raise Failure(otherwise)


class Shell:
    def __init__(self, work: Path, context: str, helm: str, timeout: int) -> None:
        self.work = work
        self.timeout = timeout
        for directory in "bin", "logs", "helm":
            (work / directory).mkdir(parents=True, exist_ok=True)
        # The manual's commands name no context, and must never reach the user's current one.
        self.wrap("kubectl", "kubectl", f"--context={context}")
        self.wrap("helm", helm, f"--kube-context={context}")
        chart = work / "helm/carillon"
        shutil.rmtree(chart, ignore_errors=True)
        shutil.copytree(PROJECT / "helm/carillon", chart)
        self.environment = {**os.environ, "PATH": f"{work / 'bin'}{os.pathsep}{os.environ['PATH']}"}
        self.log = (work / "logs/commands.log").open("a", buffering=1)

    def wrap(self, name: str, program: str, option: str) -> None:
        found = shutil.which(program)
        if not found:
            raise Failure(f"{program} was not found; install it or add it to PATH")
        wrapper = self.work / "bin" / name
        wrapper.write_text(f'#!/bin/sh\nexec {shlex.join([os.path.abspath(found), option])} "$@"\n')
        wrapper.chmod(0o755)

    def note(self, text: str) -> None:
        print(time.strftime("%T", time.gmtime()), text, file=self.log)

    def start(self, script: str, stderr: int) -> subprocess.Popen[str]:
        return subprocess.Popen(
            ["bash", "-euo", "pipefail", "-c", script],
            cwd=self.work,
            env=self.environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=stderr,
            text=True,
            start_new_session=True,
        )

    def run(self, script: str, stdin: str = "", quiet: bool = False) -> str:
        """Returns the standard output, or raises CommandFailure."""
        if not quiet:
            self.note(f"$ {script}")
        process = self.start(script, subprocess.PIPE)
        try:
            output, errors = process.communicate(stdin, self.timeout)
        except subprocess.TimeoutExpired as timeout:
            self.note(((timeout.stdout or b"") + (timeout.stderr or b"")).decode(errors="replace"))
            raise Failure(f"this command took more than {self.timeout} s:\n{script}") from None
        finally:
            stop(process)
        if not quiet:
            self.note(f"exit {process.returncode}\n{output}{errors}")
        if process.returncode:
            raise CommandFailure(script, output + errors)
        return output

    def rejects(self, script: str, *reasons: str) -> None:
        """The script must fail, and print all the reasons."""
        try:
            self.run(script)
        except CommandFailure as failure:
            for reason in reasons:
                require(reason in failure.output, f"expected '{reason}' when {failure}")
        else:
            raise Failure(f"this command should have failed:\n{script}")

    def until(self, what: str, condition: Callable[[], object]) -> None:
        """Polls the condition. A failing command counts as false, because pods come and go."""
        self.note(f"waiting until {what}")
        deadline = time.monotonic() + self.timeout
        while time.monotonic() < deadline:
            try:
                if condition():
                    return
            except CommandFailure as failure:
                self.note(failure.output.strip())
            time.sleep(2)
        raise Failure(f"timed out after {self.timeout} s waiting until {what}")


def stop(process: subprocess.Popen[str]) -> None:
    """Kills a process of Shell.start and its children."""
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
