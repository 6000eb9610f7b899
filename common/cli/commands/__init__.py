"""One module for each group of related commands. They are imported on demand."""
