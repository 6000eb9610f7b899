"""Why a valid configuration object has no effect, as a chain of checks.

`triad why`, `triad doctor`, `triad plan` and the operators all report these values.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

import msgspec

from common.control.plan import SpecFinding

Result = Literal["ok", "failed", "warning", "note", "not checked"]


class Diagnosis(msgspec.Struct, frozen=True, omit_defaults=True):
    """The result of one check. The message has no final period, and the remedy consists of sentences."""

    check: str
    result: Result
    message: str
    reason: str = ""
    remedy: str = ""
    field: str = ""
    """Such as `spec.endpoints[0].port`; empty if it is not about one field of the object."""

    @property
    def is_problem(self) -> bool:
        """Whether people who did not ask should learn of it."""
        return self.result in ("failed", "warning")

    @property
    def text(self) -> str:
        """The message, followed by the remedy."""
        return f"{self.message}. {self.remedy}" if self.remedy else self.message

    def finding(self, subject: tuple[str, str, str]) -> SpecFinding:
        """Return it as a warning about the object of this kind, namespace and name."""
        return SpecFinding(self.reason, self.text, self.field, error=False, subject=subject)


@dataclass(frozen=True)
class Link:
    """One link of a chain, which creates its diagnoses."""

    name: str

    def ok(self, message: str) -> Diagnosis:
        """There is evidence that the link holds."""
        return Diagnosis(self.name, "ok", message)

    def failed(self, reason: str, message: str, remedy: str, field: str = "") -> Diagnosis:
        """There is evidence that the object has no effect."""
        return Diagnosis(self.name, "failed", message, reason, remedy, field)

    def warning(self, reason: str, message: str, remedy: str, field: str = "") -> Diagnosis:
        """There is evidence that a part of the object has no effect."""
        return Diagnosis(self.name, "warning", message, reason, remedy, field)

    def note(self, reason: str, message: str, remedy: str = "", field: str = "") -> Diagnosis:
        """It explains a missing effect, but may be intended."""
        return Diagnosis(self.name, "note", message, reason, remedy, field)

    def not_checked(self, message: str, remedy: str = "") -> Diagnosis:
        """There is no evidence either way."""
        return Diagnosis(self.name, "not checked", message, remedy=remedy)
