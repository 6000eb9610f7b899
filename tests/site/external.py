"""Finds what the built pages would load from other hosts."""

from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import urlsplit


class _Resources(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.urls: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if url := dict(attrs).get("href" if tag == "link" else "src"):
            self.urls.append(url)


def external_resources(site: Path) -> list[str]:
    """Return an error for each such script, style sheet, font or image. It names the first page that has it."""
    pages: dict[str, Path] = {}
    for page in sorted(site.rglob("*.html")):
        resources = _Resources()
        resources.feed(page.read_text(encoding="utf-8"))
        for url in resources.urls:
            pages.setdefault(url, page.relative_to(site))
    return [f"{page} loads {url} from another host" for url, page in pages.items() if urlsplit(url).netloc]
