"""Reads the files, directories and standard input that `-f` names."""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Callable, Iterator, Sequence
from typing import Literal

from common.manifests.document import Document, InputError, Position, Unreadable
from common.manifests.limits import MAX_BYTES, LimitExceeded, Usage
from common.manifests.parse import parse

STDIN = "<stdin>"
_EXTENSIONS = (".yaml", ".yml", ".json")
_URL = re.compile(r"https?://")
_ENCRYPTED_FILES = (b"\0GITCRYPT", b"age-encryption.org/", b"-----BEGIN AGE", b"-----BEGIN PGP", b"$ANSIBLE_VAULT")

Skipped = Literal["subdirectory", "other file", "empty file", "encrypted file", "no mapping"]
OnSkip = Callable[[Skipped, str, int], None]
"""Is called with the path and line of each part of the input that gives no document."""


def _ignore(what: Skipped, path: str, line: int) -> None:
    """The default `OnSkip`."""


def read_manifests(paths: Sequence[str], recursive: bool = False, on_skip: OnSkip = _ignore) -> list[Document]:
    """Return the documents that are mappings, with the items of Lists, in the order in which kubectl applies them.

    `-` is standard input. Raises InputError.
    """
    usage = Usage()
    documents: list[Document] = []
    for file in manifest_files(paths, recursive, on_skip):
        name = STDIN if file == "-" else file
        documents += read_content(_read(file, name, usage), name, usage, on_skip)
    return documents


def read_content(content: bytes, name: str, usage: Usage, on_skip: OnSkip = _ignore) -> list[Document]:
    """Return the documents of one file. Raises InputError."""
    if content.startswith(_ENCRYPTED_FILES):
        on_skip("encrypted file", name, 0)
        return []
    values = parse(content, name, usage)
    if all(value is None for value, _ in values):
        on_skip("empty file", name, 0)
    return [found for value, position in values for found in _documents(value, name, position, on_skip)]


def manifest_files(paths: Sequence[str], recursive: bool, on_skip: OnSkip = _ignore) -> Iterator[str]:
    """Yield the files that the paths stand for. Raises InputError."""
    return (file for path in expand_paths(paths) for file in _files(path, recursive, on_skip))


def expand_paths(arguments: Sequence[str]) -> Iterator[str]:
    """Like kubectl, accept `a.yaml,b.yaml` and patterns that the shell did not expand."""
    for argument in arguments:
        for path in [argument] if os.path.lexists(argument) else argument.split(","):
            if _URL.match(path):  # not shown, because it may contain a token
                raise Unreadable("", 0, "URLs are not supported. Pipe the file in: curl -fsSL URL | ... plan -f -")
            yield from [path] if os.path.lexists(path) else sorted(glob.glob(path)) or [path]


def _files(path: str, recursive: bool, on_skip: OnSkip) -> Iterator[str]:
    if path == "-" or not os.path.isdir(path):
        yield path
        return
    found = False
    for file in _walk(path, recursive, on_skip):
        found = True
        yield file
    if not found:
        hint = "" if recursive else ". Add -R to read its subdirectories"
        raise Unreadable(path, 0, f"The directory has no .yaml, .yml or .json file{hint}")


def _walk(directory: str, recursive: bool, on_skip: OnSkip) -> Iterator[str]:
    """Yield the manifest files in lexical order. Like kubectl, this does not follow links to directories."""
    pending = _entries(directory)
    while pending:
        entry = pending.pop()
        is_directory = entry.is_dir(follow_symlinks=False)
        if is_directory and recursive:
            pending += _entries(entry.path)
        elif is_directory or not entry.name.endswith(_EXTENSIONS):
            on_skip("subdirectory" if os.path.isdir(entry.path) else "other file", entry.path, 0)
        else:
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


def _documents(value: object, file: str, position: Position, on_skip: OnSkip) -> Iterator[Document]:
    if isinstance(value, list) and any(isinstance(item, dict) and "apiVersion" in item for item in value):
        message = "kubectl does not accept an array of objects. Make them separate documents, or the items of a List"
        raise InputError(file, position.line, message)
    if not isinstance(value, dict):
        if value is not None:
            on_skip("no mapping", file, position.line)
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
        yield from _documents(item, file, document.at(("items", index)), on_skip)
