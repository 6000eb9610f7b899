"""Follows a page of the manual: finds its code blocks by heading and step, and runs them as they are written."""

import os
import pty
import re
import signal
import subprocess
import textwrap
from contextlib import suppress
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import NamedTuple

DOCS = Path(__file__).parents[2] / "docs"

_LANDMARK = re.compile(
    r"^#+ (?P<heading>[^\n]+)$|^(?P<step>\d+)\. |^(?P<indent> *)```(?P<language>\w*)[^\n]*\n(?P<text>.*?)^ *```$",
    re.M | re.S,
)
_QUESTION = re.compile(r"Type (\S+) to continue: $")


class Block(NamedTuple):
    heading: str
    step: int | None
    """The number of the list item that contains the block."""
    language: str
    text: str


def code_blocks(page):
    blocks = []
    heading = ""
    step = None
    for found in _LANDMARK.finditer(page):
        if found["heading"]:
            heading, step = found["heading"], None
        elif found["step"]:
            step = int(found["step"])
        else:
            text = textwrap.dedent(found["text"])
            blocks.append(Block(heading, step if found["indent"] else None, found["language"], text))
    return blocks


class Reader:
    """A user with one page and a terminal. Variables last from one block to the next."""

    def __init__(self, page, environment, folder, followed=None):
        """Readers that take different paths through a page can share the set `followed`."""
        self.blocks = code_blocks((DOCS / page).read_text())
        self.environment = dict(environment)
        self.folder = folder
        self._followed = set() if followed is None else followed

    def find(self, heading, step=None, language="sh"):
        found = [block for block in self.blocks if block[:3] == (heading, step, language)]
        assert found, f"The page has no {language} block under {heading!r}, step {step}"
        return found

    def follow(self, heading, step=None, *, block=None, names=None):
        """Run the blocks of a section or step, or the one with the index `block`, and return their output.

        `names` has the placeholders and names that the page asks the reader to replace.
        """
        blocks = self.find(heading, step)
        if block is not None:
            blocks = [blocks[block]]
        script = "".join(one.text for one in blocks)
        if names:
            words = "|".join(map(re.escape, names))
            script = re.sub(rf"(?<![\w-])({words})(?![\w-])", lambda word: names[word[0]], script)
        self._followed.update(blocks)
        return self.run(script)

    def skipped(self):
        """Return the blocks of commands that have not run."""
        return [block for block in self.blocks if block.language == "sh" and block not in self._followed]

    def run(self, script, *, quiet=False):
        """Run commands, confirm what they ask, and return their output. Each of them must succeed."""
        if not quiet:
            print("\n" + textwrap.indent(script.strip(), "$ ", lambda line: not line.startswith(" ")), flush=True)
        with NamedTemporaryFile("r") as variables:
            code, output = self._on_terminal(f"{script}\nenv -0 >{variables.name}", quiet)
            assert code == 0, f"Exit code {code} from:\n{script}\n{output}"
            self.environment = dict(entry.split("=", 1) for entry in variables.read().split("\0") if entry)
        return output

    def _on_terminal(self, script, quiet):
        keyboard, terminal = pty.openpty()
        output = ""
        with subprocess.Popen(
            ["bash", "-aeuo", "pipefail", "-c", script],
            cwd=self.folder,
            env=self.environment,
            stdin=terminal,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        ) as shell:
            try:
                while text := shell.stdout.read1().decode(errors="replace"):
                    if not quiet:
                        print(text, end="", flush=True)
                    output += text
                    if question := _QUESTION.search(output):
                        os.write(keyboard, f"{question[1]}\n".encode())
                return shell.wait(), output
            finally:
                if shell.returncode is None:  # the test has timed out
                    with suppress(ProcessLookupError):
                        os.killpg(shell.pid, signal.SIGKILL)
                os.close(keyboard)
                os.close(terminal)
