"""Recognizes the manifests of the operators and charts that users come from."""

from __future__ import annotations

import re

from common.manifests.document import Document, Finding, value_at

MIGRATION_PAGE = "docs/migrating.md"
_GROUPS = {
    "elasticsearch.k8s.elastic.co": "ECK",
    "kibana.k8s.elastic.co": "ECK",
    "opensearch.opster.io": "the OpenSearch operator",
    "opensearch.org": "the OpenSearch operator",
    "druid.gardener.cloud": "etcd-druid",
}
_BITNAMI_IMAGE = re.compile(r"(?:^|/)bitnami\w*/(?:etcd|elasticsearch|opensearch)(?:[:@]|$)")


def predecessor(document: Document) -> Finding | None:
    """Return a warning that points to the migration page, if the document is one of those."""
    owner = _GROUPS.get(document.api_version.partition("/")[0])
    containers = value_at(document.object, "spec", "template", "spec", "containers")
    images = [value_at(container, "image") for container in containers] if isinstance(containers, list) else []
    images.append(value_at(document.object, "image", "repository"))  # the values of a chart
    if owner is None and any(_BITNAMI_IMAGE.search(str(image)) for image in images):
        owner = "Bitnami's chart"
    message = f"This manifest is for {owner}, and triad does not read it. To move the cluster, see {MIGRATION_PAGE}"
    return None if owner is None else document.finding("kind", "", message, error=False)
