"""The space in the database: the quota, alarms, compaction and defragmentation."""
