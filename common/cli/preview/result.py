"""The result of `triad plan`, the places of its findings in the files, and the gates that it can fail. Pure."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Sequence
from typing import Literal

import msgspec
from msgspec.structs import replace

from common.cli import errors
from common.cli.preview.coverage import Coverage, Unchecked
from common.cli.preview.diff import Change
from common.cli.preview.dry_run import Outcome
from common.cli.preview.effective_spec import EffectiveSpec, unknown_class
from common.control.operator import World
from common.control.plan import Refused, SpecFinding
from common.engine.forecast.result import Forecast
from common.kube.errors import Invalid
from common.kube.resource import PVC
from common.manifests.document import Document, Finding
from common.resources.kind import CustomResource

Action = Literal["create", "update", "delete", "affected", "unchanged", "rejected", "unknown"]

GATES: dict[str, Callable[[Forecast], bool]] = {
    "restart": lambda forecast: bool(forecast.restarts),
    "certain-restart": lambda forecast: bool(forecast.restarts),
    "data-loss": lambda forecast: any(not loss.replicated for loss in forecast.data_loss),
    "volume-deletion": lambda forecast: any(loss.kind == PVC.kind for loss in forecast.data_loss),
    "blocked": lambda forecast: forecast.blocked is not None,
}
_FALLBACK_GATES: dict[str, Callable[[Forecast], bool]] = {
    "restart": lambda forecast: bool(forecast.resizes),
    "data-loss": lambda forecast: any(resize.restart_loses_data for resize in forecast.resizes),
}
"""What cannot be ruled out, because a resize that Kubernetes refuses becomes a restart."""
INPUT_GATES: dict[str, Callable[[Unchecked], bool]] = {
    "unrendered": lambda unchecked: unchecked.cause in ("unrendered", "variable"),
    "unchecked": lambda unchecked: True,
}


class ResultRejected(Refused):
    """The API server rejects an object that the operator makes from the manifest."""

    def __init__(self, code: str, message: str, error: Invalid) -> None:
        super().__init__(code, message)
        self.error = error


class Rejection(msgspec.Struct, frozen=True):
    """Why a manifest would not take effect."""

    by: Literal["API server", "operator"]
    finding: Finding
    result_error: str = ""
    """What the API server said about an object that the operator makes from the manifest."""


class Preview(msgspec.Struct, frozen=True):
    """What would happen to one object."""

    api_version: str
    kind: str
    namespace: str
    name: str
    action: Action
    """`affected` is a resource that stays as it is, while an object that it uses changes."""
    changes: tuple[Change, ...] = ()
    forecast: Forecast = Forecast()
    rejection: Rejection | None = None
    findings: tuple[Finding, ...] = ()
    """What the operator reports about an object that it accepts."""
    document: Document | None = None
    effective_spec: EffectiveSpec | None = None
    unchecked: str = ""
    """Why nothing is known about a cluster: its class could not be seen."""
    outcome: Outcome | None = None
    """The object before and after its manifest is applied. There is none under --offline."""

    @property
    def subject(self) -> tuple[str, str, str]:
        """The kind, namespace and name."""
        return self.kind, self.namespace, self.name

    @property
    def failed(self) -> bool:
        """Whether all or part of the manifest would not take effect, or that cannot be determined."""
        return self.action in ("rejected", "unknown") or any(finding.error for finding in self.findings)

    def rejected(self, refused: Refused) -> Preview:
        """Return the preview of an object that the operator rejects."""
        code, message, field = msgspec.structs.astuple(refused.reason)
        result_error = refused.error.message if isinstance(refused, ResultRejected) else ""
        rejection = Rejection("operator", _located(SpecFinding(code, message, field), self.document), result_error)
        return replace(self, action="rejected", rejection=rejection)

    def refused(self, refused: Refused, resource: CustomResource, world: World) -> Preview:
        """Like `rejected`, unless the rejection is due only to a class that the command cannot see."""
        why = unknown_class(refused, resource, world)
        return replace(self, unchecked=why) if why else self.rejected(refused)

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"


class Report(msgspec.Struct, frozen=True):
    """The result of the whole command."""

    previews: Sequence[Preview] = ()
    findings: Sequence[Finding] = ()
    """What is wrong with the files."""
    gates: Sequence[str] = ()
    error: str = ""
    """Why the input was not checked."""
    coverage: Coverage = Coverage()

    @property
    def matched(self) -> list[str]:
        """The gates that match an effect, or a part of the input that is not checked."""
        found = {gate for unchecked in self.coverage.unchecked for gate in gates_of(unchecked, self.gates)}
        found.update(matched_gates(self.previews, self.gates))
        return [gate for gate in self.gates if gate in found]

    @property
    def verdict(self) -> Literal["passed", "incomplete", "failed"]:
        """`incomplete` has the exit code 0, but something that was not checked could hold a change."""
        if self.exit_code:
            return "failed"
        return "incomplete" if self.coverage.unchecked or any(p.forecast.unknown for p in self.previews) else "passed"

    @property
    def exit_code(self) -> int:
        """1 for an error, or else 3 if a gate matches."""
        if self.error or any(f.error for f in self.findings) or any(p.failed for p in self.previews):
            return errors.FAILED
        return errors.GATE_MATCHED if self.matched else 0

    @property
    def failure(self) -> str:
        """What failed the command, unless that is a finding."""
        if self.exit_code != errors.GATE_MATCHED:
            return self.error
        matched = self.matched
        known = [
            gate
            for gate in matched
            if gate in INPUT_GATES or any(GATES[gate](preview.forecast) for preview in self.previews)
        ]
        why = f"matches {', '.join(known)}" if known else f"cannot rule out {', '.join(matched)}"
        if matched == ["restart"] and not replace(self, gates=["certain-restart"]).matched:
            why += ", which replaces a resize that Kubernetes refuses. To accept that, use certain-restart"
        return f"--fail-on: the plan {why}."


def matched_gates(previews: Sequence[Preview], gates: Iterable[str]) -> list[str]:
    """Return the gates that match. An effect that is not known may match any of them."""
    forecasts = [preview.forecast for preview in previews]
    if any(forecast.unknown for forecast in forecasts):
        return [gate for gate in gates if gate != "unrendered"]
    found = {gate for gate, matches in (*GATES.items(), *_FALLBACK_GATES.items()) if any(map(matches, forecasts))}
    return [gate for gate in gates if gate in found]


def gates_of(unchecked: Unchecked, gates: Iterable[str]) -> list[str]:
    """Return the gates that a part of the input matches because it is not checked."""
    return [gate for gate in gates if (unchecked.any_effect if gate in GATES else INPUT_GATES[gate](unchecked))]


def summary(previews: Sequence[Preview]) -> dict[str, int]:
    """Count the objects by action, and their effects."""
    actions = Counter(p.action for p in previews)
    forecasts = [p.forecast for p in previews]
    return {
        **{action: actions[action] for action in ("create", "update", "delete", "affected", "unchanged", "rejected")},
        "restarts": sum(len({restart.pod for restart in f.restarts}) for f in forecasts),
        "resizes": sum(len(f.resizes) for f in forecasts),
        "added": sum(len(f.added) for f in forecasts),
        "removed": sum(len(f.removed) for f in forecasts),
        "dataLoss": sum(not loss.replicated for f in forecasts for loss in f.data_loss),
        "volumeDeletions": sum(loss.kind == PVC.kind for f in forecasts for loss in f.data_loss),
        "blocked": sum(f.blocked is not None for f in forecasts),
        "unknown": sum(bool(f.unknown) for f in forecasts),
        "errors": sum(finding.error for p in previews for finding in p.findings),
        "warnings": sum(not finding.error for p in previews for finding in p.findings),
    }


def as_data(report: Report) -> dict[str, object]:
    """Return the output of `-o json`."""
    return {
        "resources": [_resource(preview) for preview in report.previews],
        "findings": msgspec.to_builtins(report.findings),
        "summary": summary(report.previews),
        "matchedGates": report.matched,
        "notChecked": msgspec.to_builtins(report.coverage.unchecked),
        "unrelated": report.coverage.unrelated,
        "verdict": report.verdict,
    }


def _resource(preview: Preview) -> dict[str, object]:
    rejection = preview.rejection and {"by": preview.rejection.by, **msgspec.to_builtins(preview.rejection.finding)}
    forecast = msgspec.to_builtins(preview.forecast)
    return {
        "apiVersion": preview.api_version,
        "kind": preview.kind,
        "namespace": preview.namespace,
        "name": preview.name,
        "action": preview.action,
        "changes": msgspec.to_builtins(preview.changes),
        **{name: value for name, value in forecast.items() if name not in ("selected", "unchecked")},
        **({"effectiveSpec": msgspec.to_builtins(preview.effective_spec)} if preview.effective_spec else {}),
        "findings": msgspec.to_builtins(preview.findings),
        "rejection": rejection and {name: value for name, value in rejection.items() if name != "error"},
    }


def _located(finding: SpecFinding, document: Document | None) -> Finding:
    """Return a finding with its file and line, if the resource comes from a file."""
    if document is None:
        return Finding("", 0, "", finding.message, finding.error, finding.reason)
    return document.locate(finding.message, finding.field, error=finding.error, reason=finding.reason)


def with_warnings(preview: Preview, more: Iterable[SpecFinding]) -> Preview:
    """Return a preview with further findings about its own object."""
    placed = (_located(finding, preview.document) for finding in more)
    return replace(preview, findings=(*preview.findings, *placed))


def with_findings(previews: Sequence[Preview], more: Iterable[SpecFinding] = ()) -> list[Preview]:
    """Give each preview the findings about it, including those of the servers that select it.

    What is wrong with an unchanged object is only a warning, so that it does not block the edits of others.
    """
    about: dict[tuple[str, str, str], list[SpecFinding]] = defaultdict(list)
    for finding in (*(f for preview in previews for f in preview.forecast.findings), *more):
        if finding.subject is not None:
            about[finding.subject].append(finding)
    results = []
    for preview in previews:
        own = [finding for finding in preview.forecast.findings if finding.subject is None]
        found = (*own, *(about.get(preview.subject, ()) if preview.document else ()))
        changed = preview.action != "unchanged"
        placed = (_located(replace(f, error=f.error and changed), preview.document) for f in found)
        results.append(replace(preview, findings=tuple(dict.fromkeys(placed))))
    return results
