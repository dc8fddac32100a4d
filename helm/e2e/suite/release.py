"""The Helm release `carillon` in one namespace."""

import json
from typing import Any

from .shell import Shell, require

NODES = "app.kubernetes.io/name=carillon,statefulset.kubernetes.io/pod-name"
OWNER_LABEL = "carillon.io/e2e"


class Release:
    def __init__(self, shell: Shell, namespace: str) -> None:
        self.shell = shell
        self.namespace = namespace
        self.host = f"carillon.{namespace}"

    def kubectl(self, arguments: str) -> str:
        return self.shell.run(f"kubectl -n {self.namespace} {arguments}")

    def helm(self, arguments: str) -> str:
        return self.shell.run(f"helm -n {self.namespace} {arguments}")

    def execute(self, ordinal: int, command: str) -> str:
        return self.kubectl(f"exec carillon-{ordinal} -- {command}")

    def query(self, arguments: str) -> Any:
        return json.loads(self.shell.run(f"kubectl -n {self.namespace} {arguments} -o json", quiet=True) or "null")

    def get(self, resource: str) -> Any:
        """Returns None if the resource does not exist."""
        return self.query(f"get {resource} --ignore-not-found")

    def admin(self, command: str) -> Any:
        return self.query(f"exec carillon-0 -- carillonctl {command}")

    def metric(self, ordinal: int, name: str) -> float:
        return float(self.execute(ordinal, f"health /metrics | grep '^carillon_{name}[ {{]'").split()[-1])

    def create(self, manifest: object) -> None:
        self.shell.run(f"kubectl -n {self.namespace} create -f -", json.dumps(manifest))

    def upgrade_command(self, options: str) -> str:
        return f"helm upgrade carillon helm/carillon -n {self.namespace} --reuse-values {options}"

    def upgrade(self, options: str) -> None:
        self.shell.run(self.upgrade_command(options))
        self.await_rollout()

    def await_rollout(self) -> None:
        self.kubectl("rollout status statefulset/carillon")

    def pods(self) -> list[Any]:
        return list(self.query(f"get pods -l {NODES}")["items"])

    def pod_ids(self) -> set[str]:
        return {pod["metadata"]["uid"] for pod in self.pods()}

    def await_ready(self, count: int) -> None:
        self.shell.until(f"exactly {count} pods are ready", lambda: list(map(is_ready, self.pods())) == [True] * count)

    def await_healthy(self, count: int) -> None:
        """Ready pods are not enough: a shard may still have replicas on nodes that are gone."""
        names = {f"carillon-{ordinal}" for ordinal in range(count)}

        def replicated() -> bool:
            shards = self.admin("shard list")["shards"]
            replicas = [replica for shard in shards for replica in shard["replicas"]]
            return (
                all(shard["leader"] and len(shard["replicas"]) == 3 for shard in shards)
                and all(replica["inSync"] and replica["reachable"] for replica in replicas)
                and {replica["node"] for replica in replicas} == names
            )

        self.await_ready(count)
        self.shell.until(f"all shards are in sync on {count} nodes", replicated)
        self.shell.until(f"the cluster size is {count}", lambda: self.metric(0, "cluster_nodes_expected") == count)

    def namespace_exists(self) -> bool:
        """Fails for a namespace that the suite did not create."""
        namespace = self.get(f"namespace {self.namespace}")
        require(
            not namespace or OWNER_LABEL in namespace["metadata"]["labels"],
            f"the namespace {self.namespace} does not belong to this suite; choose another --namespace",
        )
        return bool(namespace)

    def create_namespace(self) -> None:
        labels = {OWNER_LABEL: "true", "pod-security.kubernetes.io/enforce": "restricted"}
        self.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.namespace, "labels": labels}})
        self.shell.until("the namespace accepts pods", lambda: self.get("serviceaccount default"))

    def delete_namespace(self) -> None:
        if self.namespace_exists():
            self.kubectl(f"delete namespace {self.namespace} --ignore-not-found")


def is_ready(pod: Any) -> bool:
    conditions = {each["type"]: each["status"] for each in pod["status"].get("conditions", [])}
    return conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]
