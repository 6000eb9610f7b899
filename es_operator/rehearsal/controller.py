"""What the core's reconciler of an ElasticsearchRehearsal needs to know about Elasticsearch and OpenSearch."""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager

from msgspec.structs import replace

from common.sdk import CustomResource, JsonDict, JsonMapping, Reason, Refused, World
from common.sdk.certificates import CA_BUNDLE
from common.sdk.control import resource_key
from common.sdk.rehearsal import CheckAccess, RehearsalApplication, rehearsal_reconciler
from es_operator.api import enterprises_v1, v1, v1_rehearsal
from es_operator.api.plain_spec import plain_spec
from es_operator.api.versions import parse_versions
from es_operator.auth.observation import ELASTIC_USER
from es_operator.backup.objects import job_pod_template
from es_operator.client.cluster import PORT, Client, RequestFailed, Unauthorized, Unreachable, connect
from es_operator.client.credentials import PASSWORD_KEY
from es_operator.client.rehearsal import read_data, shard_failure
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe import current_credentials, current_tls_config, ready_addresses
from es_operator.cluster.observe_cache import observe_cached
from es_operator.config.observe import CLUSTER_NOT_READY, CLUSTER_UNREACHABLE
from es_operator.rehearsal.act import carry_over
from es_operator.rehearsal.comparison import compare, summarize
from es_operator.rehearsal.observe import destinations, observe_original, restored_backup, running_spec
from es_operator.rehearsal.spec import isolate
from es_operator.repositories.controller_access import cached_blocker
from es_operator.restore.downloads import downloads
from es_operator.tls.objects import service_name
from es_operator.workload.names import OPERATOR
from es_operator.workload.observe import parse_exit_error

CA_DIRECTORY = "/var/run/secrets/elasticsearch"
_REQUEST_ERRORS = (Unreachable, Unauthorized, RequestFailed)


def _observe(cluster: CustomResource, world: World) -> Observation:
    return observe_cached(resource_key(cluster), cluster, world)


@asynccontextmanager
async def _connect(cluster: CustomResource, world: World, *, superuser: bool = False) -> AsyncIterator[Client]:
    """The operator's own user may not read documents, so a search of the copy needs its `superuser`."""
    observed = _observe(cluster, world)
    addresses = ready_addresses(observed, world)
    if not addresses:
        raise Unreachable(f"no pod of {cluster.metadata.name} is ready")
    credentials = await current_credentials(observed.key, cluster, world)
    if superuser and credentials is not None:
        secret = await world.secret(observed.key.namespace, observed.layout.secrets.elastic_user)
        if secret is None:
            raise Unreachable(f"the password of {ELASTIC_USER} has not been generated yet")
        credentials = replace(credentials, user=ELASTIC_USER, password=secret.data[PASSWORD_KEY].decode())
    async with connect(addresses, credentials) as client:
        yield client


async def prepare(original: CustomResource, copy: CustomResource, world: World) -> Sequence[str] | Reason:
    """Carry over the global state. An original that is only restarting is waited for."""
    observed = _observe(original, world)
    crashes = bool(observed.pods) and all(pod.failure_reason or pod.exit_error for pod in observed.pods)
    if crashes or observed.operations.hibernation.stopped:
        return ["The original is not running, so the copy lacks its persistent settings, templates and pipelines"]
    try:
        async with _connect(original, world) as source, _connect(copy, world) as target:
            return await carry_over(source, target)
    except _REQUEST_ERRORS as error:
        return Reason(CLUSTER_UNREACHABLE, f"Waiting to copy the original's settings and templates: {error}")


async def fingerprint(copy: CustomResource, before: JsonMapping | None, world: World) -> JsonDict | Reason:
    """Summarize the data. Raises Refused if the image has another version than the spec."""
    observed = _observe(copy, world)
    try:
        async with _connect(copy, world, superuser=True) as client:
            versions = parse_versions(node.version for node in await client.nodes())
            if len(versions) != observed.layout.size:
                return Reason(CLUSTER_NOT_READY, "Waiting for every node of the copy to join")
            if other := next((version for version in versions if version != observed.version), None):
                message = f"The copy runs {other}, but spec.version is {observed.version}. Set a matching image."
                raise Refused("RestoreFailed" if before is None else "EditFailed", message)
            return summarize(await read_data(client, versions[0]))
    except _REQUEST_ERRORS as error:
        return Reason(CLUSTER_UNREACHABLE, f"The data of the copy cannot be read: {error}")


async def diagnose(copy: CustomResource, world: World) -> str:
    """Return why a red copy will stay red. It is also red whenever a node without replicas restarts."""
    if copy.status.get("health") != "red":
        return ""
    try:
        async with _connect(copy, world) as client:
            return await shard_failure(client)
    except _REQUEST_ERRORS:
        return ""


def check_access(copy: CustomResource, world: World) -> CheckAccess:
    """Give the check the copy's URL, superuser and CA."""
    observed = _observe(copy, world)
    tls = current_tls_config(observed, world)
    secrets = observed.layout.secrets
    url = f"{'https' if tls.https else 'http'}://{service_name(observed.key, observed.layout)}:{PORT}"
    env: list[JsonMapping] = [{"name": "ELASTICSEARCH_URL", "value": url}]
    if tls.secured:
        password = {"secretKeyRef": {"name": secrets.elastic_user, "key": PASSWORD_KEY}}
        env.append({"name": "ELASTICSEARCH_USERNAME", "value": ELASTIC_USER})
        env.append({"name": "ELASTICSEARCH_PASSWORD", "valueFrom": password})
    if tls.https:
        env.append({"name": "ELASTICSEARCH_CA_FILE", "value": f"{CA_DIRECTORY}/{CA_BUNDLE}"})
    ca = {"secretName": secrets.http, "items": [{"key": CA_BUNDLE, "path": CA_BUNDLE}]}
    return CheckAccess(
        env=env,
        volumes=[{"name": "elasticsearch-ca", "secret": ca}] if tls.https else [],
        mounts=[{"name": "elasticsearch-ca", "mountPath": CA_DIRECTORY, "readOnly": True}] if tls.https else [],
        pod_template=job_pod_template(observed.hub),
    )


APPLICATION = RehearsalApplication(
    operator=OPERATOR,
    kind=v1_rehearsal.KIND,
    cluster_kinds=(v1.KIND, enterprises_v1.KIND),
    current_spec=running_spec,
    plain_spec=plain_spec,
    version=lambda spec: spec["version"],
    source=observe_original,
    destinations=destinations,
    downloads=downloads,
    isolate=isolate,
    restored=restored_backup,
    prepare=prepare,
    fingerprint=fingerprint,
    diagnose=diagnose,
    compare=compare,
    check_access=check_access,
    server_error=parse_exit_error,
    blocker=cached_blocker,
)
RECONCILER = rehearsal_reconciler(APPLICATION)
