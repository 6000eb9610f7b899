"""The `data.triad.dev/v1` ElasticsearchConfig."""

from __future__ import annotations

from typing import Annotated

from msgspec import Meta, Struct

from common.sdk import Column, Conditions, Embedded, Kind, Label, ObservedGeneration, Readiness, Resource, doc
from common.sdk.resources import AGE_COLUMN

_ATOMIC = Meta(extra_json_schema={"x-kubernetes-map-type": "atomic"})
"""Otherwise server-side apply turns a map that an edit has emptied into null, and then rejects that."""
Bodies = Annotated[dict[str, Embedded], _ATOMIC]
"""Request bodies of the REST API, by the name in their path."""


class ElasticsearchConfigSpec(Struct, rename="camel", frozen=True, kw_only=True):
    """The items to keep in a cluster. Each is the JSON that the cluster's own API takes."""

    cluster_name: Annotated[Label, doc("Name of the Elasticsearch cluster in the same namespace.")]
    cluster_settings: Annotated[Embedded, _ATOMIC, doc("Persistent cluster settings, with flat or nested keys.")] = {}
    remote_clusters: Annotated[Bodies, doc("The settings below cluster.remote.NAME, by name.")] = {}
    lifecycle_policies: Annotated[Bodies, doc("ILM policies or, for OpenSearch, ISM policies, by name.")] = {}
    ingest_pipelines: Annotated[Bodies, doc("Ingest pipelines, by name.")] = {}
    component_templates: Annotated[Bodies, doc("Component templates, by name.")] = {}
    index_templates: Annotated[Bodies, doc("Composable index templates, by name.")] = {}
    role_mappings: Annotated[Bodies, doc("Role mappings, by name. For OpenSearch, that is the role's name.")] = {}
    adopt_existing: Annotated[
        bool, doc("Overwrite items that exist already. The operator never deletes those. Defaults to false.")
    ] = False


class ItemStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """An item that does not match the spec."""

    field: Annotated[str, doc("The item, such as spec.indexTemplates[logs].")]
    reason: Annotated[
        str,
        doc("Applying, NameTaken, ItemInvalid, ItemRejected, SettingOverridden, DependencyFailed or DeletionBlocked."),
    ] = ""
    message: Annotated[str, doc("What is wrong, in the words of the cluster if it rejected the item.")] = ""


class ElasticsearchConfigStatus(Struct, rename="camel", frozen=True, kw_only=True):
    """Observed state of the items."""

    synced: Annotated[str, doc("Items that match the spec out of all in it, such as 4/5.")] = ""
    items: Annotated[list[ItemStatus], doc("The items that do not match, and those that wait to be deleted.")] = []
    conditions: Conditions = []
    observed_generation: ObservedGeneration = 0


KIND = Kind(
    resource=Resource("data.triad.dev", "v1", "ElasticsearchConfig", "elasticsearchconfigs"),
    spec=ElasticsearchConfigSpec,
    status=ElasticsearchConfigStatus,
    singular="elasticsearchconfig",
    short_names=("esconfig",),
    categories=("triad",),
    columns=(Column("Cluster", ".spec.clusterName"), Column("Synced", ".status.synced"), AGE_COLUMN),
    family="config",
    revision=3,
    doc="Settings, templates, pipelines, policies and role mappings inside an Elasticsearch cluster.",
    readiness=Readiness(
        stalled=frozenset({"ItemInvalid", "ItemRejected", "NameTaken", "SettingOverridden"}), conditions=("Synced",)
    ),
    auxiliary=True,
)
