"""The `plan` command, which prints what an operator would do with the resources in manifest files."""

from __future__ import annotations

import json
import sys
from collections.abc import Mapping, Sequence
from typing import Literal

import msgspec
import yaml

from common.control.commands.offline import InvalidFile, build_world, read_documents
from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Delete, Plan, Reason, Refused, Step
from common.control.reconcile.executor import needed_steps
from common.control.reconcile.planner import compute_plan
from common.control.reporting.status import build_status
from common.kube.apply import Applier
from common.kube.compare import with_applied_hash
from common.kube.resource import SECRET
from common.manifests.check import check_documents
from common.manifests.document import Document, Finding


async def show_plan(
    operator: Operator,
    paths: Sequence[str],
    form: Literal["yaml", "json"],
    settings: object = None,
    recursive: bool = False,
) -> int:
    """Print the plans for all resources in the files. Return exit code 1 if a file or a spec is rejected, or else 0.

    What the operator itself would overlook, such as an unknown field, is only a warning.
    """
    findings: list[Finding] = []
    try:
        documents = read_documents(paths, recursive)
        findings = _check(operator, documents)
        world, sources = build_world(operator, documents)
        world.settings = settings
        if not sources:
            kinds = ", ".join(sorted({f"{k.resource.api_version} {k.resource.kind}" for k in operator.kinds}))
            raise Refused("NothingToPlan", f"The files contain no resource that {operator.name} serves: {kinds}")
        plans = {key: await _printable_plan(operator, key, world) for key in sources}
    except Refused as refused:
        _warn(operator, findings, [refused.finding] if isinstance(refused, InvalidFile) else [])
        print_error(operator, refused.reason.code, refused.reason.message)
        return 1
    write_output(describe_plans(operator, plans, world), form)
    reasons = {key: plan.reasons[0] for key, plan in plans.items() if plan.rejects_spec}
    rejections = {key: sources[key].locate(reason.message, reason.field) for key, reason in reasons.items()}
    _warn(operator, findings, list(rejections.values()))
    for key, rejection in rejections.items():
        print_error(operator, reasons[key].code, f"{key.namespace}/{key.name}: {rejection}")
    return 1 if rejections else 0


def _check(operator: Operator, documents: Sequence[Document]) -> list[Finding]:
    """Return the findings. Raise Refused for a resource that lacks its apiVersion or kind."""
    kinds = (*operator.kinds, *operator.dependents)
    untyped = [document for document in documents if not (document.api_version and document.kind)]
    for finding in check_documents(untyped, kinds, complete=False):
        raise InvalidFile(finding)
    return check_documents(documents, kinds, complete=False)


def _warn(operator: Operator, findings: Sequence[Finding], errors: Sequence[Finding]) -> None:
    """Print the findings, except those that one of the errors repeats."""
    for finding in findings:
        if not any(_repeats(error, finding) for error in errors):
            print_error(operator, "Warning", str(finding))


def _repeats(error: Finding, finding: Finding) -> bool:
    is_same_line = (error.file, error.line) == (finding.file, finding.line)
    is_within = error.field == finding.field or error.field.startswith((f"{finding.field}.", f"{finding.field}["))
    return finding.error and is_same_line and (is_within or not finding.field)


def write_output(output: dict[str, object], form: Literal["yaml", "json"]) -> None:
    """Write YAML or JSON to stdout."""
    if form == "json":
        json.dump(output, sys.stdout, indent=2)
        sys.stdout.write("\n")
    else:
        unicode = (sys.stdout.encoding or "utf").lower().startswith("utf")
        yaml.dump(output, sys.stdout, _Dumper, sort_keys=False, allow_unicode=unicode, width=120)


async def plan_for(operator: Operator, key: Key, world: World) -> Plan:
    """Return the plan for a resource that exists in the World."""
    await operator.classes.assume_record(key, world)
    resource = world.custom[key.kind].get(key.namespace, key.name)
    assert resource is not None  # noqa: S101 - the key comes from this World
    if why := operator.why_unmanaged(resource, world):
        return Plan(reasons=(Reason("NotManaged", why),))
    return await compute_plan(operator, key, resource, world)


async def _printable_plan(operator: Operator, key: Key, world: World) -> Plan:
    """Return the verdict on the files, with steps that have placeholders instead of the values of their Secrets."""
    checked = await plan_for(operator, key, world)
    if not checked.steps or not world.stores.get(SECRET):
        return checked
    world.reads_file_secrets = False
    hidden = await plan_for(operator, key, world)
    world.reads_file_secrets = True
    return msgspec.structs.replace(checked, steps=hidden.steps if hidden.rejects_spec == checked.rejects_spec else ())


def describe_plans(operator: Operator, plans: Mapping[Key, Plan], world: World) -> dict[str, object]:
    """Return the steps, statuses and reasons of the plans as plain data."""
    applier = Applier(None, operator.name, world.stores)
    steps = [_describe_step(s) for plan in plans.values() for s in needed_steps(plan.steps, applier)]
    statuses = {str(key): _status(operator, key, plan, world) for key, plan in plans.items()}
    reasons = [f"{r.code}: {r.message}" for plan in plans.values() for r in plan.reasons]
    status = next(iter(statuses.values())) if len(statuses) == 1 else statuses
    return {"steps": steps, "status": status, "reasons": reasons}


def _status(operator: Operator, key: Key, plan: Plan, world: World) -> dict[str, object]:
    resource = world.resource(key)
    if resource is None or operator.why_unmanaged(resource, world):
        return {}
    return build_status(operator, resource, plan, world.now)


def _describe_step(step: Step) -> dict[str, object]:
    match step.action:
        case Apply(object=manifest):
            return {"action": "apply", "object": msgspec.to_builtins(with_applied_hash(manifest)), "why": step.why}
        case Delete() as delete:
            metadata = {"namespace": delete.namespace, "name": delete.name, "uid": delete.uid}
            target = {"apiVersion": delete.api_version, "kind": delete.kind, "metadata": metadata}
            return {"action": "delete", "object": {**target, "propagationPolicy": delete.propagation}, "why": step.why}
        case Call() as call:
            arguments = {"call": call.printed_name, **msgspec.to_builtins(call)}
            return {"action": "call", "object": arguments, "why": step.why}


def print_error(operator: Operator, code: str, message: str) -> None:
    """Print an error to stderr as one line of printable characters."""
    line = " ".join(message.split())
    printable = "".join(c if c.isprintable() else "\ufffd" for c in line)
    sys.stderr.write(f"{operator.name}: {code}: {printable}\n")


class _Dumper(yaml.CSafeDumper):
    """Writes multi-line strings as blocks, and no aliases."""

    def ignore_aliases(self, data: object) -> bool:
        return True


def _represent_text(dumper: yaml.representer.SafeRepresenter, text: str) -> yaml.ScalarNode:
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style="|" if "\n" in text else None)


_Dumper.add_representer(str, _represent_text)
