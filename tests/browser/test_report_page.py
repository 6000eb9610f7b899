"""The page of `triad report` in Chromium."""

import pytest

from common.cli.report.page import render_page
from tests.support.chromium import chromium
from tests.support.cli.fleet import cluster, fleet, report_of
from tests.support.recoverability import drill, schedule

MARKUP = "</li><img src=picture.png onerror=\"document.title='ran'\"><script>document.title='ran'</script>"
LONG_NAME = "n" * 63
PHONE, DESKTOP, PAPER = 320, 1280, 700


@pytest.fixture(scope="module")
def browser():
    with chromium() as started:
        yield started


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    odd = cluster(
        "etcd",
        f"{LONG_NAME}/{LONG_NAME}",
        f"SnapshotsSucceed=False Failed {MARKUP}",
        backupSchedules=[schedule()],
        drill=drill(key=MARKUP + "k" * 300),
    )
    path = tmp_path_factory.mktemp("report") / "report.html"
    path.write_text(render_page(report_of([*fleet(), odd])), encoding="utf-8")
    return path


def each(browser, selector, expression):
    return browser.evaluate(f"[...document.querySelectorAll('{selector}')].map(element => {expression})")


def test_it_loads_nothing_and_logs_no_error(browser, page):
    browser.requested_urls()
    browser.open(page, DESKTOP)
    assert [url for url in browser.requested_urls() if not url.startswith(("data:", "chrome"))] == [page.as_uri()]
    assert browser.log("browser") == []


def test_names_and_messages_are_text(browser, page):
    browser.open(page, DESKTOP)
    assert f"Failed: {MARKUP}" in each(browser, "li", "element.innerText")
    assert each(browser, "img, script", "element.tagName") == []
    assert browser.evaluate("document.title").startswith("Recoverability report")


@pytest.mark.parametrize(("width", "media"), [(PHONE, "screen"), (DESKTOP, "screen"), (PAPER, "print")])
def test_it_fits_and_says_each_result_in_words_worst_first(browser, page, width, media):
    browser.open(page, width, media=media)
    assert browser.evaluate("document.documentElement.scrollWidth") <= width
    assert max(each(browser, "article *", "element.getBoundingClientRect().right")) <= width
    results = [text.split()[-1] for text in each(browser, "article .badge", "element.innerText")]
    assert results == ["Unprotected", "Missed", "Warning", "BackedUp", "Met"]


@pytest.mark.parametrize("width", [PHONE, DESKTOP])
def test_a_gap_is_drawn_where_it_is_in_time_with_a_pattern_and_in_words(browser, page, width):
    """The axis of this cluster has 321 hours, and its gap lasts from hour 72 to hour 144."""
    browser.open(page, width)
    missed = "article:nth-child(2)"
    (axis,) = each(browser, f"{missed} svg", "element.getBoundingClientRect().toJSON()")
    (gap,) = each(browser, f"{missed} .gap", "element.getBoundingClientRect().toJSON()")
    hours = [321 * (gap[edge] - axis["left"]) / axis["width"] for edge in ("left", "right")]
    assert hours == pytest.approx([72, 144], abs=2)
    assert "#hatch" in each(browser, f"{missed} .gap", "getComputedStyle(element).fill")[0]
    assert "Gap from 2026-03-21 03:00 to 2026-03-24 03:00" in each(browser, f"{missed} li", "element.innerText")


def test_it_prints_dark_on_white_even_from_a_dark_screen(browser, page):
    browser.open(page, PAPER)
    dark = [{"name": "prefers-color-scheme", "value": "dark"}]
    backgrounds = []
    for media in ("screen", "print"):
        browser.devtools("Emulation.setEmulatedMedia", media=media, features=dark)
        backgrounds += each(browser, "body", "getComputedStyle(element).backgroundColor")
    assert backgrounds[0] != backgrounds[1] == "rgb(255, 255, 255)"
    assert 1 <= browser.pdf().count(b"/Type /Page\n") <= 2
