"""Loaded by the soak test's nodes at startup: SIGUSR1 empties CPython's free lists.

CPython keeps up to 2,000 dead tuples of each length up to 20, about 5 MB, until a full garbage
collection, which a node hardly ever runs. These lists fill over days, and would look like a leak.
"""

import gc
import signal


def _empty_free_lists(*_: object) -> None:
    # Older objects are frozen first, so that the full collection frees no reference cycle that a
    # node would have kept.
    gc.collect(0)
    gc.freeze()
    gc.collect()


signal.signal(signal.SIGUSR1, _empty_free_lists)
