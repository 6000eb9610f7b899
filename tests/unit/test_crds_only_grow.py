"""The current CRDs accept everything that the CRDs of each release accepted.

New CRDs and fields need no change here: they enter the baseline of the next release (tests/upgrade/baseline.py).
"""

from re import _parser

import pytest

from common.resources.class_merge import value_at_path
from common.resources.compatibility import breaking_changes
from common.resources.crd import REVISION, build_crds
from common.resources.schema import structural_schema
from tests.upgrade.baseline import CRDS, load_operator, read_lines, without_descriptions
from tests.upgrade.release import RELEASES

# The operator keeps a server at the version that it runs. A stored default would pin new servers to 3.5, and a newer
# one would upgrade a server whenever its manifest is applied again. Stored resources keep their value.
# The API server replaces a null spec.shards with its default, which is also how the operator reads it.
INTENDED = {
    f"{plural}.monitoring.coreos.com": {
        f"{version}.spec.version: default v3.5.0 became nothing",
        f"{version}.spec.shards: null is refused now",
    }
    for plural, version in (("prometheuses", "v1"), ("prometheusagents", "v1alpha1"))
}
# A stored default would hide that of a class. The operator has the same one, and stored resources keep their value.
for plural, version in (
    ("prometheuses", "v1"),
    ("prometheusagents", "v1alpha1"),
    ("alertmanagers", "v1"),
    ("thanosrulers", "v1"),
):
    INTENDED.setdefault(f"{plural}.monitoring.coreos.com", set()).add(
        f"{version}.spec.replicas: default 1 became nothing"
    )
DAYS_AND_WEEKS = ("maxAge", "validity", "autoCompactionRetention")


def widened(node, name=""):
    """Add to a released schema the units d and w, IPv6 in URLs, and the maximum lengths that its patterns imply."""
    if isinstance(node, list):
        return [widened(item) for item in node]
    if name == "rule" and str(node).startswith("self.nodeSets."):  # the field was required
        return f"!has(self.nodeSets) || {node}"
    if isinstance(node, str):
        return node.replace("%+=?&~]", r"%+=?&~\[\]]")
    if not isinstance(node, dict):
        return node
    node = {key: widened(value, key) for key, value in node.items()}
    if isinstance(pattern := node.get("pattern"), str):
        node.setdefault("maxLength", _parser.parse(pattern).getwidth()[1])
        if name in DAYS_AND_WEEKS:
            node["pattern"] = pattern.replace("|h)", "|h|d|w)")
    return node


@pytest.mark.parametrize("path", sorted(CRDS.glob("*/*.jsonl")), ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_crds_have_no_breaking_changes(path):
    operator = load_operator(path.stem)
    today = {crd["metadata"]["name"]: crd for crd in build_crds((*operator.kinds, *operator.dependents))}
    released = read_lines(path)
    assert released
    for before in released:
        name = before["metadata"]["name"]
        assert name in today, f"CRD {name} was removed"
        assert set(breaking_changes(widened(before), today[name])) <= INTENDED.get(name, set())


@pytest.mark.parametrize("operator", ["etcd_operator", "es_operator", "prom_operator"])
def test_a_crd_that_has_changed_since_the_last_release_has_a_higher_revision(operator):
    """Otherwise the released operator could replace it, and the API server would drop the new fields."""
    declared = load_operator(operator)
    today = {crd["metadata"]["name"]: crd for crd in build_crds((*declared.kinds, *declared.dependents))}
    for before in read_lines(CRDS / list(RELEASES)[-1] / f"{operator}.jsonl"):
        after = without_descriptions(today[before["metadata"]["name"]])
        old, new = (int(crd["metadata"]["annotations"][REVISION]) for crd in (before, after))
        assert after["spec"] == before["spec"] or new > old, before["metadata"]["name"]


@pytest.mark.parametrize("path", sorted(CRDS.glob("e8eea342/*.jsonl")), ids=lambda path: path.stem)
def test_a_default_that_is_not_stored_never_changes(path):
    """A change would resize every cluster that leaves the field unset."""
    released = {crd["metadata"]["name"]: crd["spec"]["versions"][0] for crd in read_lines(path)}
    for kind in (kind for kind in load_operator(path.stem).kinds if kind.classes):
        spec = released[kind.resource.qualified_name]["schema"]["openAPIV3Schema"]["properties"]["spec"]
        for field in kind.classes.unstored_defaults:
            default = f"properties.{field.replace('.', '.properties.')}.default"
            assert value_at_path(structural_schema(kind.spec), default) == value_at_path(spec, default) is not None
