"""Users, roles and passwords, in the file realm or in OpenSearch's security plugin."""
