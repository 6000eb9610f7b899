import random

from prom_operator.backup.jobs.wal.segments import PAGE_BYTES, Record, new_record, read_records, write_records


def read(segment):
    damage = []
    return [record.data for record in read_records([segment], lambda: damage.append(1))], bool(damage)


def test_segment_that_is_being_written_yields_its_complete_records_and_no_damage():
    chance = random.Random(1)
    for first in range(PAGE_BYTES - 17, PAGE_BYTES - 4):  # leaves about a header's room on the page
        records = [chance.randbytes(size) for size in (first, 1, 70_000, 300)]
        segment = b"".join(write_records(Record(data, 0, data) for data in records))
        assert read(segment) == (records, False)
        for size in (*range(PAGE_BYTES - 12, PAGE_BYTES + 12), chance.randrange(len(segment))):
            found, damaged = read(segment[:size])
            assert (found, damaged) == (records[: len(found)], False)


def test_damage_is_reported_and_later_records_are_kept():
    records = [random.Random(number).randbytes(20_000) for number in range(4)]
    segment = b"".join(write_records(map(new_record, records)))
    for position, byte in ((100, segment[100] ^ 1), (0, 0), (1, 0xFF)):
        assert read(segment[:position] + bytes([byte]) + segment[position + 1 :]) == (records[2:], True)
