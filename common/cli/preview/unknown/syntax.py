"""Recognizes Flux's variables and the values that SOPS has encrypted. Pure.

Sources: fluxcd/pkg, envsubst and kustomize/kustomize_varsub.go; fluxcd/flux2, internal/build/build.go.
"""

from __future__ import annotations

import glob
import re
from collections.abc import Sequence
from fnmatch import fnmatchcase

from common.cli.features.values import value
from common.cli.preview.coverage import FLUX_GROUP
from common.json_types import JsonDict
from common.resources.validate import FieldPath
from common.workload.mounts import walk

STAND_IN = "not-substituted"
"""Replaces a variable in a name."""
_ARGUMENT = r"(?:[^{}]|\{[^{}]*+\})*+"
_VARIABLE = re.compile(
    rf"\$\$|\$\{{#?(?P<name>[A-Za-z_]\w*+)(?::?[=-](?P<default>{_ARGUMENT})|[:^,#%/]{_ARGUMENT})?\}}", re.ASCII
)
"""Also matches `$$`, which Flux turns into a dollar sign."""
_NAMED_GROUP = re.compile(r"\(\?P?<(\w+)>")
_ENCRYPTED = ("ENC[AES256_GCM,", "**SOPS**", "KipTT1BTKio=")
"""`flux build` replaces the ciphertext with a mask, or with that mask in base64."""
_EXPANDED_IN_PODS = frozenset({"config", "externalLabels", "command", "args", "annotations"})


def is_encrypted(text: str) -> bool:
    """Whether a value is ciphertext, or a file that has some."""
    return any(marker in text for marker in _ENCRYPTED)


def may_be_literal(path: FieldPath) -> bool:
    """Whether an application, a shell or an agent may expand `${NAME}` in this field itself."""
    if path[:1] != ("spec",):
        return path[:1] == ("data",)
    return not _EXPANDED_IN_PODS.isdisjoint(path[:-1]) or (path[-1] == "value" and "env" in path)


def fits(parts: Sequence[str], text: str) -> bool:
    """Whether a text consists of these parts, with anything between them."""
    return fnmatchcase(text, "*".join(map(glob.escape, parts)))


class Variables:
    """The variables of one manifest. A reference to a group of one of its regular expressions is none."""

    def __init__(self, manifest: JsonDict) -> None:
        texts = (item for _, item in walk(manifest) if isinstance(item, str))
        self._groups = {name for text in texts for name in _NAMED_GROUP.findall(text)}
        switches = (
            value(manifest, str, "metadata", part, f"{FLUX_GROUP}/substitute") for part in ("labels", "annotations")
        )
        self._disabled = "disabled" in switches

    def names(self, text: str) -> list[str]:
        """Return the variables in a text, without their defaults, which may be secret."""
        found = filter(self._is_variable, _VARIABLE.finditer(text))
        return list(dict.fromkeys(f"${{{variable['name']}}}" for variable in found))

    def fill(self, text: str, filler: str, *, defaults: bool = False) -> str:
        """Replace each variable with the filler, or with its default if `defaults` is set."""

        def replacement(found: re.Match[str]) -> str:
            if not self._is_variable(found):
                return found[0].replace("$$", "$")
            if defaults and found["default"] is not None:
                return self.fill(found["default"], filler, defaults=True)
            return filler

        return text if self._disabled else _VARIABLE.sub(replacement, text)

    def can_become(self, text: str, live: object) -> bool:
        """Whether substitution or decryption can turn the text into the live value."""
        return live is not None and (is_encrypted(text) or fits(self.fill(text, "\0").split("\0"), str(live)))

    def _is_variable(self, found: re.Match[str]) -> bool:
        return not self._disabled and found["name"] is not None and found["name"] not in self._groups
