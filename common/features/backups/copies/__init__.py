"""The second copy of a schedule's backups: its CronJob, its status, its retention and its marker."""
