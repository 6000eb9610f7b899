"""The Storage interface, and what its implementations share: retries, paging, multipart uploads and errors."""
