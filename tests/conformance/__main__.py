"""Runs pairs and longer sequences without pytest, and prints one line for each that fails.

python -m tests.conformance MODULE:ADAPTER ['hibernate.*.upgrade' ...] [--seeds 0 100] [--shrink] [--trace]
"""

import argparse
import fnmatch
import sys
import time
import traceback
from pkgutil import resolve_name

from common.testing.conformance.sequences import TIMINGS, format_sequence, parse_sequence
from common.testing.conformance.suite import check_sequence, conformance_pairs, declared_actions, random_sequences


def selected(options):
    if options.seeds:
        return random_sequences(options.adapter, range(*options.seeds))
    if not options.patterns:
        return conformance_pairs(options.adapter)
    pairs = conformance_pairs(options.adapter, TIMINGS)
    return list(dict.fromkeys(name for one in options.patterns for name in fnmatch.filter(pairs, one) or [one]))


def failure_of(adapter, sequence):
    try:
        check_sequence(adapter, sequence)
    except Exception as error:
        return error
    return None


def kind_of(error):
    return getattr(error, "check", type(error))


def shrink(adapter, sequence, error):
    """Drop each action without which the same check still fails."""
    steps = parse_sequence(sequence, declared_actions(adapter))
    for index in reversed(range(len(steps))):
        shorter = steps[:index] + steps[index + 1 :]
        found = failure_of(adapter, format_sequence(shorter)) if len(shorter) > 1 else None
        if kind_of(found) is kind_of(error):
            steps = shorter
            error = found
    return format_sequence(steps), error


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("adapter", type=resolve_name, help="MODULE:CLASS")
    parser.add_argument("patterns", nargs="*", help="SECOND.TIMING.FIRST with wildcards, or the name of a sequence")
    parser.add_argument("--seeds", nargs=2, type=int, metavar=("START", "STOP"), help="run random sequences")
    parser.add_argument("--shrink", action="store_true", help="shorten each sequence that fails")
    parser.add_argument("--trace", action="store_true", help="print the trace of each failure")
    options = parser.parse_args()
    sequences = selected(options)
    failed = 0
    started = time.process_time()
    for sequence in sequences:
        if (error := failure_of(options.adapter, sequence)) is None:
            continue
        failed += 1
        name, error = shrink(options.adapter, sequence, error) if options.shrink else (sequence, error)
        print(f"{name}: {type(error).__name__}: {str(error).partition(' (invariant')[0]}", flush=True)
        if options.trace:
            traceback.print_exception(error, limit=-4, file=sys.stdout)
    print(f"{failed} of {len(sequences)} failed, in {time.process_time() - started:.1f} CPU-seconds")
    return 1 if failed or not sequences else 0


if __name__ == "__main__":
    sys.exit(main())
