"""The Jobs' programs run only in Linux containers, but their unit tests run on macOS too."""

import os

import pytest


@pytest.fixture(autouse=True, scope="session")
def linux_file_calls():
    """Stand-ins for the two calls that macOS lacks. fsync does all that fdatasync does, and advice is optional."""
    with pytest.MonkeyPatch.context() as patch:
        if not hasattr(os, "fdatasync"):
            patch.setattr(os, "fdatasync", os.fsync, raising=False)
        if not hasattr(os, "posix_fadvise"):
            patch.setattr(os, "posix_fadvise", lambda descriptor, offset, length, advice: None, raising=False)
            patch.setattr(os, "POSIX_FADV_DONTNEED", 4, raising=False)
        yield
