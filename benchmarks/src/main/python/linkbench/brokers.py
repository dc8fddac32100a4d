"""Starts the brokers. `bridges` maps a topic prefix to the address that it is bridged to."""
import contextlib
import shutil
import socket
import subprocess
import tempfile
import time

START_SECONDS = 180


def free_address(host):
    with socket.socket() as probe:
        probe.bind((host, 0))
        return probe.getsockname()


@contextlib.contextmanager
def running(command, log, ready_text):
    with log.open("wb") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            deadline = time.monotonic() + START_SECONDS
            while ready_text not in log.read_text():
                if process.poll() is not None or time.monotonic() > deadline:
                    raise ChildProcessError(f"{command[0]} did not start; see {log}")
                time.sleep(0.2)
            yield process
        finally:
            process.terminate()


@contextlib.contextmanager
def carillon(options, role, bridges):
    """With its defaults."""
    host, port = free_address(options.host)
    with tempfile.TemporaryDirectory(dir=options.work) as data:
        settings = [
            f"node.name={role}",
            f"node.dataDir={data}",
            f"listeners.tcp.bind={host}:{port}",
            f"admin.bind={host}:0",
            f"http.bind={host}:0",
        ]
        for prefix, remote in bridges.items():
            settings += [
                f"bridges.{prefix}.remotes={remote[0]}:{remote[1]}",
                f"bridges.{prefix}.topics={prefix}/up/# out 2,{prefix}/down/# in 2",
            ]
        command = [options.carillon / "bin/carillon", *(word for each in settings for word in ("--set", each))]
        with running(command, options.work / f"carillon-{role}.log", "carillon ready"):
            yield host, port


@contextlib.contextmanager
def mosquitto(options, role, bridges):
    """With queues that hold the backlog, and bridges that reconnect after a second."""
    host, port = free_address(options.host)
    lines = [f"listener {port} {host}", "allow_anonymous true", "max_queued_messages 1000000", "set_tcp_nodelay true"]
    for prefix, remote in bridges.items():
        lines += [
            f"connection {prefix}",
            f"address {remote[0]}:{remote[1]}",
            "restart_timeout 1",
            "notifications false",
            f"topic {prefix}/up/# out 2",
            f"topic {prefix}/down/# in 2",
        ]
    configuration = options.work / f"mosquitto-{role}.conf"
    configuration.write_text("\n".join(lines) + "\n")
    command = [shutil.which("mosquitto") or "/usr/sbin/mosquitto", "-c", configuration]
    with running(command, options.work / f"mosquitto-{role}.log", "running"):
        yield host, port


BROKERS = {"carillon": carillon, "mosquitto": mosquitto}
