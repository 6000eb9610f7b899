"""Input beyond a limit is refused with one line, by a real process whose memory is capped."""

import resource
import subprocess
import sys

import pytest

from common.manifests import limits
from common.manifests.document import InputError
from common.manifests.read import read_manifests

MEMORY_BYTES = 256 << 20
CLUSTER = "apiVersion: data.triad.dev/v1\nkind: EtcdCluster\nmetadata: {name: a}\nspec:\n  version: 3.6.16\n"


def cap_memory(memory_bytes):
    if sys.platform == "linux":  # elsewhere this limit does not cover mmap, and macOS rejects so low a value
        resource.setrlimit(resource.RLIMIT_DATA, (memory_bytes, memory_bytes))


def plan(path, memory_bytes=MEMORY_BYTES, **options):
    return subprocess.run(
        [sys.executable, "-m", "etcd_operator", "plan", "-f", str(path)],
        capture_output=True,
        text=True,
        preexec_fn=lambda: cap_memory(memory_bytes),
        **options,
    )


def chain(first, repeat, levels=30):
    lines = [f"a{n}: &a{n} {repeat.replace('*', f'*a{n - 1}')}" for n in range(1, levels)]
    return "\n".join([f"a0: &a0 {first}", *lines])


def nested(depth, inner=""):
    return "[" * depth + inner + "]" * depth


def test_nested_aliases_are_refused_under_a_memory_cap(tmp_path):
    laughs = chain("[lol]", "[*, *, *, *, *, *, *, *, *]").replace("\n", "\n    ")
    (tmp_path / "f.yaml").write_text(f"{CLUSTER}  podTemplate:\n    {laughs}")
    done = plan(tmp_path / "f.yaml")
    assert (done.returncode, done.stdout) == (1, "")
    assert done.stderr.endswith(
        ":12: Aliases expand beyond the limit of 100,000 values. Use fewer or smaller aliases\n"
    )


def test_endless_input_is_refused_under_a_memory_cap():
    with open("/dev/zero") as endless:
        done = plan("-", stdin=endless)
    assert done.returncode == 1
    assert done.stderr.endswith("<stdin>: The input exceeds the limit of 32 MiB. Pass less at a time\n")


@pytest.mark.parametrize(
    ("start", "repeated", "line"),
    [("", "- a: b\n", 250_000), ('{"a": [\n', "[],\n", 499_999), ("", "a: [[], []]\n---\n", 200_000)],
    ids=["YAML", "JSON", "documents"],
)
def test_too_many_values_are_refused_before_they_are_built(start, repeated, line, tmp_path):
    """The values up to the limit would not fit into this much memory."""
    (tmp_path / "f.yaml").write_text(start + repeated * 600_000)
    done = plan(tmp_path / "f.yaml", memory_bytes=MEMORY_BYTES // 2)
    assert done.returncode == 1
    assert done.stderr.endswith(f"f.yaml:{line}: The input exceeds the limit of 500,000 values. Pass less at a time\n")


@pytest.mark.parametrize("content", ["a: {b: c}\nd: [e, &f g, *f]\n", '{"a": {"b": "c"}, "d": ["e", "g", "g"]}'])
def test_input_at_the_limit_of_values_is_read(content, tmp_path, monkeypatch):
    monkeypatch.setattr(limits, "MAX_VALUES", 8)  # the document counts too
    (tmp_path / "f.yaml").write_text(content)
    [document] = read_manifests([str(tmp_path / "f.yaml")])
    assert document.object == {"a": {"b": "c"}, "d": ["e", "g", "g"]}


def test_a_resource_at_the_depth_limit_is_planned_from_stdin():
    done = plan("-", input=f"{CLUSTER}  podTemplate: {{spec: {{x: {nested(limits.MAX_DEPTH - 4)}}}}}")
    assert (done.returncode, done.stderr) == (0, "")


REFUSED = {
    "merge keys": (chain("{k: v}", "{<<: [*, *, *, *]}"), "limit of 100,000 values"),
    "long aliased text": (chain("x" * 100_000, "[*, *, *, *]"), "Aliases expand beyond the limit of 32 MiB"),
    "long aliased key": (chain(f"{{? {'x' * 100_000}: 1}}", "[*, *, *, *]"), "limit of 32 MiB"),
    "recursive alias": ("a: &a [*a]", "inside its own anchor"),
    "recursive merge": ("a: &a {<<: *a}", "inside its own anchor"),
    "brackets": (f"a: {nested(100_000)}", "limit of 200 levels"),
    "unclosed brackets": ("[" * 100_000, "limit of 200 levels"),
    "dashes": ("- " * 100_000, "limit of 200 levels"),
    "JSON": ('{"a":' * 100_000, "limit of 200 levels"),
    "depth through aliases": (chain("[]", nested(100, "*")), "limit of 200 levels"),
}


@pytest.mark.parametrize(("content", "message"), REFUSED.values(), ids=REFUSED)
def test_input_beyond_a_limit_is_refused(content, message, tmp_path):
    (tmp_path / "f.yaml").write_text(content)
    with pytest.raises(InputError, match=message):
        read_manifests([str(tmp_path / "f.yaml")])


@pytest.mark.parametrize("form", ["a: {}", '{{"a": {}}}', "a: 0x{}"])
def test_a_number_too_large_for_go_is_text(form, tmp_path):
    (tmp_path / "f.yaml").write_text(form.format("9" * 100_000))
    [document] = read_manifests([str(tmp_path / "f.yaml")])
    assert document.object["a"].endswith("9" * 100_000)


@pytest.mark.parametrize(("limit", "value"), [("MAX_FILES", 2), ("MAX_VALUES", 8), ("MAX_BYTES", 12)])
def test_the_limits_apply_to_all_files_together(limit, value, tmp_path, monkeypatch):
    monkeypatch.setattr(limits, limit, value)
    for name in "abc":
        (tmp_path / f"{name}.yaml").write_text("a: 1\n")
    with pytest.raises(InputError, match=r"c\.yaml.*exceeds the limit"):
        read_manifests([str(tmp_path)])
