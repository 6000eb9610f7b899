"""Taking over a running cluster from ECK or a Helm release."""
