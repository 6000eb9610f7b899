"""The `data.triad.dev/v1` ElasticsearchRehearsal."""

from __future__ import annotations

from typing import Annotated

from common.sdk import Label, RehearsalOptions, Resource, doc
from common.sdk.rehearsal import rehearsal_kind
from es_operator.api.v1 import ElasticsearchClusterSpec


class ElasticsearchRehearsalSpec(RehearsalOptions, rename="camel", frozen=True, kw_only=True):
    """The cluster to copy, and the edit to try on the copy."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster in the same namespace.")]
    template: Annotated[ElasticsearchClusterSpec, doc("The cluster's whole spec after the edit.")]


KIND = rehearsal_kind(
    Resource("data.triad.dev", "v1", "ElasticsearchRehearsal", "elasticsearchrehearsals"),
    ElasticsearchRehearsalSpec,
    "A one-time trial of an edit on a disposable copy of an Elasticsearch or OpenSearch cluster.",
    short_names=("esrehearsal",),
)
