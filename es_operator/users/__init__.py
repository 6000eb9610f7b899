"""ElasticsearchUser resources: their accounts, permissions and Secrets, and their revocation."""
