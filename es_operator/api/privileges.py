"""The built-in privilege names, for catching typos in roles.

Elasticsearch accepts a role with an unknown privilege, then answers every request of its users with 400. The names are
from `GET /_security/privilege/_builtin` of 8.19 and 9.2, and include those of 6.8 and 7.17.
"""

from __future__ import annotations

from es_operator.api.security import Auth

CLUSTER_PRIVILEGES = frozenset({
    "all", "cancel_task", "create_snapshot", "cross_cluster_replication", "cross_cluster_search", "delegate_pki",
    "grant_api_key", "manage", "manage_api_key", "manage_autoscaling", "manage_behavioral_analytics", "manage_ccr",
    "manage_connector", "manage_data_frame_transforms", "manage_data_stream_global_retention", "manage_enrich",
    "manage_ilm", "manage_index_templates", "manage_inference", "manage_ingest_pipelines", "manage_logstash_pipelines",
    "manage_ml", "manage_oidc", "manage_own_api_key", "manage_pipeline", "manage_rollup", "manage_saml",
    "manage_search_application", "manage_search_query_rules", "manage_search_synonyms", "manage_security",
    "manage_service_account", "manage_slm", "manage_token", "manage_transform", "manage_user_profile",
    "manage_watcher", "monitor", "monitor_connector", "monitor_data_frame_transforms",
    "monitor_data_stream_global_retention", "monitor_enrich", "monitor_esql", "monitor_inference",
    "monitor_ml", "monitor_rollup",
    "monitor_snapshot", "monitor_stats", "monitor_text_structure", "monitor_transform", "monitor_watcher", "none",
    "post_behavioral_analytics_event", "read_ccr", "read_connector_secrets", "read_fleet_secrets", "read_ilm",
    "read_pipeline", "read_security", "read_slm", "transport_client", "write_connector_secrets",
    "write_fleet_secrets",
})  # fmt: skip
INDEX_PRIVILEGES = frozenset({
    "all", "auto_configure", "create", "create_doc", "create_index", "cross_cluster_replication",
    "cross_cluster_replication_internal", "delete", "delete_index", "index", "maintenance", "manage",
    "manage_data_stream_lifecycle", "manage_failure_store", "manage_follow_index", "manage_ilm",
    "manage_leader_index", "monitor", "none", "read", "read_cross_cluster", "read_failure_store",
    "view_index_metadata", "write",
})  # fmt: skip


def unknown_privileges(auth: Auth) -> tuple[str, ...]:
    """Return the privileges that are neither built in nor action patterns, which contain a colon."""
    unknown: list[str] = []
    for role in auth.roles:
        named = [(name, CLUSTER_PRIVILEGES) for name in role.cluster]
        named += [(name, INDEX_PRIVILEGES) for indices in role.indices for name in indices.privileges]
        unknown += (f"{name} in role {role.name}" for name, known in named if name not in known and ":" not in name)
    return tuple(dict.fromkeys(unknown))
