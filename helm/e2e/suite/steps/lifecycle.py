"""Installation, upgrades and configuration changes."""

import json
import shlex

from ..fixture import Fixture
from ..shell import require

# Small enough for six nodes on two CPU cores.
VALUES = {
    "config": {"auth": {"allowAnonymous": True}},
    "resources": {"requests": {"cpu": "100m", "memory": "512Mi"}, "limits": {"memory": "1Gi"}},
    "persistence": {"size": "5Gi"},
    "javaOptions": "-XX:TieredStopAtLevel=1",
}


def install_chart(f: Fixture, chart: str, tag: str) -> None:
    values = {**VALUES, "image": {"repository": f.options.image, "tag": tag}}
    (f.shell.work / "defaults.json").write_text(json.dumps(values))
    extra = f"-f {shlex.quote(str(f.options.values))}" if f.options.values else ""
    f.release.helm(f"install carillon {shlex.quote(chart)} -f defaults.json {extra}")
    f.release.await_healthy(3)
    # The manual's restore reads this file.
    installed = json.loads(f.release.helm("get values carillon -o json"))
    installed["image"]["tag"] = f.options.tag
    (f.shell.work / "values.yaml").write_text(json.dumps(installed))


def install(f: Fixture) -> None:
    """installs the chart under the restricted Pod Security profile"""
    install_chart(f, "helm/carillon", f.options.tag)
    f.follow("Health")


def install_previous(f: Fixture) -> None:
    """starts over with the previous release"""
    if f.release.get("statefulset carillon"):
        uninstall(f)
    install_chart(f, str(f.options.from_chart), str(f.options.from_tag))


def require_tag(f: Fixture, tag: str | None) -> None:
    images = {pod["spec"]["containers"][0]["image"] for pod in f.release.pods()}
    require(images == {f"{f.options.image}:{tag}"}, f"the pods run {images} instead of the tag {tag}")


def feature_level(f: Fixture) -> int:
    return int(f.release.admin("cluster status")["featureLevel"])


def upgrade(f: Fixture) -> None:
    """upgrades the chart and the image, with --reuse-values"""
    level = feature_level(f)
    with f.replacing_pods(3):
        f.follow("Rolling upgrade")
    require_tag(f, f.options.tag)
    require(feature_level(f) == level, f"the upgrade changed the feature level from {level} before finalize")
    f.follow("Health")


def downgrade(f: Fixture) -> None:
    """rolls that upgrade back, and repeats it"""
    f.follow("Rollback")
    require_tag(f, f.options.from_tag)
    f.release.await_healthy(3)
    upgrade(f)


def finalize(f: Fixture) -> None:
    """raises the feature level, unless the previous release had the highest one"""
    before = f.release.admin("cluster status")
    highest = before["maxFeatureLevel"]
    expected = f"is already {highest}" if before["featureLevel"] == highest else f"is now {highest}"
    output = f.follow("Finalize")
    require(expected in output, f"finalize did not report that the level {expected}: {output}")
    require(feature_level(f) == highest, f"the feature level is not {highest}")


def bad_config(f: Fixture) -> None:
    """a mistyped key fails the upgrade before any pod is replaced"""
    template = f.release.get("statefulset carillon")["spec"]["template"]
    with f.replacing_pods(0):
        f.shell.rejects(f.release.upgrade_command("--set config.mqtt.maxInfligt=10"))
    require(f.release.get("statefulset carillon")["spec"]["template"] == template, "the pod template was changed")
    require("maxInfligt" in f.follow("Configuration changes"), "the hook's log does not name the mistyped key")


def canary(f: Fixture) -> None:
    """a pod outside the partition keeps its configuration when it restarts"""
    history = json.loads(f.release.helm("history carillon -o json"))
    deployed = max(each["revision"] for each in history if each["status"] == "deployed")
    with f.replacing_pods(1):
        f.release.upgrade("--set updateStrategy.rollingUpdate.partition=2,config.mqtt.maxInflight=63")
    f.release.kubectl("delete pod carillon-0")
    f.release.await_ready(3)
    updated = [i for i in range(3) if "maxInflight: 63" in f.release.execute(i, "cat /etc/carillon/carillon.yaml")]
    require(updated == [2], f"the pods {updated} have the canary's configuration")
    with f.replacing_pods(1):
        f.release.helm(f"rollback carillon {deployed}")
        f.release.await_rollout()


def on_delete(f: Fixture) -> None:
    """switches to OnDelete, restarts each pod, and switches back"""
    with f.replacing_pods(3):
        f.follow("Manual restarts")
    require(f.release.get("statefulset carillon")["spec"]["updateStrategy"]["type"] == "OnDelete", "not OnDelete")
    f.release.upgrade("--set updateStrategy.type=RollingUpdate")


def uninstall(f: Fixture) -> None:
    """leaves only the volumes"""
    f.follow("Uninstalling")
    objects = "get all,secrets,configmaps,roles,rolebindings -l app.kubernetes.io/instance=carillon -o name"
    f.shell.until("the release's objects are deleted", lambda: not f.release.kubectl(objects))
    require(f.release.get("pvc data-carillon-0"), "the volumes were deleted")
    f.release.kubectl("delete pvc --all")
    f.release.kubectl("delete configmap fleet --ignore-not-found")
