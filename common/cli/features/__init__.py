"""What an application supplies to each command. Nothing here imports a command or the registry of applications."""
