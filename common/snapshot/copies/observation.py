"""The labels and types by which operators observe scheduled copies. Pure.

The types are defined outside this package, because `ObservedSnapshots` contains them.
"""

from common.snapshot.observed_copies import CopyCronJob as CopyCronJob
from common.snapshot.observed_copies import CopyPod as CopyPod
from common.snapshot.observed_copies import CopyRun as CopyRun
from common.snapshot.observed_copies import DesiredCopy as DesiredCopy
from common.snapshot.observed_copies import ObservedCopies as ObservedCopies

COPY_APPLICATION = "backup-copy"
"""The label of the Jobs. Their pods have the labels of a snapshot Job's, so that the same NetworkPolicies apply."""
COPY_LABEL = "triad.dev/copy"
"""Names the schedule whose backups a CronJob or a Job copies."""
COPY_SUFFIX = ".copy"
"""After the name of a schedule, it selects its copy in the `triad` command."""
COPIES_CONDITION = "CopiesSucceed"
