"""Only a script that does nothing but install plugins becomes spec.plugins."""

import pytest

from tests.support.es.migration import add_eck_init_container, migrate

INSTALL = "bin/elasticsearch-plugin install"


def converted(script):
    return migrate("eck", lambda source: add_eck_init_container(source, "install", script))[1]


@pytest.mark.parametrize(
    "script",
    [
        f"{INSTALL} --batch \"a\" 'b'",
        f"#!/bin/sh\nset -euo pipefail\n{INSTALL} -b a &&\n{INSTALL} \\\n b\n",
        f"bin/elasticsearch-plugin remove --purge a; {INSTALL} a b",
        f"set -e; {INSTALL} a; {INSTALL} b",
    ],
)
def test_plain_installs_are_converted(script):
    migration = converted(script)
    assert migration.manifest["spec"]["plugins"] == ["a", "b"]
    assert migration.blockers == []
    assert INSTALL not in str(migration)


@pytest.mark.parametrize(
    "script",
    [
        f"for p in a b; do {INSTALL} $p; done",
        f"{INSTALL} a\ntouch config/file",
        f"bin/elasticsearch-plugin remove b; {INSTALL} a",
        f"{INSTALL} a || true",
        f"{INSTALL} a; # ; {INSTALL} b",
        f"{INSTALL} file:///mnt/a.zip",
        f"{INSTALL} 'a",
    ],
)
def test_any_other_script_is_kept_and_blocks(script):
    migration = converted(script)
    spec = migration.manifest["spec"]
    assert "plugins" not in spec
    assert spec["nodeSets"][0]["podTemplate"]["spec"]["initContainers"][0]["command"][2] == script
    assert "cannot be converted" in migration.blockers[0]
