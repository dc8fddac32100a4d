"""The containers of a pod beside its first: init containers, sidecars and further ones. None is restarted."""


class Helpers:
    def __init__(self, pod):
        self.pod, self.podman = pod, pod.cluster.podman
        self.initial = list(pod.spec.get("initContainers", []))
        self.further = pod.spec["containers"][1:]
        self.sandbox, self.running = None, []

    def start(self, box):
        self.running.append(self.pod.create(box, f"{self.pod.name}-{box['name']}"))
        return self.running[-1]

    def before(self):
        """Runs the init containers one after the other; those that are sidecars go on running."""
        if (self.initial or self.further) and not self.sandbox:
            # Holds the pod's address while the others come and go.
            pause = {"name": "pause", "image": self.pod.box["image"], "command": ["sleep", "infinity"]}
            self.sandbox = self.start(pause)
        while self.initial:
            box = self.initial[0]
            container = self.start(box)
            if box.get("restartPolicy") != "Always":
                code = self.podman("wait", container)
                if code != "0":
                    raise RuntimeError(f"the init container {box['name']} ended with {code}")
            del self.initial[0]

    def beside(self):
        while self.further:
            self.start(self.further.pop(0))

    def remove(self):
        for container in reversed(self.running):
            self.podman("rm", "--force", "--time", "0", container, check=False)
