"""Tests the first load of the library."""

import runpy
import threading
from concurrent.futures import ThreadPoolExecutor

from bitebyte.classics import library

THREADS = 4


def test_concurrent_first_calls_share_one_library() -> None:
    # A fresh copy of the module has an empty cache, and leaves that of other tests alone.
    load = runpy.run_path(library.__file__)["library"]
    start = threading.Barrier(THREADS)

    def first_call(_: int) -> object:
        start.wait()
        return load()

    with ThreadPoolExecutor(THREADS) as pool:
        loaded = list(pool.map(first_call, range(THREADS)))

    assert len(set(map(id, loaded))) == 1
