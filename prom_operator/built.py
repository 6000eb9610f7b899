"""The files of one Prometheus, made from what was observed, and what is left out of them."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from functools import partial

from msgspec import Struct

from common.control.plan import Refused
from prom_operator.alerting_rules.files import rule_files
from prom_operator.alerting_rules.packing import packed
from prom_operator.configuration.fragment import Fragment, Known, Monitor, fragment
from prom_operator.configuration.left_out import Exclusion, LeftOut
from prom_operator.configuration.parts import parts
from prom_operator.configuration.references import Reference, Values, references_in
from prom_operator.configuration.whole import agent_configuration, configuration
from prom_operator.observation import Observation
from prom_operator.pods import RULES
from prom_operator.selection import unmanaged
from prom_operator.servers import web
from prom_operator.servers.web import Certified


class Built(Struct, frozen=True):
    """The files as they are wanted now."""

    configuration: tuple[bytes, ...]
    """gzip of the text, and of further files with jobs where it is large; empty where the user writes it."""
    rules: tuple[dict[str, str], ...]
    """Rule files, one mapping for each ConfigMap; empty where no rules are selected at all."""
    assets: tuple[dict[str, str], ...]
    """TLS files, one mapping for each Secret."""
    answers: Certified
    """How the web server answers."""
    left_out: tuple[Exclusion, ...]
    jobs: int
    rule_files: int
    digest: str
    """Of everything that pods mount."""


def build(seen: Observation) -> Built:
    """Make the files. Raises Refused for what is wrong with the Prometheus itself; a wrong monitor is left out."""
    left_out = [Exclusion(who, why.code, why.message) for who, why in seen.unreadable]
    fragments = list(fragments_of(seen, left_out))
    rules = () if seen.spec.rule_selector is None else rule_files(seen.rule_sets, seen.context, left_out)
    values = Values(seen.meta.namespace, seen.values)
    folders = [f"{RULES}/{seen.names.rules_config_map(seen.name, n)}/*.yaml" for n in range(len(rules))]
    answers = _answers(seen)
    # Made in any case: what is wrong with the Prometheus is told before the user turns a selector on.
    compressed = parts(partial(_text, seen, folders, values), fragments, seen.context.version, seen.job_files)
    files = dict(values.assets)
    for one in fragments:
        files.update(one.assets)
    assets = tuple(packed(files.items()))
    return Built(
        configuration=() if unmanaged(seen.spec) else compressed,
        rules=rules,
        assets=assets,
        answers=answers,
        left_out=tuple(left_out),
        jobs=sum(len(f.jobs) for f in fragments),
        rule_files=sum(map(len, rules)),
        digest=_digest(compressed, (*rules, *assets, *([{web.FILE: web.text(answers.said)}] if answers.said else []))),
    )


def _answers(seen: Observation) -> Certified:
    try:
        return web.answers(seen)
    except LeftOut as wrong:
        raise Refused(wrong.code, f"spec: {wrong.message}") from None


def _text(seen: Observation, folders: list[str], values: Values, fragments: Sequence[Fragment]) -> str:
    try:
        if seen.is_agent:
            return agent_configuration(seen.name, seen.context, fragments, values)
        return configuration(seen.name, seen.spec, seen.context, fragments, folders, values, seen.retention)
    except LeftOut as wrong:
        raise Refused(wrong.code, f"spec.{wrong.message}") from None


def fragments_of(seen: Observation, left_out: list[Exclusion]) -> Iterator[Fragment]:
    """The jobs of each monitor that can be taken; the others are added to `left_out`."""
    shared = tuple(
        sorted(set(references_in((seen.spec.api_server_config, seen.spec.scrape_classes), seen.meta.namespace)))
    )
    for monitor in seen.monitors:
        outcome = fragment(monitor, seen.context, _known(monitor, shared, seen))
        if isinstance(outcome, LeftOut):
            left_out.append(Exclusion(monitor.who, outcome.code, outcome.message))
        else:
            yield outcome


def _known(monitor: Monitor, shared: tuple[Reference, ...], seen: Observation) -> Known:
    return tuple((reference, seen.values.get(reference)) for reference in (*monitor.references, *shared))


def _digest(compressed: Sequence[bytes], files: tuple[dict[str, str], ...]) -> str:
    digest = hashlib.sha256(b"".join(compressed))
    for portion in files:
        for name, text in sorted(portion.items()):
            digest.update(f"\0{name}\0{text}".encode())
    return digest.hexdigest()[:16]
