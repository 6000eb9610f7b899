"""The nodes' volumes: their StorageClasses, free space, expansion and moves."""
