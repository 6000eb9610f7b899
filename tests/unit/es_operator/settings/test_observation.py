"""The low disk watermark in every notation that Elasticsearch accepts."""

from __future__ import annotations

import pytest

from es_operator.settings.observation import DISK_THRESHOLD_SETTING, Watermark, parse_watermark, watermark_setting

GB = 1024**3


@pytest.mark.parametrize(
    ("watermark", "room"),
    [
        (Watermark(), 25 * GB),
        (Watermark("0.85"), 25 * GB),
        (Watermark("90%"), 30 * GB),
        (Watermark("10gb"), 30 * GB),
        (Watermark("512mb"), 39 * GB + GB // 2),
        (Watermark("85%", headroom="5GB"), 35 * GB),
        (Watermark("85%", headroom="200gb"), 25 * GB),
        (Watermark("85%", headroom="-1"), 25 * GB),
        (Watermark("50%"), 0),
        (Watermark("50%", enabled=False), 40 * GB),
    ],
)
def test_free_bytes_on_a_100_gb_disk_with_60_in_use(watermark: Watermark, room: int) -> None:
    assert watermark.free_bytes(60 * GB, 100 * GB) == pytest.approx(room)


def test_unset_watermark_settings_use_defaults() -> None:
    assert parse_watermark({}) == Watermark()
    low = watermark_setting("low")
    as_set = parse_watermark({low: "3gb", f"{low}.max_headroom": "-1", DISK_THRESHOLD_SETTING: "false"})
    assert as_set == Watermark("3gb", "-1", enabled=False)
    assert parse_watermark({low: "3gb"}, "high") == Watermark("90%")
