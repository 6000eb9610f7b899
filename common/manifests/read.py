"""Reads the files, directories and standard input that `-f` names."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Iterator, Sequence

from common.manifests.document import Document, InputError, Position, Unreadable
from common.manifests.limits import MAX_BYTES, LimitExceeded, Usage
from common.manifests.parse import parse

STDIN = "<stdin>"
_EXTENSIONS = (".yaml", ".yml", ".json")
_URL = re.compile(r"https?://")


def read_manifests(paths: Sequence[str], recursive: bool = False) -> list[Document]:
    """Return the documents that are mappings, with the items of Lists, in the order in which kubectl applies them.

    `-` is standard input. Raises InputError.
    """
    usage = Usage()
    documents: list[Document] = []
    for file in manifest_files(paths, recursive):
        name = STDIN if file == "-" else file
        documents += read_content(_read(file, name, usage), name, usage)
    return documents


def read_content(content: bytes, name: str, usage: Usage) -> list[Document]:
    """Return the documents of one file. Raises InputError."""
    return [found for value, position in parse(content, name, usage) for found in _documents(value, name, position)]


def manifest_files(paths: Sequence[str], recursive: bool) -> Iterator[str]:
    """Yield the files that the paths stand for. Raises InputError."""
    return (file for path in expand_paths(paths) for file in _files(path, recursive))


def expand_paths(arguments: Sequence[str]) -> Iterator[str]:
    """Like kubectl, accept `a.yaml,b.yaml` and patterns that the shell did not expand."""
    for argument in arguments:
        for path in [argument] if os.path.lexists(argument) else argument.split(","):
            if _URL.match(path):  # not shown, because it may contain a token
                raise Unreadable("", 0, "URLs are not supported. Pipe the file in: curl -fsSL URL | ... plan -f -")
            yield from [path] if os.path.lexists(path) else sorted(glob.glob(path)) or [path]


def _files(path: str, recursive: bool) -> Iterator[str]:
    if path == "-" or not os.path.isdir(path):
        yield path
        return
    found = False
    for file in _walk(path, recursive):
        found = True
        yield file
    if not found:
        hint = "" if recursive else ". Add -R to read its subdirectories"
        raise Unreadable(path, 0, f"The directory has no .yaml, .yml or .json file{hint}")


def _walk(directory: str, recursive: bool) -> Iterator[str]:
    """Yield the manifest files in lexical order. Like kubectl, this does not follow links to directories."""
    pending = _entries(directory)
    while pending:
        entry = pending.pop()
        if entry.is_dir(follow_symlinks=False):
            pending += _entries(entry.path) if recursive else []
        elif entry.name.endswith(_EXTENSIONS):
            if os.path.exists(entry.path) and not os.path.isfile(entry.path):  # a named pipe would block forever
                raise Unreadable(entry.path, 0, "Cannot read the file: it is not a regular file")
            yield entry.path


def _entries(directory: str) -> list[os.DirEntry[str]]:
    try:
        with os.scandir(directory) as entries:
            return sorted(entries, key=lambda entry: entry.name, reverse=True)
    except OSError as error:
        raise Unreadable(directory, 0, f"Cannot read the directory: {error.strerror}") from None


def _read(file: str, name: str, usage: Usage) -> bytes:
    try:
        usage.add_file()
        with open(0 if file == "-" else file, "rb", closefd=file != "-") as stream:
            content = stream.read(MAX_BYTES - usage.size + 1)
        usage.add_bytes(len(content))
    except OSError as error:
        raise Unreadable(name, 0, f"Cannot read the file: {error.strerror}") from None
    except LimitExceeded as error:
        raise InputError(name, 0, str(error)) from None
    return content


def _documents(value: object, file: str, position: Position) -> Iterator[Document]:
    if isinstance(value, list) and any(isinstance(item, dict) and "apiVersion" in item for item in value):
        message = "kubectl does not accept an array of objects. Make them separate documents, or the items of a List"
        raise InputError(file, position.line, message)
    if not isinstance(value, dict):
        return
    document = Document(value, file, position)
    if not (document.kind.endswith("List") and "items" in value):
        yield document
        return
    items = value["items"] or []
    if not isinstance(items, list):
        raise InputError(file, document.line("items"), "items: Expected a list. Start each item with a dash")
    for index, item in enumerate(items):
        if isinstance(item, dict) and document.kind != "List" and not {"apiVersion", "kind"} & item.keys():
            item.update(apiVersion=document.api_version, kind=document.kind.removesuffix("List"))
        yield from _documents(item, file, document.at(("items", index)))
