"""A pod, from its first start until it is gone, as a kubelet would run it in a container."""

import json
import re
import threading
import time

from files import Files
from helpers import Helpers
from network import DOMAIN, NETWORK, PODS
from probes import Probes

UNITS = {"": 1, "m": 1e-3, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12}
UNITS |= {"Ki": 2**10, "Mi": 2**20, "Gi": 2**30, "Ti": 2**40}
BACK_OFF_SECONDS, BACK_OFF_SECONDS_MAX = 10, 300


def quantity(text):
    """Kubernetes' numbers, such as 500m and 2Gi."""
    number, unit = re.fullmatch(r"([\d.]+)(\D*)", str(text)).groups()
    return float(number) * UNITS[unit]


class Pod(threading.Thread):
    def __init__(self, cluster, name, template, service="", claims=(), revision=""):
        super().__init__(daemon=True)
        self.cluster, self.name, self.service, self.revision = cluster, name, service, revision
        self.spec, self.box = template["spec"], template["spec"]["containers"][0]
        self.labels = dict(template["metadata"].get("labels", {}))
        self.labels["statefulset.kubernetes.io/pod-name"] = name
        self.address = cluster.next_address()
        self.security = cluster.admit(name, self.spec.get("securityContext", {}))
        group = self.security.get("fsGroup", 0)
        self.files = Files(cluster, name, group, self.spec.get("volumes", []), claims)
        self.where, self.helpers = {}, Helpers(self)
        self.running = self.ready = self.deleting = self.gone = False
        self.container, self.restarts, self.since, self.peak = None, 0, 0, 0
        self.ended, self.loses_volumes = threading.Event(), False

    def event(self, what):
        self.cluster.event(self.name, what)

    def fault(self, what):
        """Something that must not happen to a pod that nobody disturbs so."""
        self.event(what)
        self.cluster.faults.append(f"{self.name}: {what}")

    def port(self, port):
        """The number of a port that may be a name."""
        if isinstance(port, int):
            return port
        return next(each["containerPort"] for each in self.box["ports"] if each["name"] == port)

    def available(self, seconds):
        return self.ready and not self.deleting and time.time() - self.since >= seconds

    def set_ready(self, ready, why=""):
        if ready != self.ready:
            self.ready, self.since = ready, time.time()
            self.event("ready" if ready else f"not ready {why}"[:300])

    def environment(self, box):
        fields = {
            "metadata.name": self.name,
            "metadata.namespace": self.cluster.namespace,
            "status.podIP": self.address,
        }
        fields |= {f"metadata.labels['{name}']": value for name, value in self.labels.items()}
        variables = {}
        for each in box.get("envFrom", []):
            kind = "secret" if "secretRef" in each else "configMap"
            for name, value in self.cluster.data(kind, each[kind + "Ref"]["name"]).items():
                variables[each.get("prefix", "") + name] = value.decode()
        for each in box.get("env", []):
            value, source = each.get("value", ""), each.get("valueFrom", {})
            if "fieldRef" in source:
                value = fields[source["fieldRef"]["fieldPath"]]
            for kind in "configMap", "secret":
                key = source.get(kind + "KeyRef")
                if key:
                    value = self.cluster.data(kind, key["name"])[key["key"]].decode()
            variables[each["name"]] = re.sub(
                r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), value
            )
        return variables

    def launch(self):
        """Starts the first container with all that the pod asks for, and the others around it."""
        self.where = self.files.prepare()
        self.helpers.before()
        container = self.create(self.box, self.name)
        self.helpers.beside()
        return container

    def network(self):
        """The options of a container that has the pod's address, or shares it with the others."""
        if self.helpers.sandbox:
            return ["--network", f"container:{self.helpers.sandbox}"]
        namespace = self.cluster.namespace
        words = ["--network", NETWORK, "--ip", self.address]
        words += ["--dns", f"{PODS}.1", "--dns-option", "ndots:5"]
        for domain in f"{namespace}.svc.{DOMAIN}", f"svc.{DOMAIN}", DOMAIN:
            words += ["--dns-search", domain]
        for each in self.security.get("sysctls", []):
            words += ["--sysctl", f"{each['name']}={each['value']}"]
        return words

    def create(self, box, log):
        """Starts one container, whose output goes to the log of that name."""
        hosts = f"{self.files.folder}/hosts"
        with open(hosts, "w") as file:
            full = f"{self.name}.{self.service}.{self.cluster.namespace}.svc.{DOMAIN} " if self.service else ""
            file.write(f"127.0.0.1 localhost\n::1 localhost\n{self.address} {full}{self.name}\n")
        words = ["run", "--detach", "--hostname", self.name, "--pull", "never"]
        words += ["--no-hosts", "-v", f"{hosts}:/etc/hosts", "--pids-limit", "4096"]
        words += ["--log-driver", "k8s-file", "--log-opt", f"path={self.cluster.work}/{log}.log"]
        words += self.network() + self.rights(box) + self.limits(box)
        for name, value in self.environment(box).items():
            words += ["--env", f"{name}={value}"]
        for mount in box.get("volumeMounts", []):
            options = ":ro" if mount.get("readOnly") else ""
            words += ["-v", f"{self.where[mount['name']]}:{mount['mountPath']}{options}"]
        if "command" in box:
            words += ["--entrypoint", json.dumps(box["command"])]
        return self.cluster.podman(*words, box["image"], *box.get("args", []))

    def rights(self, box):
        own, words = box.get("securityContext", {}), []
        if "runAsUser" in self.security:
            user = f"{self.security['runAsUser']}:{self.security.get('runAsGroup', 0)}"
            words += ["--user", user]
        if "fsGroup" in self.security:
            words += ["--group-add", str(self.security["fsGroup"])]
        for group in self.security.get("supplementalGroups", []):
            words += ["--group-add", str(group)]
        if own.get("readOnlyRootFilesystem"):
            words += ["--read-only", "--read-only-tmpfs=false"]
        if own.get("allowPrivilegeEscalation") is False:
            words += ["--security-opt", "no-new-privileges"]
        for capability in own.get("capabilities", {}).get("drop", []):
            words += ["--cap-drop", capability]
        return words

    def limits(self, box):
        resources, words = box.get("resources", {}), []
        limits, requests = resources.get("limits") or {}, resources.get("requests") or {}
        if "memory" in limits:
            memory = str(int(quantity(limits["memory"])))
            words += ["--memory", memory, "--memory-swap", memory]
        if "cpu" in limits:
            words += ["--cpus", str(quantity(limits["cpu"]))]
        if "cpu" in requests:
            words += ["--cpu-shares", str(max(2, int(1024 * quantity(requests["cpu"]))))]
        return words

    def run(self):
        wait = 0
        while not self.deleting:
            self.ended.clear()
            began = time.time()
            try:
                self.container = self.launch()
            except (KeyError, OSError, RuntimeError) as e:
                self.fault(f"can't start: {e}")
                time.sleep(BACK_OFF_SECONDS)
                continue
            self.running = True
            self.event(f"started at {self.address}")
            Probes(self, self.container)
            threading.Thread(target=self.measure, args=(self.container,), daemon=True).start()
            code = self.cluster.podman("wait", self.container, check=False)
            killed = self.cluster.podman.state(self.container).get("OOMKilled")
            self.ended.set()
            self.set_ready(False)
            if killed:
                self.fault("out of memory")
            elif not self.deleting:
                self.fault(f"ended by itself with {code}")
            elif code != "0" and self.deleting != "lost":
                self.fault(f"ended with {code} when it was stopped")
            self.cluster.podman("rm", "--force", self.container, check=False)
            if self.deleting:
                break
            self.restarts += 1
            time.sleep(wait)
            wait = min(BACK_OFF_SECONDS_MAX, max(BACK_OFF_SECONDS, 2 * wait))
        self.running = False
        self.helpers.remove()
        self.files.remove(self.loses_volumes)
        self.gone = True
        self.event("gone")

    def measure(self, container):
        """The most memory that could not have been taken back, which is what a kubelet shows."""
        pid = self.cluster.podman.state(container).get("Pid")
        try:
            with open(f"/proc/{pid}/cgroup") as file:
                groups = [line.strip().split(":", 2) for line in file]
            old = next((path for _, kinds, path in groups if kinds == "memory"), None)
            folder = f"/sys/fs/cgroup{'/memory' + old if old else groups[0][2]}"
            usage = "memory.usage_in_bytes" if old else "memory.current"
            inactive = "total_inactive_file" if old else "inactive_file"
            while not self.ended.wait(0.5):
                with open(f"{folder}/memory.stat") as file:
                    stat = dict(line.split() for line in file)
                with open(f"{folder}/{usage}") as file:
                    self.peak = max(self.peak, int(file.read()) - int(stat[inactive]))
        except OSError:
            return  # it has ended

    def stop(self):
        """preStop, SIGTERM, and SIGKILL once the grace period is over, which preStop is a part of."""
        end = time.time() + self.spec.get("terminationGracePeriodSeconds", 30)
        self.ended.wait(self.box.get("lifecycle", {}).get("preStop", {}).get("sleep", {}).get("seconds", 0))
        self.cluster.podman("kill", "--signal", "TERM", self.container, check=False)
        if not self.ended.wait(max(2, end - time.time())):
            self.fault("had to be killed after its grace period")
            self.cluster.podman("kill", "--signal", "KILL", self.container, check=False)

    def delete(self, volumes=False):
        """As `kubectl delete pod` does; a claim that is deleted, too, goes when the pod has."""
        if not self.deleting:
            self.loses_volumes = volumes
            self.deleting = "deleted"
            self.event("deleted")
            threading.Thread(target=self.stop, daemon=True).start()

    def lose(self):
        """Its host is lost."""
        self.deleting = "lost"
        self.event("lost")
        if self.container:
            self.cluster.podman("kill", "--signal", "KILL", self.container, check=False)

    def execute(self, *command):
        return self.cluster.podman("exec", self.container, *command, check=False)
