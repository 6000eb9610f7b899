"""The write-ahead logs, which have the samples that are not yet in a block."""
