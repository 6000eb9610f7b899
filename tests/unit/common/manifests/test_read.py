"""The expected values are those of `kubectl create --dry-run=client -o json` 1.34."""

import json
import os
from pathlib import Path

import pytest

from common.manifests.document import InputError
from common.manifests.read import read_manifests


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def read(content):
    Path("f.yaml").write_bytes(content if isinstance(content, bytes) else content.encode())
    return read_manifests(["f.yaml"])


def objects(content):
    return [document.object for document in read(content)]


def error(content):
    with pytest.raises(InputError) as raised:
        read(content)
    return str(raised.value)


def files(*paths, recursive=False):
    return [document.file for document in read_manifests(paths, recursive)]


def write(*names):
    for name in names:
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text('{"a": 1}')


SCALARS = {
    "y": True, "N": False, "Off": False, "oFF": "oFF", "'on'": "on", "~": None, "1e3": 1000, "3.0": 3, "3.10": 3.1,
    "0o17": 15, "0755": 493, "089": 89, "1_000": 1000, "0X1f": 31, "-0b11": -3, "17:30": "17:30", ".5": 0.5, "=": "=",
    "2024-01-01": "2024-01-01", "99999999999999999999999": 1e23, "1e999": "1e999", "_1": "_1", "._5": "._5",
    "!foo 3": "3", "!!str 3": "3", "!!int '3'": 3, "!!binary aGk=": "hi", "<<": "<<", "3.6.16": "3.6.16",
    "!!python/name:os.getcwd ''": "",
}  # fmt: skip


@pytest.mark.parametrize(("written", "value"), SCALARS.items())
def test_scalars_have_the_types_that_kubectl_gives_them(written, value):
    assert json.dumps(objects(f"x: {written}")) == json.dumps([{"x": value}])


def test_keys_become_strings():
    assert objects("{1: a, on: b, 1.50: c}") == [{"1": "a", "true": "b", "1.5": "c"}]


def test_merge_keys_follow_kubectl():
    [found] = objects("d: &d {a: 1, b: 1}\ne: &e {a: 2, c: 2}\nx: {a: 0, <<: *d, b: 0}\nz: {<<: [*d, *e]}")
    assert found["x"] == {"a": 1, "b": 0}
    assert found["z"] == {"a": 1, "b": 1, "c": 2}


def test_an_alias_is_a_copy():
    [found] = objects("a: &a {b: []}\nc: *a")
    found["a"]["b"].append(1)
    assert found["c"] == {"b": []}


def test_documents_that_are_empty_or_no_mappings_are_left_out():
    text = "%YAML 1.1\n---\n# a.yaml\n--- # next\n---\nnull\n---\n- op: add\n---\ntext\n---\na: 1\n...\n--- {b: 2}\n"
    assert [(document.object, document.line()) for document in read(text)] == [({"a": 1}, 12), ({"b": 2}, 14)]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-be"])
@pytest.mark.parametrize("text", ["# c\r\n---\r\na: Küche\r\n", '{\r\n\r\n\t"a": "Küche"}\r\n'])
def test_windows_files_keep_their_text_and_lines(text, encoding):
    [document] = read((("\ufeff" if encoding == "utf-16-be" else "") + text).encode(encoding))
    assert (document.object, document.line("a")) == ({"a": "Küche"}, 3)


def test_concatenated_files_may_each_have_a_byte_order_mark():
    assert objects("\ufeffa: 1\n---\n\ufeffb: 2\n\ufeff---\nc: 3") == [{"a": 1}, {"b": 2}, {"c": 3}]


def test_a_latin_1_comment_is_accepted():
    assert objects(b"# caf\xe9\na: 1") == [{"a": 1}]


def test_json_streams_are_read_with_their_lines():
    key = "k" * 2000
    first, second, third = read(f'{{"a":"\\ud83d\\ude00\\/"}}{{"{key}":1.0}}\n{{"b": [\n true,\n {{"c": null}}]}}')
    assert (first.object, second.object, third.object) == ({"a": "😀/"}, {key: 1}, {"b": [True, {"c": None}]})
    assert third.line("b[1].c") == 4


def test_yaml_that_starts_like_json_is_yaml():
    assert objects('{"a": 1}\n---\n{"b": c}\n---\n{"d": 1} # comment\n') == [{"a": 1}, {"b": "c"}, {"d": 1}]


def test_lists_are_flattened_and_a_typed_list_gives_its_items_their_kind():
    text = """kind: List
items:
- {apiVersion: v1, kind: Secret}
- apiVersion: v1
  kind: ConfigMapList
  items:
  - metadata: {name: a}
- {kind: List, items: null}
"""
    assert [(d.api_version, d.kind, d.line()) for d in read(text)] == [("v1", "Secret", 3), ("v1", "ConfigMap", 7)]


def test_a_rejection_is_placed_at_the_field_that_it_names():
    [document] = read("\nkind: A\nspec:\n  sets:\n  - name: a\n  - name: b\n    count: 1\n")
    assert str(document.locate("spec.sets[1].count: too few")) == "f.yaml:7: spec.sets[1].count: too few"
    assert str(document.locate("Cannot change spec.sets[1].absent.")) == "f.yaml:6: Cannot change spec.sets[1].absent."
    assert str(document.locate("The name is taken")) == "f.yaml:2: The name is taken"


@pytest.mark.parametrize(
    ("content", "place", "remedy"),
    [
        ("a: 1\n---\nb:\n\tc: 1", 4, "Indent with spaces"),
        ("a: 1\nschedule: @daily", 2, "in quotes"),
        ("a: 1\nschedule: */5 * * * *", 2, "in quotes"),
        ("a: 1\nname: {{ .Values.name }}", 2, "render it first"),
        ("a: 1\n{{- if .Values.b }}\nb: 1", 2, "render it first"),
        ("a: 1\nb: [1,\nc: 2\n", 3, "starts on line 2"),
        ("a: &a 1\n---\nb: *a", 3, "no anchor in this document"),
        ("a:\xa01\nb: 2", 2, "non-breaking space"),
        ("```yaml\na: 1\n```", 1, "code fence"),
        ('{\n  // why\n  "a": 1,\n  "b": 2\n}', 3, "JSON has none"),
        ("a: 1\nb: .inf", 2, "in quotes"),
        ("a: 1\n<<: 3", 2, "needs a mapping"),
        ("a: 1\nb: \x1b[31m", 2, "U+001B"),
        ('{"a": 1}\n{"b": 1 "c": 2}', 2, "Invalid JSON"),
        ('{"a": 1}\n{"b": [1}', 2, "Invalid JSON"),
        ('{"a": 1}}', 1, "Invalid YAML"),
        ('[{"apiVersion": "v1"}]', 1, "items of a List"),
        ("kind: List\nitems: 3", 2, "Expected a list"),
    ],
)
def test_an_error_has_the_line_and_a_remedy(content, place, remedy):
    message = error(content)
    assert message.startswith(f"f.yaml:{place}: ")
    assert remedy in message


@pytest.mark.parametrize(
    "value", ["*hunter2", "!!int hunter2", "!!binary hunter2", "'hunter2", '"hunter2\\q"', "hunter2: x", "@hunter2"]
)
def test_an_error_does_not_quote_the_value(value):
    assert "hunter2" not in error(f"kind: Secret\nstringData:\n  password: {value}\n")


def test_a_directory_gives_its_manifests_in_lexical_order():
    write("d/c.yml", "d/a.json", "d/b/x.yaml", "d/notes.md", "d/.hidden.yaml")
    assert files("d") == ["d/.hidden.yaml", "d/a.json", "d/c.yml"]
    assert files("d", recursive=True) == ["d/.hidden.yaml", "d/a.json", "d/b/x.yaml", "d/c.yml"]


def test_links_to_files_are_followed_and_links_to_directories_are_not():
    write("d/a.yaml", "other.txt")
    Path("d/loop").symlink_to("..")
    Path("d/link.yaml").symlink_to("../other.txt")
    assert files("d", recursive=True) == ["d/a.yaml", "d/link.yaml"]


def test_commas_and_patterns_are_expanded_unless_a_file_has_that_name():
    write("a.yaml", "b.yaml", "c,[d].txt")
    assert files("b.yaml,a.yaml", "*.yaml", "c,[d].txt") == ["b.yaml", "a.yaml", "a.yaml", "b.yaml", "c,[d].txt"]


@pytest.mark.parametrize(
    ("path", "message"),
    [
        ("absent.yaml", "absent.yaml: Cannot read the file: No such file or directory"),
        ("loop.yaml", "loop.yaml: Cannot read the file: Too many levels of symbolic links"),
        ("pipes", "pipes/a.yaml: Cannot read the file: it is not a regular file"),
        ("nested", "nested: The directory has no .yaml, .yml or .json file. Add -R to read its subdirectories"),
        ("https://example.com/a?token=x", "URLs are not supported. Pipe the file in: curl -fsSL URL | ... plan -f -"),
    ],
)
def test_a_path_that_cannot_be_read_is_refused(path, message):
    write("nested/deeper/a.yaml")
    Path("loop.yaml").symlink_to("loop.yaml")
    Path("pipes").mkdir()
    os.mkfifo("pipes/a.yaml")
    with pytest.raises(InputError) as raised:
        files(path)
    assert str(raised.value) == message


def test_a_given_field_is_used_whatever_the_message_names():
    [document] = read("kind: A\nspec:\n  size: 1\n  sets: []\n")
    assert str(document.locate("Too many for spec.sets", "spec.size")) == "f.yaml:3: spec.size: Too many for spec.sets"
    assert str(document.locate("spec.size is too small", "spec.size")) == "f.yaml:3: spec.size is too small"
    absent = document.locate('spec.labels["a]b"]: see spec.sets', 'spec.labels["a]b"]')
    assert (absent.line, absent.field, absent.message) == (2, 'spec.labels["a]b"]', "see spec.sets")
