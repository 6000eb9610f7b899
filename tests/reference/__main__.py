"""Write the reference pages and the code blocks of docs/sdk."""

from tests.reference import snippets
from tests.reference.operators import ROOT
from tests.reference.pages import PAGES, render

if __name__ == "__main__":
    for name in PAGES:
        (ROOT / "docs/reference" / name).write_text(render(name), encoding="utf-8")
    for page in snippets.PAGES:
        page.write_text(snippets.render(page), encoding="utf-8")
