"""The steps in their default order. Each one under load starts and ends with three healthy nodes."""

from collections.abc import Callable
from dataclasses import dataclass

from ..fixture import Fixture
from ..options import Options
from ..shell import require
from . import certificates, lifecycle, recovery, scaling


@dataclass(frozen=True)
class Step:
    action: Callable[[Fixture], None]
    under_load: bool = True
    planned: bool = True
    needs_previous: bool = False

    @property
    def name(self) -> str:
        return self.action.__name__.replace("_", "-")


STEPS = [
    Step(lifecycle.install, under_load=False),
    Step(lifecycle.install_previous, under_load=False, needs_previous=True),
    Step(lifecycle.upgrade, needs_previous=True),
    Step(lifecycle.downgrade, needs_previous=True),
    Step(lifecycle.finalize, needs_previous=True),
    Step(scaling.scale_rollback),
    Step(scaling.scale_helm),
    Step(scaling.short_grace, planned=False),
    # After this step, Helm 4 changes the count only with --force-conflicts.
    Step(scaling.scale_kubectl),
    Step(lifecycle.bad_config),
    Step(lifecycle.canary),
    Step(certificates.lost_secret),
    Step(certificates.rotate_ca),
    Step(certificates.renew_certificate),
    Step(certificates.wrong_ca, planned=False),
    Step(recovery.backup),
    Step(recovery.restore),
    Step(certificates.admin_tls),
    Step(lifecycle.on_delete),
    Step(scaling.grow_volumes),
    Step(recovery.lost_volume),
    Step(recovery.restart_all, planned=False),
    Step(recovery.recover_alone, under_load=False),
    Step(recovery.audit, under_load=False),
    Step(lifecycle.uninstall, under_load=False),
]


def describe() -> str:
    return "\n".join(f"  {step.name:19}{step.action.__doc__}" for step in STEPS)


def select(options: Options) -> list[Step]:
    available = [step for step in STEPS if options.from_chart or not step.needs_previous]
    names = [step.name for step in available]

    def index(name: str) -> int:
        require(any(step.name == name for step in STEPS), f"unknown step '{name}'; --help lists the steps")
        require(name in names, f"the step {name} needs --from-chart and --from-tag")
        return names.index(name)

    selected = []
    for word in options.steps or [".."]:
        first, last = word.split("..", 1) if ".." in word else (word, word)
        steps = available[index(first or names[0]) : index(last or names[-1]) + 1]
        require(steps, f"the range {word} is empty, because {last} comes before {first}")
        selected += steps
    installs = selected[0].action in (lifecycle.install, lifecycle.install_previous)
    require(installs or options.resume, "start with install or install-previous, or use --resume")
    return selected
