"""Find and check the files that the `templates` of a configuration match.

Alertmanager does not start with an invalid one. The pods mount the user's Secrets and ConfigMaps directly, so an edit
reaches them whatever the operator decides. The configuration therefore names checked copies in the generated Secret.
Source: Alertmanager, template.FromGlobs.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import PurePosixPath
from typing import NamedTuple

from common.sdk import Version
from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.config.alertmanager.mounts import Mount, MountedFile
from prom_operator.config.alertmanager.templates import notification_template_error
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import Reference, Value

CONFIG_DIR = PurePosixPath("/etc/alertmanager/config")
"""Has the user's Secret and the generated one, whose keys take precedence."""
_BASE_DIR = "/etc/alertmanager/config_out"
"""Relative patterns start here."""
_MOUNT_PARENTS = ("/etc/alertmanager/configmaps", "/etc/alertmanager/secrets")
_UNMODELED = re.compile(r"\$\(|\\|\[!")
"""A variable of the config reloader, and what Go's patterns and Python's do not share."""
_SECRET_KEY = re.compile(r"(?!\.\.)[-._a-zA-Z0-9]{1,253}")


class Matches(NamedTuple):
    """The known files of one pattern, in the order in which Alertmanager parses them."""

    pattern: str
    files: Mapping[PurePosixPath, MountedFile]
    complete: bool
    """It cannot match any other file, such as one in the image."""
    unchecked: bool
    """It may match files of a volume that were not read."""


class TemplateCopies(NamedTuple):
    """The keys to add to the generated Secret, and the patterns that use them."""

    patterns: Sequence[str]
    files: Mapping[str, bytes]


def template_references(patterns: Iterable[str], mounts: Sequence[Mount]) -> set[Reference]:
    """Return the objects with the files that the patterns may match, and with those that a copy could hide."""
    reached = [mount for pattern in patterns for mount in _reached(pattern, mounts)]
    if reached:
        reached += _reached(f"{CONFIG_DIR}/*", mounts)
    return {source.reference for mount in reached for source in mount.sources or ()}


def find_matches(pattern: str, mounts: Sequence[Mount], values: Mapping[Reference, Value]) -> Matches:
    """Return what a pattern matches. An inner mount hides the files of an outer one."""
    if _UNMODELED.search(pattern):
        return Matches(pattern, {}, complete=False, unchecked=True)
    glob = _absolute(pattern)
    files: dict[PurePosixPath, MountedFile] = {}
    unchecked = False
    reached = _reached(pattern, mounts)
    for mount in reached:
        own = mount.files(values)
        unchecked |= own is None
        files = {path: file for path, file in files.items() if not path.is_relative_to(mount.path)} | (own or {})
    paths = sorted(path for path in files if len(path.parts) == len(glob.parts) and _starts_with(glob, path))
    directories = (*_MOUNT_PARENTS, *(str(mount.path) for mount in reached))
    mounted = bool(reached) and any(glob.is_relative_to(path) for path in directories)
    return Matches(pattern, {path: files[path] for path in paths}, mounted and not unchecked, unchecked)


def template_errors(matches: Iterable[Matches], version: Version) -> Iterator[ConfigError]:
    """Yield an error for each file that Alertmanager cannot parse. It never quotes a Secret."""
    for i, found in enumerate(matches):
        for path, (origin, content) in found.files.items():
            if problem := notification_template_error(content.decode(errors="replace"), version, path.name):
                detail = "check it with amtool" if origin.source == "Secret" else problem
                source = f"{origin.source} {origin.namespace}/{origin.name}"
                message = f"{source}, for templates[{i}]: {origin.key} is not a valid template: {detail}"
                yield ConfigError("InvalidTemplate", message)


def template_copies(
    matches: Sequence[Matches], mounts: Sequence[Mount], values: Mapping[Reference, Value]
) -> TemplateCopies | None:
    """Replace each complete pattern with copies of its files. Return None if that could change what is loaded.

    A copy keeps the name of its file, because that is also the name of a template.
    """
    existing = find_matches(f"{CONFIG_DIR}/*", mounts, values)
    taken = {path.name: file.content for path, file in existing.files.items()}
    patterns: list[str] = []
    files: dict[str, bytes] = {}
    for found in matches:
        if not found.complete:
            if _starts_with(_absolute(found.pattern), CONFIG_DIR):
                return None
            patterns.append(found.pattern)
            continue
        for path, file in found.files.items():
            usable = existing.complete and path.name != GENERATED_KEY and _SECRET_KEY.fullmatch(path.name)
            if not usable or taken.setdefault(path.name, file.content) != file.content:
                return None
            files[path.name] = file.content
            patterns.append(f"{CONFIG_DIR}/{path.name}")
    return TemplateCopies(patterns, files)


def _reached(pattern: str, mounts: Iterable[Mount]) -> list[Mount]:
    glob = _absolute(pattern)
    return [mount for mount in mounts if _starts_with(glob, mount.path)]


def _absolute(pattern: str) -> PurePosixPath:
    return PurePosixPath("/", posixpath.normpath(posixpath.join(_BASE_DIR, pattern)).lstrip("/"))


def _starts_with(glob: PurePosixPath, path: PurePosixPath) -> bool:
    """Whether the first parts of a pattern match the path. In Go, no wildcard matches a slash."""
    pairs = zip(path.parts, glob.parts, strict=False)
    return len(path.parts) <= len(glob.parts) and all(
        fnmatchcase(name, part.replace("[^", "[!")) for name, part in pairs
    )
