"""Runs the commands that the manual and error messages recommend, and takes its pictures."""
