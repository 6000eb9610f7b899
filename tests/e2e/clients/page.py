"""Reads the examples of "Connect an application", so that the tests run what the page says."""

import re
from pathlib import Path

import yaml

PAGE = Path(__file__).parents[3] / "docs/connect.md"
_HEADING_OR_BLOCK = re.compile(r"^(#+) ([^\n]+)$|^```(\w*)[^\n]*\n(.*?)^```$", re.M | re.S)


def blocks(heading, language):
    """Return the code blocks of one language in a section, including its subsections."""
    found = []
    depth = 0
    for hashes, title, block_language, text in _HEADING_OR_BLOCK.findall(PAGE.read_text()):
        if title == heading:
            depth = len(hashes)
        elif hashes and len(hashes) <= depth:
            break
        elif depth and block_language == language:
            found.append(text)
    assert found, f"{PAGE.name} has no {language} block under {heading!r}"
    return found


def manifest(heading, kind):
    """Return the first object of a kind in a section."""
    documents = [document for text in blocks(heading, "yaml") for document in yaml.safe_load_all(text)]
    found = [document for document in documents if document["kind"] == kind]
    assert found, f"{PAGE.name} has no {kind} under {heading!r}"
    return found[0]
