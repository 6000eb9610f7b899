"""Real nodes restore from a copy whose index triad has written."""

import json
import time
import urllib.request
from pathlib import Path

import pytest

from common.storage.backends import open_storage
from tests.integration.es_releases.conftest import HOST, TIMEOUT_SECONDS
from tests.support.es.repository import record_schedule, snapshot_name
from tests.support.job_programs import Jobs, failed_checks
from tests.support.storages import volume

pytestmark = pytest.mark.timeout(1200)


class Server:
    """Its repository is at `<name>/first`. On OpenSearch it has hashed paths, which is the default of version 3."""

    def __init__(self, node, name, folder):
        self._node = node
        self._name = name
        (settings,) = self.ask("GET", "/_nodes/settings")["nodes"].values()
        root = settings["settings"]["path"]["repo"]
        self.root = Path(root if isinstance(root, str) else root[0])
        self.root.mkdir(exist_ok=True)
        self.jobs = Jobs("es_operator", folder, volume(self.root / name), "first")
        self.register("first", **({"shard_path_type": "HASHED_PREFIX"} if "opensearch" in node.release else {}))
        open_storage(self.jobs.config).write("first/.owner.json", b'{"uid": "1"}')

    def ask(self, method, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        url = f"http://{HOST}:{self._node.port}{path}"
        request = urllib.request.Request(url, data, {"Content-Type": "application/json"}, method=method)
        with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
            return json.load(response)

    def register(self, path, **settings):
        for file in self.root.rglob("*"):  # the node runs as another user
            file.chmod(0o777)
        settings["location"] = f"{self._name}/{path}"
        self.ask("PUT", f"/_snapshot/{self._name}-{path}", {"type": "fs", "settings": settings})

    def take(self, day, path="first"):
        """Add a document, so that each snapshot has one more."""
        time.sleep(1)  # snapshots are ordered by whole seconds
        self.ask("PUT", f"/{self._name}/_doc/{day}?refresh", {f"field{day}": day})
        self.ask("POST", f"/{self._name}/_forcemerge?max_num_segments=2")
        self.ask("PUT", f"{self._snapshot(path, day)}?wait_for_completion=true", {"indices": f"{self._name}*"})
        record_schedule(open_storage(self.jobs.config), path, day)

    def delete(self, day, path="first"):
        self.ask("DELETE", self._snapshot(path, day))

    def restored(self, path):
        """Return the documents of each snapshot."""
        found = {}
        for one in self.ask("GET", f"/_snapshot/{self._name}-{path}/_all")["snapshots"]:
            day = int(one["snapshot"][6:8])
            body = {"rename_pattern": "(.+)", "rename_replacement": "restored-$1", "include_global_state": True}
            self.ask("POST", f"{self._snapshot(path, day)}/_restore?wait_for_completion=true", body)
            found[day] = sorted(int(hit["_id"]) for hit in self.ask("GET", "/restored-*/_search")["hits"]["hits"])
            self.ask("DELETE", "/" + ",".join(f"restored-{index}" for index in one["indices"]))
        return found

    def _snapshot(self, path, day):
        return f"/_snapshot/{self._name}-{path}/{snapshot_name(day)}"


def test_a_scheduled_copy_restores_what_the_original_has_expired(node, tmp_path):
    server = Server(node, "scheduled", tmp_path)
    server.ask("PUT", "/scheduled-empty")
    for day in range(1, 6):
        server.take(day)
        if day in (2, 3, 5):
            server.delete(day - 1)
        result = server.jobs.copy(server.jobs.config, "second", scheduled=True, keep=3)
        assert (result["exit"], result.get("warning")) == (0, None), result
        if day == 3:  # the repository forgets the index, which then gets another ID
            server.delete(day)
            server.register("first", **({"shard_path_type": "FIXED"} if "opensearch" in node.release else {}))
    checks = server.jobs.at(server.jobs.config, "second").verify()
    assert [result for result, _ in checks.values()] == ["OK"], checks
    assert len(list((server.root / "scheduled/second").glob("snap-*"))) == 3
    server.register("second", readonly=True)
    assert server.restored("second") == {day: list(range(1, day + 1)) for day in (3, 4, 5)}


def test_a_cluster_continues_in_the_copy_of_the_command(node, tmp_path):
    server = Server(node, "manual", tmp_path)
    server.take(1)
    if "opensearch" in node.release:
        server.register("first", shard_path_type="FIXED")
    server.ask("PUT", "/manual-later")
    server.take(2)
    assert server.restored("first") == {1: [1], 2: [1, 2]}
    assert [result for result, _ in server.jobs.verify().values()] == ["OK"]
    assert failed_checks(server.jobs.copy(server.jobs.config, "second")) == []
    server.register("second")
    server.take(3, "second")
    server.delete(2, "second")
    assert server.restored("second") == {1: [1], 3: [1, 2, 3]}
