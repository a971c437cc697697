"""Holds today's program to what earlier releases promised."""
