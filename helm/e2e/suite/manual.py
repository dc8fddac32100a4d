"""Extracts the command blocks of the manual."""

import re

from .shell import PROJECT, require

PAGE = PROJECT / "node/docs/kubernetes-operations.md"


class Manual:
    def __init__(self, namespace: str) -> None:
        self.blocks: dict[str, list[str]] = {}
        heading = ""
        for match in re.finditer(r"^#+ ([^\n]+)|^```(\w*)\n(.*?)^```", PAGE.read_text(), re.MULTILINE | re.DOTALL):
            heading = match[1] or heading
            if match[2] == "sh":
                self.blocks.setdefault(heading, []).append(re.sub(r"\biot\b", namespace, match[3]))

    def block(self, heading: str) -> str:
        blocks = self.blocks.get(heading, [])
        require(len(blocks) == 1, f"{PAGE} has {len(blocks)} sh blocks under '{heading}'; the suite expects one")
        return blocks[0]
