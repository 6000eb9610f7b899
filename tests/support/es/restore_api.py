"""A fake of the checks that Elasticsearch and OpenSearch make before a restore, as strict as the real ones.

It follows RestoreService and SnapshotUtils of both, and SnapshotRestoreEvaluator of OpenSearch's security plugin. A
snapshot is an entry of the list API, plus what that API does not show: `write_aliases`, by index.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

from es_operator.api.versions import Version

UNREMOVABLE_SETTINGS = {"index.number_of_shards", "index.number_of_replicas", "index.auto_expand_replicas"}
NO_HANDLER = 405, {"error": "Incorrect HTTP method for uri", "status": 405}


class Rejected(Exception):
    """The status, type and reason of an error response."""


@dataclass
class Target:
    """The cluster that a snapshot is restored into."""

    version: Version = field(default_factory=lambda: Version(8, 19, 0))
    indices: set[str] = field(default_factory=set)
    """The open indices that are not system indices."""
    system: dict[str, str] = field(default_factory=dict)
    """The feature of each system index."""
    write_aliases: dict[str, str] = field(default_factory=dict)
    """By index."""
    arriving: list[str] = field(default_factory=list)
    """Indices that the node creates just before it handles a restore request, one per request."""
    features: tuple[str, ...] = ("geoip", "kibana", "security", "tasks")
    has_migration_api: bool = True
    protected: tuple[str, ...] | None = None
    """The patterns of the indices that OpenSearch's security plugin protects; None without the plugin."""
    known_settings: tuple[str, ...] = ("cluster.",)
    """The prefixes of the cluster settings that exist."""
    settings: dict[str, Any] = field(default_factory=dict)
    snapshot_policies: dict[str, Any] = field(default_factory=dict)
    deleted: list[str] = field(default_factory=list)
    """The system indices that restores have deleted."""

    def metadata(self, restored: Iterable[str], closed: Collection[str]) -> dict[str, Any]:
        """Return the indices as the cluster state shows them."""
        return {
            name: {
                "state": "close" if name in closed else "open",
                "system": name in self.system,
                "aliases": [self.write_aliases[name]] if name in self.write_aliases else [],
            }
            for name in (*self.indices, *self.system, *restored, *closed)
        }

    def answer(self, method: str, parts: list[str], body: Any) -> tuple[int, Any] | None:
        """Answer the requests that only some versions and plugins know. Return None for any other."""
        match method, parts:
            case "GET", ["_features"] if self.version.has_feature_states:
                return 200, {"features": [{"name": name} for name in self.features]}
            case "GET", ["_migration", "system_features"] if self.has_migration_api:
                owned = {f: [{"index": i} for i, owner in self.system.items() if owner == f] for f in self.features}
                return 200, {"features": [{"feature_name": f, "indices": indices} for f, indices in owned.items()]}
            case "GET", ["_plugins", "_security", "health"] if self.protected is not None:
                return 200, {"status": "UP"}
            case "GET", ["_features" | "_migration" | "_plugins", *_]:
                return NO_HANDLER
            case "GET", ["_slm", "policy"]:
                return 200, dict(self.snapshot_policies)
            case "DELETE", ["_slm", "policy", name]:
                return 200, self.snapshot_policies.pop(name)
            case "GET", [_, "_search"]:
                return 200, {"hits": {"hits": []}}
            case "GET", ["_cluster", "settings"]:
                return 200, {"persistent": {name: value for name, value in self.settings.items() if value is not None}}
            case "PUT", ["_cluster", "settings"]:
                if not all(name.startswith((*self.known_settings, "archived.")) for name in body["persistent"]):
                    return 400, {"error": {"type": "illegal_argument_exception", "reason": "not recognized"}}
                self.settings |= body["persistent"]
                return 200, {"acknowledged": True}
        return None

    def restore(self, snapshot: Mapping[str, Any], body: Mapping[str, Any], restored: Collection[str]) -> list[str]:
        """Return the names of the restored indices. Raises Rejected, and then changes nothing."""
        self.indices.update(self.arriving[:1])
        del self.arriving[:1]
        if fixed := sorted(UNREMOVABLE_SETTINGS.intersection(body.get("ignore_index_settings", ()))):
            raise Rejected(500, "snapshot_restore_exception", f"cannot remove setting [{fixed[0]}] on restore")
        features = self._feature_states(snapshot, body)
        of_features = {index: name for name, indices in features.items() for index in indices}
        selected = self._selected(snapshot, body["indices"].split(","))
        if self.protected is not None and (
            body["include_global_state"] or any(fnmatchcase(i, p) for i in selected for p in self.protected)
        ):
            raise Rejected(403, "security_exception", "no permissions for [] and User [name=operator]")
        pattern = body.get("rename_pattern")
        replacement = body.get("rename_replacement", "").replace("$", "\\")
        names = {re.sub(pattern, replacement, i) if pattern else i for i in selected - set(of_features)}
        kept = {index: name for index, name in self.system.items() if name not in features}
        existing = {*self.indices, *kept, *restored} - {i for i in self.system if i not in kept}
        if taken := sorted((names | set(of_features)) & existing):
            reason = f"cannot restore index [{taken[0]}] because an open index with same name already exists"
            raise Rejected(500, "snapshot_restore_exception", reason)
        live = {alias for index, alias in self.write_aliases.items() if index in existing}
        for index, alias in snapshot.get("write_aliases", {}).items():
            if index in selected and alias in live and body.get("include_aliases", True):
                raise Rejected(500, "illegal_state_exception", f"alias [{alias}] has more than one write index")
        self.deleted += sorted(self.system.keys() - kept.keys())
        self.system = kept | of_features
        return sorted({*names, *of_features})

    def _feature_states(self, snapshot: Mapping[str, Any], body: Mapping[str, Any]) -> dict[str, list[str]]:
        if not self.version.has_feature_states:
            if "feature_states" in body:
                raise Rejected(400, "illegal_argument_exception", "Unknown parameter feature_states")
            return {}
        stored = {state["feature_name"]: state["indices"] for state in snapshot.get("feature_states", [])}
        asked = body.get("feature_states") or (list(stored) if body["include_global_state"] else [])
        if asked == ["none"]:
            return {}
        if missing := [name for name in asked if name not in stored or name not in self.features]:
            raise Rejected(500, "snapshot_restore_exception", f"requested feature states {missing} are not present")
        return {name: stored[name] for name in asked}

    def _selected(self, snapshot: Mapping[str, Any], terms: list[str]) -> set[str]:
        streams = self._filter(snapshot.get("data_streams", []), terms)
        backing = [i for i in snapshot["indices"] for stream in streams if i.startswith(f".ds-{stream}-2")]
        available = snapshot["indices"]
        if self.version >= Version(8, 0, 0):
            system = {index for state in snapshot.get("feature_states", []) for index in state["indices"]}
            if system.intersection(terms):
                reason = "system indices can only be restored as part of a feature state"
                raise Rejected(400, "illegal_argument_exception", reason)
            available = [index for index in available if index not in system]
        return self._filter(available, [*(term for term in terms if term not in streams), *backing])

    def _filter(self, available: Collection[str], terms: list[str]) -> set[str]:
        """Apply the terms in order. `*` matches hidden indices too."""
        if self.version.is_opensearch:
            terms = sorted(terms, key=lambda term: term.startswith("-"))
        found = set(available) if not terms or terms[0].startswith("-") else set()
        for term in terms:
            matched = {name for name in available if fnmatchcase(name, term.removeprefix("-"))}
            found = found - matched if term.startswith("-") else found | matched
        return found
