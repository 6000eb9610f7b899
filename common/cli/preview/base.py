"""Reads the manifests as they were before a change, to find those that it removes."""

import os
import shutil
import subprocess
from collections.abc import Callable, Sequence
from contextlib import chdir, suppress
from tempfile import TemporaryDirectory

from common.cli.errors import CommandError
from common.manifests.document import Document, InputError
from common.manifests.read import expand_paths, manifest_files, read_manifests


def read_base(base: str, paths: Sequence[str], read: Callable[[Sequence[str]], list[Document]]) -> list[Document]:
    """Return the documents of the file `base`, or what `read` finds under these paths in that Git revision.

    Raises CommandError if there is no such revision, and InputError for an invalid file.
    """
    if os.path.isfile(base):
        return read_manifests([base])
    if "-" in paths:
        raise CommandError("Git does not have standard input. Pass a file with the earlier output as --base.")
    root = _git("rev-parse", "--show-toplevel")
    relative = [os.path.relpath(os.path.realpath(path)) if os.path.isabs(path) else path for path in paths]
    for path in relative:
        if os.path.commonpath([root, os.path.abspath(path)]) != root:
            raise CommandError(f"{path} is not in the Git repository of this directory, so --base cannot compare it.")
    with TemporaryDirectory() as scratch:
        tree = os.path.join(scratch, "tree")
        index = os.path.join(scratch, "index")  # the repository's own index and files stay as they are
        _git("-C", root, "read-tree", "--end-of-options", base, index=index)
        _git("-C", root, "checkout-index", "--all", "--ignore-skip-worktree-bits", f"--prefix={tree}/", index=index)
        directory = os.path.join(tree, os.path.relpath(os.getcwd(), root))
        os.makedirs(directory, exist_ok=True)
        with chdir(directory):
            existing = [path for path in expand_paths(relative) if _has_manifests(path)]
            return read(existing) if existing else []


def _has_manifests(path: str) -> bool:
    with suppress(InputError):
        return os.path.exists(path) and any(manifest_files([path], recursive=True))
    return False


def _git(*arguments: str, index: str = "") -> str:
    if (git := shutil.which("git")) is None:
        raise CommandError("--base needs git in PATH. Install it, or pass a file with the earlier manifests.")
    environment = {**os.environ, "GIT_INDEX_FILE": index} if index else None
    done = subprocess.run([git, *arguments], capture_output=True, text=True, env=environment, check=False)  # noqa: S603
    if done.returncode:
        problem = done.stderr.strip().removeprefix("fatal: ")
        raise CommandError(f"--base is no file, and Git cannot read it: {problem}. Fetch that revision first.")
    return done.stdout.strip()
