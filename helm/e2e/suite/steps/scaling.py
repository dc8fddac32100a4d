"""Changes of the node count and the volume size."""

from ..fixture import Fixture
from ..shell import require


def scale_rollback(f: Fixture) -> None:
    """3 to 5 nodes by helm upgrade, and back by helm rollback"""
    with f.replacing_pods(0):
        f.follow("Scaling up")
        f.release.await_healthy(5)
        f.follow("Rollback")
        f.release.await_healthy(3)
    f.follow("Health")


def scale_helm(f: Fixture) -> None:
    """3 to 5 to 3 nodes by helm upgrade, without a pause"""
    with f.replacing_pods(0):
        f.follow("Scaling up")
        f.follow("Scaling down")


def scale_kubectl(f: Fixture) -> None:
    """3 to 5 to 3 nodes by kubectl scale"""
    with f.replacing_pods(0):
        for count in 5, 3:
            f.release.kubectl(f"scale statefulset carillon --replicas={count}")
            f.release.await_healthy(count)
            f.shell.rejects(f.release.upgrade_command(""), "replicaCount")
            f.follow("After kubectl scale")
    f.follow("Health")


def short_grace(f: Fixture) -> None:
    """two pods exit before they are decommissioned; scaling up restores quorum"""
    # The partition applies the values to the new pods only.
    f.release.upgrade("--set replicaCount=5,updateStrategy.rollingUpdate.partition=3,decommission.timeoutSeconds=1")
    f.release.await_healthy(5)
    f.shell.run(f.release.upgrade_command("--set replicaCount=3"))
    f.shell.until("the surplus pods are deleted", lambda: len(f.release.pods()) == 3)
    f.shell.rejects(f"helm test carillon -n {f.release.namespace} --logs", "quorum")
    status = f.release.execute(0, "carillonctl cluster status 2>&1 || true")
    require("quorum" in status, f"cluster status does not report the lost quorum:\n{status}")
    f.release.upgrade("--set replicaCount=5,updateStrategy.rollingUpdate.partition=0,decommission.timeoutSeconds=300")
    f.release.await_healthy(5)
    f.follow("Scaling down")


def grow_volumes(f: Fixture) -> None:
    """raises persistence.size; the storage class must allow expansion"""
    with f.replacing_pods(0):
        f.shell.rejects(f.release.upgrade_command("--set persistence.size=50Gi"), "growing-volumes")
        f.follow("Growing volumes")
    template = f.release.get("statefulset carillon")["spec"]["volumeClaimTemplates"][0]
    for claim in template, f.release.get("pvc data-carillon-0"):
        require(claim["spec"]["resources"]["requests"]["storage"] == "50Gi", f"this claim did not grow: {claim}")
