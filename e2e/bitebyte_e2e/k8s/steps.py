"""Prints each step of a test with its time, so that the output reads as a report."""

import time
from collections.abc import Generator
from contextlib import contextmanager

_BEGAN_S = time.monotonic()


@contextmanager
def step(sentence: str) -> Generator[None]:
    """Prints the step with its start time, and then its duration and any failure."""
    began_s = time.monotonic()
    print(f"[{began_s - _BEGAN_S:7.1f} s] {sentence} ...", flush=True)
    try:
        yield
    except BaseException as problem:
        took_s = time.monotonic() - began_s
        print(f"              failed after {took_s:.1f} s: {type(problem).__name__}", flush=True)
        raise
    print(f"              {time.monotonic() - began_s:.1f} s", flush=True)


def report_observation(sentence: str) -> None:
    print(f"              {sentence}", flush=True)
