"""What the steps work with."""

from collections.abc import Iterator
from contextlib import contextmanager

from .load import Load
from .manual import Manual
from .options import Options
from .release import Release
from .shell import require


class Fixture:
    def __init__(self, options: Options, release: Release, restored: Release, load: Load) -> None:
        self.options = options
        self.release = release
        self.restored = restored
        self.load = load
        self.shell = release.shell
        self.manual = Manual(release.namespace)
        self.shell.environment.update(image=options.image, tag=options.tag)

    def follow(self, heading: str) -> str:
        """Runs the manual's commands under that heading."""
        return self.shell.run(self.manual.block(heading))

    def enroll(self) -> int:
        """Stores the sessions unless an earlier step or run did, and returns their number."""
        if marker := self.release.get("configmap fleet"):
            return int(marker["data"]["sessions"])
        self.load.call(f"enroll {self.release.host} {self.options.sessions}")
        self.release.kubectl(f"create configmap fleet --from-literal sessions={self.options.sessions}")
        return self.options.sessions

    def audit(self, release: Release, sample: int | None = None) -> None:
        sessions = self.enroll()
        self.load.call(f"audit {release.host} {sessions} {min(sessions, sample or sessions)}")

    @contextmanager
    def replacing_pods(self, count: int) -> Iterator[None]:
        before = self.release.pod_ids()
        yield
        replaced = len(before - self.release.pod_ids())
        require(replaced == count, f"{replaced} pods were replaced instead of {count}")
