"""The history of keys, and the restore of selected keys into the running cluster."""
