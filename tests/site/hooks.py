"""MkDocs hooks. Each file or folder outside docs/ that a page links to becomes a page under repository/."""

import os
import re
import sys
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT))

from tests.site.github import convert  # noqa: E402

DOCS = ROOT / "docs"
OUTSIDE = "repository"
LANGUAGES = {".py": "python", ".yaml": "yaml", ".json": "json", ".toml": "toml", ".sh": "sh", ".lua": "lua"}


def on_files(files: Files, config: MkDocsConfig) -> Files:
    pending = [DOCS / file.src_uri for file in files.documentation_pages()]
    while pending:
        source = pending.pop()
        text, linked = _converted(source)
        files.get_file_from_path(_uri(source)).content_string = text
        for path in linked:
            # MkDocs reports the link to a path that does not exist.
            if path.exists() and files.get_file_from_path(_uri(path)) is None:
                files.append(File.generated(config, _uri(path), content="", inclusion=InclusionLevel.NOT_IN_NAV))
                pending.append(path)
    return files


def on_page_content(html: str, **_: object) -> str:
    """Let the name of a nested field wrap after its dots, or it would take the whole width of a table."""
    return re.sub(r"(?<=<td><code>)[\w.\[\]]{24,}(?=</code>)", lambda name: name[0].replace(".", ".<wbr>"), html)


def _converted(source: Path) -> tuple[str, list[Path]]:
    """Return the page of a path, and the paths outside docs/ that it links to."""
    linked = []

    def relink(link: str) -> str:
        path = ((source if source.is_dir() else source.parent) / link).resolve()
        if not path.is_relative_to(ROOT):
            return link
        if not path.is_relative_to(DOCS):
            linked.append(path)
        return Path(os.path.relpath(_uri(path), Path(_uri(source)).parent)).as_posix()

    return convert(_markdown(source), relink), linked


def _uri(path: Path) -> str:
    if path.is_relative_to(DOCS):
        return path.relative_to(DOCS).as_posix()
    # MkDocs drops paths that start with a dot.
    name = path.relative_to(ROOT).as_posix().removesuffix(".md").replace("/.", "/_").lstrip(".")
    return f"{OUTSIDE}/{name}.md"


def _markdown(path: Path) -> str:
    if path.suffix == ".md":
        return path.read_text(encoding="utf-8")
    if path.is_dir():
        names = sorted(child.name for child in path.iterdir() if not child.name.startswith((".", "__pycache__")))
        body = "\n".join(f"- [`{name}`]({name})" for name in names)
    else:
        body = f"````{LANGUAGES.get(path.suffix, 'text')}\n{path.read_text(encoding='utf-8').rstrip()}\n````"
    return f"---\nsearch: {{exclude: true}}\n---\n\n# `{path.relative_to(ROOT).as_posix()}`\n\n{body}"
