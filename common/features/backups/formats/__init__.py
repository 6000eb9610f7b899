"""What Jobs store and report: snapshot manifests, listings, reports and termination messages."""
