"""A fake cluster with several repositories, whose snapshots hold its open indices, as before Elasticsearch 8.

tests/integration/es_releases/test_recovery.py checks what it assumes against real nodes.
"""

import json
from collections import defaultdict

from common.features.backups.coverage import in_scope
from tests.support.es.snapshot_api import DONE, Elasticsearch, error


class RecoveryApi(Elasticsearch):
    def __init__(self, *indices):
        super().__init__("s3-a")
        self.target.indices = set(indices)
        self.stored = defaultdict(dict)
        """The snapshots by bucket and base path."""
        self.origins = {}
        """The snapshot of each restored index."""
        self.restarted = False
        """Whether the nodes have forgotten their recoveries."""
        self.uuid = "new"
        self.created = dict.fromkeys(indices, int(self.clock) * 1000)
        """Any other index was created just now."""
        self.aliases = {}
        """By index, the aliases that name no write index."""
        self.starting = set()
        """The indices whose primary is recovering from its disk, until the next request for the health."""
        self.writes = {}
        """By index, the number of documents that clients have written to its started shards."""
        self.mounted = set()
        """The indices that are searchable snapshots."""

    def successor(self):
        """Return an empty cluster with the same buckets."""
        new = RecoveryApi()
        new.stored = self.stored
        new.clock = self.clock + 60
        return new

    def _answer(self, method, parts, body):
        if parts[0] == "_snapshot" and parts[1] in self.repositories:
            settings = self.repositories[parts[1]]["settings"]
            self.snapshots = self.stored[settings["bucket"], settings["base_path"]]
        if method == "DELETE" and len(parts) == 1:
            del self.restored[parts[0]], self.origins[parts[0]]
            self.damaged.discard(parts[0])
            return 200, DONE
        if parts[1:] == ["_stats", "indexing"]:
            counters = {"index_total": self.writes.get(parts[0], 0), "delete_total": 0}
            return 200, {"_all": {"total": {"indexing": counters}}}
        if parts == ["_ilm", "stop"]:
            return 200, DONE
        if parts == ["_aliases"]:
            for action in body["actions"]:
                self.aliases[action["remove"]["index"]].remove(action["remove"]["alias"])
            return 200, DONE
        return super()._answer(method, parts, body)

    def _asked(self, parts):
        answer = super()._asked(parts)
        if parts == ["_cluster", "state", "version"]:
            answer["cluster_uuid"] = self.uuid
        if parts == ["_cluster", "health"]:
            answer["initializing_shards"] = len(self.starting)
            self.starting = set()
        if "routing_table" in answer:
            shards = {"shards": {"0": [{"primary": True, "state": "INITIALIZING"}]}}
            answer["routing_table"]["indices"] |= dict.fromkeys(self.starting, shards)
        if parts == ["_recovery"]:
            for name, index in answer.items():
                (shard,) = index["shards"]
                shard["source"] = {} if self.restarted else shard["source"] | {"snapshot": self.origins[name]}
        for name, index in answer.get("metadata", {}).get("indices", {}).items():
            created = 1 if name in self.restored else self.created.get(name, int(self.clock + 1) * 1000)
            index["aliases"] += self.aliases.get(name, [])
            index["settings"] = {"index": {"creation_date": str(created)}}
            if name in self.mounted:
                index["settings"]["index"]["store.type"] = "snapshot"
        return answer

    def _take(self, name, body):
        if len(json.dumps(body.get("metadata"), separators=(",", ":"), ensure_ascii=False).encode()) > 1024:
            return error(400, "action_request_validation_exception", "metadata must be smaller than 1024 bytes")
        answer = super()._take(name, body)
        opened = {*self.target.indices, *self.restored} - self.closed
        terms = body["indices"].split(",")
        by_alias = {one for one in opened if set(terms).intersection(self.aliases.get(one, ()))}
        self.snapshots[name]["indices"] = sorted(one for one in opened if in_scope(one, terms) or one in by_alias)
        self.snapshots[name]["aliases"] = dict(self.aliases)
        self.snapshots[name]["write_aliases"] = dict(self.target.write_aliases)
        return answer

    def _restore(self, repository, name, body):
        answer = super()._restore(repository, name, body)
        aliases = self.snapshots[name]["write_aliases"] if body.get("include_aliases", True) else {}
        for index in self.restored.keys() - self.origins.keys():
            self.origins[index] = name
            if body.get("include_aliases", True):
                self.aliases[index] = list(self.snapshots[name]["aliases"].get(index, ()))
            if index in aliases:
                self.target.write_aliases[index] = aliases[index]
        return answer
