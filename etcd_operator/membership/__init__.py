"""Starting, adding, replacing and removing members."""
