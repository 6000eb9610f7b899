"""Predicts the effects of an edit with placeholders in Secrets, without blaming the edit for those."""

from __future__ import annotations

import copy
import dataclasses
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field

from msgspec.structs import replace

from common.cli.features.application import Application
from common.cli.features.forecast import Edit
from common.cli.preview.dry_run import Outcome
from common.cli.preview.effects import predict
from common.cli.preview.merge import merge_patch
from common.control.plan import Refused
from common.engine.forecast.result import Forecast
from common.kube.client import Client
from common.manifests.document import Document

_SECRET_NAME = re.compile(r"Secret (?:([a-z0-9-]+)/)?([a-z0-9.-]*[a-z0-9])")
_NOT_READ = "A Secret of it is not final yet, so the values of its Secrets were not checked."


@dataclass
class Assumptions:
    """What a live plan assumes about the Secrets and ConfigMaps whose values it does not know."""

    outcomes: list[Outcome] = field(default_factory=list)
    """Those that are known to change."""
    documents: set[Document] = field(default_factory=set)
    """Their manifests, which must not be sent to the API server."""
    unknown_keys: set[tuple[str, str, str]] = field(default_factory=set)
    """The value of `World.unknown_keys`."""
    unparsable: set[tuple[str, str]] = field(default_factory=set)
    """The namespace and name of those for which a placeholder may not do, such as certificates."""

    def added_to(self, outcomes: Sequence[Outcome]) -> list[Outcome]:
        """Return one outcome for each object. A controller can add keys to a Secret that is in the files."""
        merged: dict[object, Outcome] = {}
        for outcome in (*outcomes, *self.outcomes):
            identity = (outcome.resource, outcome.namespace, outcome.name)
            first = merged.setdefault(identity, outcome)
            if first is not outcome and first.after and outcome.after:
                merged[identity] = dataclasses.replace(first, after=merge_patch(outcome.after, first.after))
        return list(merged.values())

    async def predict(self, application: Application, edit: Edit, client: Client) -> Forecast:
        """If the operator objects to such a Secret, plan again with only the names of the Secrets. Raises Refused."""
        try:
            forecast = await predict(application, edit, client)
        except Refused as refused:
            if not self._are_blamed(edit, [str(refused)]):
                raise
        else:
            errors = [finding.message for finding in forecast.findings if finding.error]
            if not self._are_blamed(edit, [*errors, forecast.blocked.message if forecast.blocked else ""]):
                return forecast
        blind = dataclasses.replace(edit, before=copy.copy(edit.before), after=copy.copy(edit.after))
        blind.before.secrets = blind.after.secrets = None
        forecast = await predict(application, blind, client)
        return replace(forecast, messages=(*forecast.messages, _NOT_READ))

    def _are_blamed(self, edit: Edit, messages: Iterable[str]) -> bool:
        return any(self.unparsable & named_secrets(message, edit.key.namespace) for message in messages)


def named_secrets(message: str, default_namespace: str) -> set[tuple[str, str]]:
    """Return the namespace and name of each Secret in a message."""
    return {(namespace or default_namespace, name) for namespace, name in _SECRET_NAME.findall(message)}
