"""`python -m tests.browser.picture` takes the picture of `triad report` that the README shows."""

import tempfile
from pathlib import Path

from common.cli.report.page import render_page
from tests.support.chromium import chromium
from tests.support.cli.fleet import fleet, report_of

PICTURE = Path(__file__).parents[2] / "docs/images/report.png"
WIDTH = 1000

if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder, chromium() as browser:
        page = Path(folder) / "report.html"
        objects = [found for found in fleet() if not found["kind"].startswith("Prometheus")]
        page.write_text(render_page(report_of(objects)), encoding="utf-8")
        browser.open(page, WIDTH, height=1)
        browser.open(page, WIDTH, height=browser.evaluate("document.documentElement.scrollHeight"))
        PICTURE.write_bytes(browser.screenshot())
