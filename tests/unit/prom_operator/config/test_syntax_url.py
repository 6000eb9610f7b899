"""URL parsing matches Go's. Every case was verified with promtool."""

import pytest

from prom_operator.config.syntax import parse_url


@pytest.mark.parametrize(
    "text",
    [
        "http://proxy:3128", "http://me:p%40ss@proxy", "http://[::1]:80/a%20b?c={d}", "http://a_b/{c}", "http://$(HOST)/",
        "http://h/?q=%", "http://bücher.example.com", "http://h/a b", "http://h:65536", "mailto:a%b",
    ],
)  # fmt: skip
def test_valid_urls(text: str) -> None:
    assert parse_url(text) is not None


@pytest.mark.parametrize(
    "text",
    [
        "http://{{host}}/", "http://${host}/", "http://me:50%off@proxy", "http://me:a{b@proxy", "http://h/100%",
        "http://h%41/", "http://h:port", "http://[::1", "http://h/\n", "http://h/#%", " http://h", "1a:b",
        "http://a b/",
    ],
)  # fmt: skip
def test_invalid_urls(text: str) -> None:
    assert parse_url(text) is None
