"""Runs pairs without pytest: python -m tests.conformance MODULE:ADAPTER ['hibernate.*.upgrade' ...] [--trace]."""

import argparse
import sys
import time
import traceback
from fnmatch import fnmatch
from pkgutil import resolve_name

from common.testing.conformance.suite import TIMINGS, check_pair, conformance_pairs


def main():
    parser = argparse.ArgumentParser(description="Print one line for each pair that fails.")
    parser.add_argument("adapter", type=resolve_name, help="MODULE:CLASS")
    parser.add_argument("patterns", nargs="*", help="SECOND.TIMING.FIRST, with wildcards")
    parser.add_argument("--trace", action="store_true", help="print the trace of each failure")
    options = parser.parse_args()
    pairs = conformance_pairs(options.adapter, TIMINGS if options.patterns else ())
    pairs = [pair for pair in pairs if any(fnmatch(pair, pattern) for pattern in options.patterns or ["*"])]
    failed = 0
    started = time.process_time()
    for pair in pairs:
        try:
            check_pair(options.adapter, pair)
        except Exception as error:
            failed += 1
            print(f"{pair}: {type(error).__name__}: {str(error).partition(' (invariant')[0]}", flush=True)
            if options.trace:
                traceback.print_exception(error, limit=-4, file=sys.stdout)
    print(f"{failed} of {len(pairs)} pairs failed, in {time.process_time() - started:.1f} CPU-seconds")
    return 1 if failed or not pairs else 0


if __name__ == "__main__":
    sys.exit(main())
