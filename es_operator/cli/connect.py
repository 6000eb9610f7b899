"""The HTTP port and the superuser of an Elasticsearch or OpenSearch cluster."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from common.sdk import Key
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE
from common.sdk.cli import Cluster, Endpoint, deployed_stateful_set, read_data, resource_in_effect
from es_operator.api import enterprises_v1, v1
from es_operator.auth.objects import desired_realm
from es_operator.auth.observation import ELASTIC_USER
from es_operator.client.cluster import PORT
from es_operator.cluster.state import TLS_ANNOTATION, decode_tls_config
from es_operator.workload.names import SERVING_LABEL, layout_of

if TYPE_CHECKING:
    from common.sdk.cli import Api


def endpoint(api: Api, cluster: Cluster) -> Endpoint:
    """Use the user `elastic`. A cluster without TLS has no passwords."""
    annotations = deployed_stateful_set(api, cluster)["metadata"].get("annotations", {})
    plain = Endpoint(port=PORT, example="curl {url}/_cat/nodes", preferred_pods={SERVING_LABEL: "true"})
    config = decode_tls_config(annotations, TLS_ANNOTATION)
    if not config.secured:
        return plain
    resource = resource_in_effect(cluster, v1.KIND, enterprises_v1.KIND)
    layout = layout_of(Key(cluster.kind.key, cluster.namespace, cluster.name), resource, resource.hub)
    source = desired_realm(layout, resource.hub.auth).users[ELASTIC_USER].password
    login = replace(plain, user=ELASTIC_USER, password=read_data(api, cluster, source.name, source.key)[source.key])
    if config.plain_http:
        return login
    http = read_data(api, cluster, layout.secrets.http, CERTIFICATE, CA_BUNDLE)
    return replace(login, tls=True, ca_bundle=http[CA_BUNDLE], server_certificate=http[CERTIFICATE])
