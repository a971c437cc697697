"""argparse types that the test tools share."""

import argparse


def positive(text: str) -> int:
    """Parses an integer that is at least 1."""
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text!r} is not a whole number from 1")
    return int(text)
