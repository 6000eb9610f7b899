"""Which live value an unknown field keeps."""

from common.cli.preview.unknown.fields import unknown_fields
from common.cli.preview.unknown.syntax import Variables

BY_FLUX = {"metadata": {"labels": {"kustomize.toolkit.fluxcd.io/name": "apps"}}}


def kept(spec, live, **more):
    manifest = {"spec": spec}
    return [found.live for found in unknown_fields(manifest, {"spec": live, **more}, Variables(manifest))]


def test_items_are_paired_by_name():
    live = {"nodeSets": [{"name": "cold", "count": 1}, {"name": "hot-a", "count": 2}, {"name": "warm", "count": 3}]}
    spec = {"nodeSets": [{"name": "warm", "count": "${N}"}, {"name": "hot-${ZONE}"}, {"name": "new", "count": "${N}"}]}
    assert kept(spec, live) == [3, "hot-a", None]


def test_setting_is_a_variable_only_if_flux_has_replaced_it():
    spec = {"config": {"a": "${A}", "b": "$${B}", "c": "${C}"}}
    live = {"config": {"a": "1", "b": "${B}", "c": "${C}"}}
    assert kept(spec, live) == []
    assert kept(spec, live, **BY_FLUX) == ["1", "${B}"]
