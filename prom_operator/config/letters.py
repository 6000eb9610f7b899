"""The letters that Go programs accept in names. Python knows a later version of Unicode than most of them do."""

import re

_GO_WITH_UNICODE_14 = (1, 21)
_ADDED_IN_UNICODE_14 = re.compile(
    r"[\u0870-\u088e\u08b5\u08c8-\u08c9\u0c5d\u0cdd\u170d\u171f\u1b4c\u2c2f\u2c5f\u9ffd-\u9fff\ua7c0-\ua7c1"
    r"\ua7d0-\ua7f4\U00010570-\U000105bc\U00010780-\U000107ba\U00010f70-\U00010f81\U00011071-\U00011075"
    r"\U00011740-\U00011746\U00011ab0-\U00011abf\U00012f90-\U00012ff0\U00016a70-\U00016ac9\U0001aff0-\U0001affe"
    r"\U0001b11f-\U0001b122\U0001df00-\U0001df1e\U0001e290-\U0001e2ad\U0001e7e0-\U0001e7fe\U0002a6de-\U0002a6df"
    r"\U0002b735-\U0002b738]"
)
_ADDED_AFTER_UNICODE_14 = re.compile(
    r"[\u088f\u0c5c\u0cdc\u1c89-\u1c8a\ua7cb-\ua7cf\ua7d2\ua7d4\ua7da-\ua7f1\U000105c0-\U000105f3"
    r"\U00010940-\U00010959\U00010d40-\U00010d85\U00010ec2-\U00010ec7\U0001123f-\U00011240\U00011380-\U000113d3"
    r"\U000116d0-\U000116e3\U00011bc0-\U00011bf9\U00011db0-\U00011de9\U00011f02-\U00011f59\U0001342f-\U000143fa"
    r"\U00016100-\U00016139\U00016d40-\U00016d79\U00016ea0-\U00016ed3\U00016ff2-\U00016ff3\U000187f8-\U000187ff"
    r"\U00018cff\U00018d09-\U00018df2\U0001b132\U0001b155\U0001ccf0-\U0001ccf9\U0001df25-\U0001e06d"
    r"\U0001e4d0-\U0001e6ff\U0002b739-\U0002b73f\U0002cea2-\U0002cead\U0002ebf0-\U0002ee5d\U00031350-\U00033479]"
)


def has_unknown_letter(text: str, go: tuple[int, int] = _GO_WITH_UNICODE_14) -> bool:
    """Whether the text has a letter or digit that this release of Go may not know."""
    if go < _GO_WITH_UNICODE_14 and _ADDED_IN_UNICODE_14.search(text):
        return True
    return bool(_ADDED_AFTER_UNICODE_14.search(text))
