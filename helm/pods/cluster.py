"""A Kubernetes cluster without an API server: what is applied to it becomes pods in containers."""

import base64
import hashlib
import json
import shutil
import threading
import time

import yaml
from containers import run
from network import PODS, SERVICES, Network
from pod import Pod

KINDS = {"configMap": "ConfigMap", "secret": "Secret"}


def revision(stateful):
    """Tells one template of pods from another."""
    text = json.dumps(stateful["spec"]["template"], sort_keys=True)
    return hashlib.sha1(text.encode()).hexdigest()[:8]


def partition(stateful):
    """The number of the first pod that an update is for."""
    strategy = stateful["spec"].get("updateStrategy", {})
    if strategy.get("type") == "OnDelete":
        return stateful["spec"]["replicas"]
    return strategy.get("rollingUpdate", {}).get("partition", 0)


def number(pod):
    return int(pod.name.rsplit("-", 1)[1])


class Cluster:
    """Does for one StatefulSet what its controller does, with as many pods as it asks for."""

    def __init__(self, work, podman, namespace):
        self.work, self.podman, self.namespace = work, podman, namespace
        self.objects, self.pods, self.faults = {}, {}, []
        self.lock, self.addresses = threading.RLock(), 1
        self.began = time.time()
        self.project_user = None  # the one user id that pods may have, as in a project of OpenShift
        self.log = open(f"{work}/events.log", "a", buffering=1)
        Network(self, podman)
        threading.Thread(target=self.control, daemon=True).start()

    def event(self, who, what):
        line = f"{time.time() - self.began:7.1f} {who} {what}"
        self.log.write(line + "\n")
        print(line, flush=True)

    def next_address(self):
        """A pod never gets the address of one before it."""
        self.addresses += 1
        return f"{PODS}.{self.addresses}"

    def admit(self, name, security):
        """A pod's security context, with what OpenShift would fill in."""
        if self.project_user is None:
            return security
        given = {"runAsUser": self.project_user, "fsGroup": self.project_user}
        for key, allowed in given.items():
            if security.get(key, allowed) != allowed:
                self.faults.append(f"{name}: {key} {security[key]} is not the project's")
        return security | given

    def all(self, kind):
        return [each for (of, _), each in self.objects.items() if of == kind]

    def data(self, kind, name):
        """The files of a config map or secret."""
        found = self.objects[KINDS[kind], name]
        data = {key: text.encode() for key, text in (found.get("stringData") or {}).items()}
        for key, text in (found.get("data") or {}).items():
            data[key] = base64.b64decode(text) if kind == "secret" else text.encode()
        return data

    def apply(self, rendered):
        """Takes what Helm has made; again for an upgrade."""
        with self.lock:
            for each in yaml.safe_load_all(rendered):
                if not each or "helm.sh/hook" in (each["metadata"].get("annotations") or {}):
                    continue
                name = each["kind"], each["metadata"]["name"]
                if name[0] == "Service" and each["spec"].get("clusterIP") != "None":
                    self.give_address(each, self.objects.get(name))
                self.objects[name] = each
        for pod in list(self.pods.values()):
            pod.files.project()

    def give_address(self, service, earlier):
        number = len(self.all("Service")) + 1
        service["address"] = earlier["address"] if earlier else f"{SERVICES}.{number}"
        if not earlier:
            run("ip", "address", "replace", service["address"] + "/32", "dev", "lo")

    def control(self):
        while True:
            time.sleep(0.25)
            with self.lock:
                for each in self.all("StatefulSet"):
                    self.reconcile(each)

    def reconcile(self, stateful):
        """Parallel, as the chart has it: all pods at once, and updates from the last to the first."""
        name, spec = stateful["metadata"]["name"], stateful["spec"]
        latest = revision(stateful)
        for gone in [pod for pod in self.pods.values() if pod.gone]:
            del self.pods[gone.name]
        wanted = [f"{name}-{i}" for i in range(spec["replicas"])]
        claims = [each["metadata"]["name"] for each in spec.get("volumeClaimTemplates", [])]
        for each in wanted:
            if each not in self.pods:
                pod = Pod(self, each, spec["template"], spec["serviceName"], claims, latest)
                self.pods[each] = pod
                pod.start()
        for each in self.pods.values():
            if each.name not in wanted:
                each.delete()
        for each in reversed(wanted[partition(stateful) :]):
            pod = self.pods[each]
            if pod.revision != latest:
                pod.delete()
            if pod.revision != latest or not pod.available(spec.get("minReadySeconds", 0)):
                return

    def ready(self):
        """True if there are as many pods as there should be, updated as far as asked, and all are ready."""
        with self.lock:
            (stateful,) = self.all("StatefulSet")
            latest = revision(stateful)
            return len(self.pods) == stateful["spec"]["replicas"] and all(
                pod.available(0) and (pod.revision == latest or number(pod) < partition(stateful))
                for pod in self.pods.values()
            )

    def run_hook(self, rendered):
        """Runs the pod of `helm test` to its end, and returns its output; fails if that does."""
        hook = next(
            each for each in yaml.safe_load_all(rendered) if each and each["kind"] == "Pod"
        )
        pod = Pod(self, hook["metadata"]["name"], hook)
        container = pod.launch()
        code, log = self.podman("wait", container), self.podman("logs", container)
        self.podman("rm", container)
        pod.files.remove()
        if code != "0":
            raise RuntimeError(f"helm test ended with {code}: {log}")
        return log

    def close(self, volumes=False):
        """Ends all pods at once, and takes back what was applied."""
        with self.lock:
            self.objects.clear()
            pods = list(self.pods.values())
            self.pods.clear()
        for pod in pods:
            pod.lose()
        for pod in pods:
            pod.join(60)
        if volumes:
            shutil.rmtree(f"{self.work}/volumes", ignore_errors=True)
