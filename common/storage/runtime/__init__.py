"""What a Job's process gets from its pod: mounted Secrets, volumes and the termination signal."""
