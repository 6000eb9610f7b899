"""The chart's RBAC and admission policies on a real API server, installed with watchNamespaces. No operator runs."""

import uuid
from contextlib import ExitStack, closing

import pytest
from kubernetes.config import new_client_from_config

from common.resources.crd import build_crds
from deploy.install.cluster import Cluster
from tests.integration.tenancy.chart import POLICIES, ROLES, objects, render
from tests.integration.tenancy.kinds import GUARDED, KINDS, VERSIONS
from tests.integration.tenancy.users import User, binding, rbac
from tests.support.waiting import eventually

GRANTS = ("select-namespaces", "scrape-namespaces", "use-server-credentials", "import-clusters")
EQUIVALENT_RIGHTS = [
    {"apiGroups": [""], "resources": ["secrets"], "verbs": ["get"]},
    {"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]},
    {"apiGroups": ["storage.k8s.io"], "resources": ["storageclasses"], "verbs": ["create"]},
    {"apiGroups": ["cert-manager.io"], "resources": ["certificates"], "verbs": ["create"]},
]


@pytest.fixture(scope="package")
def namespace():
    return f"tenancy-{uuid.uuid4().hex[:8]}"


@pytest.fixture(scope="package")
def install(kubeconfig, namespace):
    """Applies manifests, and deletes them after the last test. Registers the CRDs that are missing."""
    with closing(Cluster(kubeconfig)) as cluster, ExitStack() as cleanup:

        def apply(*manifests):
            for manifest in manifests:
                cluster.apply(manifest, namespace)
                cleanup.callback(cluster.delete_manifest, manifest, namespace)

        def exists(crd):
            return cluster.get(crd["apiVersion"], crd["kind"], None, crd["metadata"]["name"])

        missing = [crd for crd in build_crds(VERSIONS) if not exists(crd)]
        cleanup.callback(eventually, lambda: not any(map(exists, missing)), seconds=60)
        apply(*missing)
        yield apply


@pytest.fixture(scope="package")
def user(kubeconfig, namespace, install):
    """Return a function that impersonates a named user in the watched namespace."""
    operators = f"{namespace}-operators"
    prefix = f"triad.{operators}.triad"
    tenant = ["admin", f"{prefix}.edit-alertmanagerconfigs"]
    roles = {name: [name] for name in ("view", "edit", "admin")}
    roles |= {"tenant": tenant, "privileged": tenant}
    roles |= {grant: [*tenant, f"{prefix}.{grant}"] for grant in GRANTS}
    chart = render(POLICIES, ROLES, "rbac.yaml", namespace=operators, values=[f"watchNamespaces={{{namespace}}}"])

    install(*({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in (namespace, operators)))
    install(*(binding(name, role) for name, bound in roles.items() for role in bound))
    install(rbac("ClusterRole", namespace, rules=EQUIVALENT_RIGHTS))
    install(binding("privileged", namespace, "ClusterRoleBinding"))
    install(*objects(chart))

    api = new_client_from_config(kubeconfig)
    with closing(api.rest_client):

        def named(name):
            return User(api, name, namespace)

        wait_until_enforced(named)
        yield named


def wait_until_enforced(user):
    """The API server picks up CRDs, aggregated roles and policies asynchronously."""
    tenant = user("tenant")
    paths = [kind.resource.path(tenant.namespace) for kind in KINDS.values()]
    eventually(lambda: all(user("edit").request("GET", path).status == 200 for path in paths))
    eventually(lambda: user("view").request("GET", paths[0]).status == 200)
    probes = {policy: (kind, spec) for policy, kind, _, spec in GUARDED}
    probes["inline-tokens"] = ("Prometheus", {"remoteWrite": [{"url": "http://a.invalid", "bearerToken": "example"}]})

    def pending():
        responses = {policy: tenant.create(*probe) for policy, probe in probes.items()}
        return {policy: response for policy, response in responses.items() if policy not in str(response)}

    eventually(lambda: not pending(), pending)
