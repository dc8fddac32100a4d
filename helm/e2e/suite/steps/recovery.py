"""Backups, restores and lost pods or volumes."""

from ..fixture import Fixture
from ..release import NODES
from ..shell import require

LAST_BACKUP = "backup_last_success_timestamp_seconds"


def backup(f: Fixture) -> None:
    """enables scheduled backups, and checks their retention and metric"""
    f.follow("Scheduled backups")
    with f.replacing_pods(0):
        f.release.upgrade("--set backup.keep=2")
    for _ in range(3):
        f.follow("Backing up now")
    require(any(f.release.metric(i, LAST_BACKUP) > 0 for i in range(3)), f"no node reports {LAST_BACKUP}")
    f.shell.run(
        'sed "s|IMAGE|$image:$tag|; s|CLAIM|carillon-backups|" helm/carillon/examples/maintenance-pod.yaml'
        f" | kubectl -n {f.release.namespace} create -f -"
    )
    f.release.kubectl("wait pod/carillon-maintenance --for condition=Ready --timeout 5m")
    files = f.release.kubectl("exec carillon-maintenance -- sh -c 'ls /mnt/*.zip'").split()
    f.release.kubectl("delete pod carillon-maintenance")
    require(len(files) == 2, f"backup.keep is 2, but the volume has {files}")


def restore(f: Fixture) -> None:
    """restores a backup into another namespace, and checks every session there; needs backup"""
    f.restored.delete_namespace()
    f.restored.create_namespace()
    f.load.call("checkpoint")
    for heading in "Backing up now", "Downloading a backup", "Uploading a backup", "Restoring into a new release":
        f.follow(heading)
    f.restored.await_healthy(3)
    f.restored.helm("test carillon --logs")
    f.load.call(f"verify-checkpoint {f.restored.host}")
    f.audit(f.restored)
    # Kubernetes takes minutes to finalize a namespace whose pods have a long grace period.
    f.restored.kubectl(f"delete namespace {f.restored.namespace} --wait=false")


def restart_all(f: Fixture) -> None:
    """deletes all pods at once"""
    with f.replacing_pods(3):
        old = f.release.pod_ids()
        # With several pods, kubectl may wait forever for a replacement to go (kubernetes/kubernetes#135562).
        f.release.kubectl(f"delete pods -l {NODES} --wait=false")
        f.shell.until("the old pods are deleted", lambda: old.isdisjoint(f.release.pod_ids()))


def lost_volume(f: Fixture) -> None:
    """rebuilds a node on an empty volume"""
    volume = f.release.get("pvc data-carillon-1")["spec"]["volumeName"]
    f.follow("Replacing a volume")
    require(f.release.get("pvc data-carillon-1")["spec"]["volumeName"] != volume, "the volume was not replaced")


def recover_alone(f: Fixture) -> None:
    """recovers from one volume; without traffic, because the latest messages may be lost"""
    f.enroll()
    f.follow("Recovering from one volume")
    f.release.await_healthy(3)


def audit(f: Fixture) -> None:
    """checks every stored session and its queued message"""
    f.audit(f.release)
