"""What `make site` needs to build the manual from Markdown that is written for GitHub."""
