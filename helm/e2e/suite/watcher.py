"""Saves the nodes' logs, which Kubernetes deletes with the pod, and detects crashes."""

import subprocess
import threading

from .release import NODES, Release
from .shell import stop

CONTAINER = '.status.containerStatuses[?(@.name=="carillon")]'
FIELDS = f'{{.metadata.name}} {{{CONTAINER}.restartCount}} {{{CONTAINER}.state.running.startedAt}}{{"\\n"}}'


class PodWatcher:
    def __init__(self, release: Release) -> None:
        self.release = release
        self.crashed: set[str] = set()
        self.followers: dict[str, subprocess.Popen[str]] = {}
        watch = f"kubectl -n {release.namespace} get pods -l {NODES} --watch -o jsonpath='{FIELDS}'"
        # The API server closes a watch after some time.
        self.watch = release.shell.start(f"while sleep 1; do {watch} || true; done", release.shell.log.fileno())
        self.thread = threading.Thread(target=self.follow)
        self.thread.start()

    def follow(self) -> None:
        namespace = self.release.namespace
        for line in self.watch.stdout or []:
            match line.split():
                case [pod, restarts, started] if line not in self.followers:
                    file = f"logs/{namespace}.{pod}.{started.replace(':', '')}.log"
                    command = f"kubectl -n {namespace} logs --follow {pod} -c carillon >{file} 2>&1"
                    self.followers[line] = self.release.shell.start(command, subprocess.DEVNULL)
                    if int(restarts):
                        self.crashed.add(f"{namespace}/{pod}")

    def close(self) -> None:
        stop(self.watch)
        self.thread.join()
        for follower in self.followers.values():
            stop(follower)
