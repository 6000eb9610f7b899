"""A fake of the OpenSearch APIs that an ElasticsearchConfig uses. config_scenarios.py also runs on real nodes.

The ISM plugin is not among the test images. The fake follows its documentation: it adds fields to a policy, and
rejects an update without the sequence number.
"""

import json
import re
from fnmatch import fnmatchcase
from itertools import permutations, product
from urllib.parse import parse_qs, unquote, urlsplit

from es_operator.client.cluster import Unreachable

ISM = "/_plugins/_ism/policies/"
PIPELINES = "/_ingest/pipeline/"
COMPONENTS = "/_component_template/"
TEMPLATES = "/_index_template/"
ROLE_MAPPINGS = "/_plugins/_security/api/rolesmapping/"
SETTINGS = re.compile(r"search\.max_buckets|cluster\.metadata(\.[-\w]+)+|cluster\.remote\.[-\w]+\.seeds")
BLOCKS = ("cluster.blocks.read_only", "cluster.blocks.read_only_allow_delete")


def failure(reason, status=400):
    return status, {"error": {"type": "exception", "reason": reason}}


class OpenSearch:
    opensearch = True
    transport_address = "127.0.0.1:9300"

    def __init__(self):
        self.uuid = "one"
        self.stored = {}
        self.settings = {}
        self.transient = {}
        self.writes = []
        self.loses_responses = False
        self.failing = set()
        """Requests that fail, as method and path."""

    async def snapshot(self):
        self._snapshot = (dict(self.stored), dict(self.settings))

    async def restore(self):
        self.stored, self.settings = map(dict, self._snapshot)

    async def request(self, method, path, body=None):
        status, response = await self.send(method, path, body)
        assert status == 200, response
        return response

    async def send(self, method, target, body=None, timeout=None):
        url = urlsplit(target)
        path = unquote(url.path)
        if f"{method} {path}" in self.failing:
            return failure("unavailable", 503)
        if method != "GET" and self._is_blocked(body if path == "/_cluster/settings" else {}):
            return failure("blocked by: [FORBIDDEN/6/cluster read-only (api)];", 403)
        if path == "/_cluster/settings":
            return self._update_settings(body or {})
        assert path.startswith((ISM, PIPELINES, COMPONENTS, TEMPLATES, ROLE_MAPPINGS)), path
        name = path.rpartition("/")[2]
        if method == "GET":
            return self._get(path, name)
        self.writes.append(f"{method} {name}")
        return self._delete(path, name) if method == "DELETE" else self._put(path, name, parse_qs(url.query), body)

    def _is_blocked(self, update):
        changes = [change for values in update.values() for change in values.items()]
        lifts = len(changes) == 1 and changes[0] in product(BLOCKS, (None, False, "false"))
        return not lifts and any("true" in (self.settings.get(name), self.transient.get(name)) for name in BLOCKS)

    def _update_settings(self, update):
        values = update.get("persistent", {})
        if unknown := [name for name in values if not SETTINGS.fullmatch(name) and name not in BLOCKS]:
            return failure(f"persistent setting {unknown}, not recognized")
        self.settings = _stored(self.settings | values)
        self.transient = _stored(self.transient | update.get("transient", {}))
        return 200, {"persistent": self.settings, "transient": self.transient}

    def _get(self, path, name):
        if (found := self.stored.get(path)) is None:
            return 404, {}
        if path.startswith((COMPONENTS, TEMPLATES)):
            kind = path.split("/")[1].removeprefix("_")
            return 200, {f"{kind}s": [{"name": name, kind: found}]}
        return 200, found if path.startswith(ISM) else {name: found}

    def _delete(self, path, name):
        if path.startswith(COMPONENTS) and any(name in body.get("composed_of", ()) for body in self.stored.values()):
            return failure("still in use by index templates")
        return (404 if self.stored.pop(path, None) is None else 200), {}

    def _put(self, path, name, query, body):
        if error := self._validate(path, body):
            return failure(error)
        if path.startswith(ISM):
            found = self.stored.get(path)
            if found and query != {"if_seq_no": [str(found["_seq_no"])], "if_primary_term": ["1"]}:
                return failure("already exists", 409)
            added = {"policy_id": name, "last_updated_time": len(self.writes), "error_notification": None}
            body = {"_seq_no": len(self.writes), "_primary_term": 1, "policy": body["policy"] | added}
        self.stored[path] = body
        if self.loses_responses:
            raise Unreachable(path)
        return 200, {}

    def _validate(self, path, body):
        if path.startswith(PIPELINES) and "processors" not in body:
            return "[processors] required property is missing"
        if unknown := set(re.findall(r'"type": "(\w+)"', json.dumps(body))) - {"keyword", "text"}:
            return f"No handler for type {unknown}"
        if any(f"{COMPONENTS}{name}" not in self.stored for name in body.get("composed_of", ())):
            return "specifies component templates that do not exist"
        if any(_conflict(body, other) for other_path, other in self.stored.items() if other_path != path):
            return "has index patterns matching patterns from existing templates that have the same priority"
        return ""


def _stored(settings):
    kept = ((name, value) for name, value in settings.items() if value is not None)
    return {name: value if isinstance(value, str | list) else json.dumps(value) for name, value in kept}


def _conflict(one, other):
    pairs = product(one.get("index_patterns", ()), other.get("index_patterns", ()))
    overlap = any(fnmatchcase(a.replace("*", ""), b) for pair in pairs for a, b in permutations(pair))
    return overlap and one.get("priority", 0) == other.get("priority", 0)
