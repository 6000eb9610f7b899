"""The persisted record, and what it depends on: quorum, recovery progress, the quota and the number of members."""
