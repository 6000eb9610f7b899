"""What view, edit and admin may do with each kind."""

from dataclasses import replace

import pytest

from common.kube.resource import ROLE_BINDING, resource_of
from tests.integration.tenancy.chart import ROOT, objects
from tests.integration.tenancy.conftest import GRANTS
from tests.integration.tenancy.kinds import KINDS, LEGACY_ELASTICSEARCH
from tests.integration.tenancy.users import binding


@pytest.mark.parametrize("kind", KINDS)
def test_view_only_reads_and_not_the_kind_with_inline_keys(user, kind):
    created = user("tenant").create(kind)
    assert created.status == 201, created.message
    path = created.path
    viewer = user("view")
    assert viewer.request("GET", path).status == (403 if kind == LEGACY_ELASTICSEARCH else 200)
    assert viewer.create(kind).status == 403
    assert viewer.patch(path, spec={}).status == 403
    assert viewer.request("DELETE", path).status == 403


@pytest.mark.parametrize("role", ["edit", "admin"])
@pytest.mark.parametrize("kind", [kind for kind in KINDS if kind != "AlertmanagerConfig"])
def test_editors_manage_resources_in_their_namespace_but_not_status(user, role, kind):
    editor = user(role)
    created = editor.create(kind)
    assert (created.status, created.message, created.warning) == (201, "", "")
    assert editor.patch(created.path, metadata={"labels": {"team": "a"}}).status == 200
    assert editor.patch(f"{created.path}/status", status={}).status == 403
    assert editor.request("DELETE", created.path).status == 200
    assert replace(editor, namespace="default").create(kind).status == 403


@pytest.mark.parametrize("kind", [name for name, kind in KINDS.items() if kind.scale])
def test_scaling_needs_edit(user, kind):
    path = user("edit").create(kind).path + "/scale"
    assert user("view").request("GET", path).status == 200
    assert user("view").patch(path, spec={"replicas": 5}).status == 403
    assert user("edit").patch(path, spec={"replicas": 5}).status == 200


def test_alertmanager_configs_need_their_own_role(user):
    assert user("admin").create("AlertmanagerConfig").status == 403
    assert user("tenant").create("AlertmanagerConfig").status == 201


@pytest.mark.parametrize("grant", [*GRANTS, "edit-alertmanagerconfigs"])
def test_admin_cannot_bind_a_grant(user, namespace, grant):
    manifest = binding("admin", f"triad.{namespace}-operators.triad.{grant}")
    assert "not currently held" in user("admin").request("POST", ROLE_BINDING.path(namespace), manifest).message


def test_admin_creates_the_documented_prometheus(user, namespace):
    example = (ROOT / "docs/security.md").read_text().split("```yaml")[1].split("```")[0]
    statuses = {}
    for manifest in objects(example):
        kind = manifest["kind"]
        resource = KINDS[kind].resource if kind in KINDS else resource_of(manifest)
        statuses[kind] = user("admin").request("POST", resource.path(namespace), manifest).status
    assert statuses == dict.fromkeys(["ServiceAccount", "Role", "RoleBinding", "Prometheus", "ServiceMonitor"], 201)
