"""Deploys the package `clients` in a pod, and sends it commands."""

import json
import shlex

from .release import Release
from .shell import PROJECT, require, stop


def deploy(release: Release, image: str) -> None:
    container = {
        "name": "clients",
        "image": image,
        "imagePullPolicy": "IfNotPresent",
        "command": ["sleep", "infinity"],
        "workingDir": "/e2e",
        "volumeMounts": [{"name": "clients", "mountPath": "/e2e/clients"}],
        "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
    }
    spec = {
        "containers": [container],
        "volumes": [{"name": "clients", "configMap": {"name": "clients"}}],
        "automountServiceAccountToken": False,
        "terminationGracePeriodSeconds": 1,
        "securityContext": {"runAsNonRoot": True, "runAsUser": 10001, "seccompProfile": {"type": "RuntimeDefault"}},
    }
    release.kubectl("delete pod/clients configmap/clients --ignore-not-found")
    release.kubectl(f"create configmap clients --from-file {shlex.quote(str(PROJECT / 'helm/e2e/clients'))}")
    release.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "clients"}, "spec": spec})
    release.kubectl("wait pod/clients --for condition=Ready --timeout 5m")


class Load:
    def __init__(self, release: Release) -> None:
        self.shell = release.shell
        command = f"kubectl -n {release.namespace} exec -i clients -- python3 -m clients"
        self.process = self.shell.start(command, self.shell.log.fileno())

    def call(self, command: str) -> dict[str, float]:
        assert self.process.stdin and self.process.stdout
        self.shell.note(f"clients: {command}")
        exited = f"the clients exited; see {self.shell.log.name}"
        require(self.process.poll() is None, exited)
        print(command, file=self.process.stdin, flush=True)
        line = self.process.stdout.readline()
        require(line, exited)
        result: dict[str, float] = json.loads(line)
        require("violation" not in result, str(result.get("violation")))
        return result

    def close(self) -> None:
        stop(self.process)
