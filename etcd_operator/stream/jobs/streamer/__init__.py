"""The program that writes a continuous backup."""
