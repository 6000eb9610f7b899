"""Creates the rehearsal of an edit, follows it, and reports its result."""

from __future__ import annotations

from common.cli import terminal
from common.cli.api import Api, Object
from common.cli.backup.run import RunOptions, one_shot, run, validate
from common.cli.errors import CommandError
from common.cli.rehearsal.edit import ClusterEdit
from common.cli.rehearsal.render import result_lines
from common.features.rehearsal.upgrade.api import read_settings
from common.kube.errors import Forbidden, NotFound
from common.kube.resource import Resource
from common.workload.manifests import to_unstructured


def run_rehearsal(api: Api, edit: ClusterEdit, overrides: Object, options: RunOptions) -> None:
    """Raise CommandError unless the rehearsal passes, or the options say not to wait for it."""
    subject = edit.subject
    assert subject.application.rehearsal is not None  # noqa: S101 - find_edit chooses no other cluster
    kind = subject.application.rehearsal.resource
    spec = {subject.application.cluster_field: subject.name, **_defaults(edit), **overrides, "template": edit.template}
    manifest = one_shot(kind, subject.namespace, subject.name, spec)
    _validate(api, kind, manifest)
    for text in edit.not_rehearsed:
        terminal.note(terminal.Styled("Not rehearsed: ", "yellow"), text)
    delete = f"kubectl -n {subject.namespace} delete {kind.qualified_name} {manifest['metadata']['name']}"
    advice = f"The operator removes its copy when it ends, at the latest at its deadline. `{delete}` removes it now."

    def report(status: Object) -> None:
        terminal.show(result_lines(str(subject), status, edit.not_rehearsed, api.now()))

    run(api, kind, manifest, options, report, report_failure=True, if_unfinished=advice)


def _defaults(edit: ClusterEdit) -> Object:
    settings = read_settings(edit.edited)
    if isinstance(settings, str):
        raise CommandError(f"{edit.subject}: {settings}")
    fields: Object = to_unstructured(settings)
    return {name: item for name, item in fields.items() if item is not None and name != "beforeUpgrade"}


def _validate(api: Api, kind: Resource, manifest: Object) -> None:
    namespace = manifest["metadata"]["namespace"]
    try:
        validate(api, kind, manifest)
    except Forbidden, NotFound:
        if kind.plural not in api.served(kind):
            message = f"The CRD of {kind.kind} is not installed. Upgrade the operator with its RBAC and CRDs."
            raise CommandError(message) from None
        if not api.may("create", kind, namespace):
            raise CommandError(
                f"You may not create {kind.qualified_name} in namespace {namespace}. "
                "Ask for the edit role, with the user roles of this release."
            ) from None
        raise
