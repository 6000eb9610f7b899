"""The labels and names of scheduled copies. Pure."""

from common.keys import label_keys

COPY_APPLICATION = "backup-copy"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""
COPY_LABEL = label_keys.COPY
"""Names the schedule whose backups a CronJob or a Job copies."""
COPY_SUFFIX = ".copy"
"""After the name of a schedule, it selects its copy in the `triad` command."""
COPIES_CONDITION = "CopiesSucceed"
