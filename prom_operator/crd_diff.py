"""The `crd-diff` command, which compares prometheus-operator's CRDs with our types. It needs no cluster."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

import msgspec
import yaml

from common.sdk import Refused
from common.sdk.control import print_error, write_output
from common.sdk.kube import CRD
from common.sdk.resources import format_validation_error
from common.sdk.workload import Loader
from prom_operator.api.drift import CrdSpec, Difference, differences
from prom_operator.api.ignored import SHAPES
from prom_operator.api.v1 import PROMETHEUS
from prom_operator.api.values import values_of
from prom_operator.operator import OPERATOR

SUFFIXES = (".yaml", ".yml", ".json")
_DESCRIPTION = (
    "List the differences between prometheus-operator's CRDs and the types of this release. "
    "The exit code is 0 if all of them are expected, 1 if some are not, and 2 for invalid input."
)


def main(arguments: Sequence[str]) -> int:
    """Print the differences and return the exit code."""
    parser = argparse.ArgumentParser(prog=f"{OPERATOR.name} crd-diff", description=_DESCRIPTION)
    what = "files or directories with CRDs, such as the output of `kubectl get crd -o yaml`; - reads stdin"
    parser.add_argument("-f", "--file", action="extend", nargs="+", required=True, metavar="PATH", help=what)
    parser.add_argument("-o", "--output", choices=("text", "json"), default="text", help="output format")
    parser.add_argument("--all", action="store_true", help="also list the expected differences in text output")
    options = parser.parse_args(arguments)
    try:
        crds = read_crds(options.file)
    except Refused as refused:
        print_error(OPERATOR, refused.reason.code, refused.reason.message)
        return 2
    found = compare(crds)
    kinds = sorted({crd.names.kind for crd in crds})
    if options.output == "json":
        write_output({"kinds": kinds, "differences": msgspec.to_builtins(found)}, "json")
    else:
        sys.stdout.writelines(f"{line}\n" for line in _text(kinds, found, with_expected=options.all))
    return 0 if all(item.expected for item in found) else 1


def compare(crds: Iterable[CrdSpec]) -> list[Difference]:
    """Return the differences between the CRDs and our types."""
    return differences(crds, (*OPERATOR.kinds, *OPERATOR.dependents), SHAPES, values_of)


def _text(kinds: Sequence[str], found: Sequence[Difference], *, with_expected: bool) -> Iterator[str]:
    for item in found:
        if with_expected or not item.expected:
            where = " ".join(filter(None, (item.kind, item.version, item.path)))
            line = f"{where}: {item.message}{' (expected)' if item.expected else ''}"
            yield "".join(c if c.isprintable() else "\ufffd" for c in line)
    expected = sum(item.expected for item in found)
    hint = " (--all lists them)" if expected and not with_expected else ""
    yield f"Kinds compared: {len(kinds)}. Differences: {len(found) - expected} unexpected, {expected} expected{hint}."


def read_crds(paths: Iterable[str]) -> list[CrdSpec]:
    """Return the CRDs of prometheus-operator's group, and skip all other objects. Raises Refused for invalid input."""
    crds = [crd for path in paths for file in _files(path) for crd in _crds_in(file)]
    if not crds:
        raise Refused("FileInvalid", f"The input contains no CustomResourceDefinition of the group {PROMETHEUS.group}")
    return crds


def _files(path: str) -> list[str]:
    if path == "-" or not Path(path).is_dir():
        return [path]
    return sorted(str(file) for suffix in SUFFIXES for file in Path(path).glob(f"*{suffix}") if file.is_file())


def _crds_in(file: str) -> list[CrdSpec]:
    try:
        content = sys.stdin.buffer.read() if file == "-" else Path(file).read_bytes()
        return list(_crds(file, yaml.load_all(content, Loader)))
    except OSError as error:
        raise Refused("FileUnreadable", f"Cannot read {file}: {error.strerror}") from None
    except (yaml.YAMLError, ValueError) as error:
        raise Refused("FileInvalid", f"{file} is not valid YAML: {error}") from None
    except RecursionError:
        raise Refused("FileInvalid", f"{file} is nested too deeply") from None


def _crds(file: str, documents: Iterable[object]) -> Iterator[CrdSpec]:
    for document in documents:
        match document:
            case {"kind": str(kind), "items": list(items)} if kind.endswith("List"):
                # The API server omits the kind from the items of a typed list.
                typed = {"kind": CRD.kind} if kind == f"{CRD.kind}List" else {}
                yield from _crds(file, ({**typed, **item} for item in items if isinstance(item, dict)))
            case {"kind": CRD.kind, "spec": {"group": PROMETHEUS.group} as spec}:
                try:
                    yield msgspec.convert(spec, CrdSpec)
                except msgspec.ValidationError as error:
                    problem = format_validation_error(str(error), "spec")
                    raise Refused(
                        "FileInvalid", f"{file} has a CRD that is not valid {CRD.api_version}: {problem}"
                    ) from None
