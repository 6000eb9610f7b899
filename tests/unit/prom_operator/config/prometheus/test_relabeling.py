import pytest

from common.workload.version import Version
from prom_operator.api.shared import RelabelConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.prometheus.relabeling import check_generated, steps

V3 = Version(3, 5, 0)
V3_1 = Version(3, 1, 0)
V2 = Version(2, 30, 0)


@pytest.mark.parametrize(
    ("given", "written"),
    [
        (
            RelabelConfig(target_label="a", replacement="b"),
            {"target_label": "a", "replacement": "b", "action": "replace"},
        ),
        (RelabelConfig(action="LabelDrop", regex="x.*"), {"action": "labeldrop", "regex": "x.*"}),
        (
            RelabelConfig(source_labels=("a",), action="hashmod", modulus=2, target_label="h"),
            {"source_labels": ["a"], "target_label": "h", "modulus": 2, "action": "hashmod"},
        ),
        (
            RelabelConfig(source_labels=("a.b",), action="keep", regex="x"),
            {"source_labels": ["a.b"], "regex": "x", "action": "keep"},
        ),
        (
            RelabelConfig(source_labels=("a",), target_label="b", action="keepequal"),
            {"source_labels": ["a"], "target_label": "b", "action": "keepequal"},
        ),
    ],
)
def test_relabeling_is_converted(given: RelabelConfig, written: dict[str, object]) -> None:
    assert steps([given], V3, "r") == [written]


@pytest.mark.parametrize(
    ("given", "version", "expected"),
    [
        (RelabelConfig(), V3, "replace requires a targetLabel"),
        (RelabelConfig(action="nonsense"), V3, "unknown action"),
        (RelabelConfig(action="hashmod", target_label="a"), V3, "requires a modulus"),
        (RelabelConfig(action="keep", regex="("), V3, "regex '('"),
        (RelabelConfig(action="keep", regex="(?=a)"), V3, "regex"),
        (RelabelConfig(action="keep", regex=r"a\C"), V3, "invalid escape sequence"),
        (RelabelConfig(action="labeldrop", regex="a", target_label="b"), V3, "accepts only a regex"),
        (RelabelConfig(action="lowercase", target_label="a", replacement="x"), V3, "does not accept a replacement"),
        (RelabelConfig(action="lowercase", target_label="a"), V2, "requires Prometheus 2.36"),
        (RelabelConfig(action="keepequal", target_label="a", regex="x"), V3, "only sourceLabels and targetLabel"),
        (RelabelConfig(source_labels=("a.b",), action="keep", regex="x"), V2, "not a valid label name in"),
        (RelabelConfig(target_label="a-b", replacement="x"), V2, "not a valid label name in"),
        (RelabelConfig(source_labels=("",), action="keep"), V3, "sourceLabels contains an empty name"),
        (RelabelConfig(action="labelmap", regex="a(.*)", replacement="b.$1"), V3_1, "not a valid label name template"),
        (RelabelConfig(target_label="a.$1"), V3_1, "not a valid label name template"),
    ],
)
def test_invalid_relabeling_is_rejected(given: RelabelConfig, version: Version, expected: str) -> None:
    with pytest.raises(ConfigError) as raised:
        steps([RelabelConfig(target_label="fine"), given], version, "relabelings")
    assert raised.value.code == "InvalidRelabeling"
    assert raised.value.message.startswith("relabelings[1]: ")
    assert expected in raised.value.message


@pytest.mark.parametrize("regex", [r"a\\C", r"\Qa\C\E.*"])
def test_literal_backslash_is_not_an_escape(regex: str) -> None:
    assert steps([RelabelConfig(action="keep", regex=regex)], V3, "r")


@pytest.mark.parametrize(("given", "version"), [("a.$1", V3), ("a.b", V3_1)])
def test_utf8_target_label_is_accepted(given: str, version: Version) -> None:
    assert steps([RelabelConfig(target_label=given)], version, "r")


def test_replace_accepts_a_template_as_target() -> None:
    assert steps([RelabelConfig(target_label="a_${1}", regex="(.*)")], V2, "r")


@pytest.mark.parametrize("step", [{"regex": "("}, {"target_label": ""}])
def test_generated_steps_are_checked_too(step: dict[str, str]) -> None:
    with pytest.raises(ConfigError):
        check_generated([step], V3)


def test_long_name_with_a_hyphen_is_rejected_quickly() -> None:
    """A backtracking regex engine would hang the operator on this name."""
    name = "application_of_the_whole_environment-name"
    with pytest.raises(ConfigError, match="is not a valid label name"):
        steps([RelabelConfig(source_labels=("a",), target_label=name)], V2, "")
