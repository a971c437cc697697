"""How this folder was recorded. Runs only in the environment of a built checkout of 6a0c3e1e.

It runs `python -m bitebyte_releases 2` and observes the Rust extension, whose rows cannot be told
from Python's afterwards. `rust-path.json` lists the orders whose rows Rust encoded and PostgreSQL
accepted through binary COPY.
"""

import json
import runpy
import sys
from pathlib import Path

from bitebyte.compiled import prefer_compiled


def main() -> None:
    assert prefer_compiled() is None, "the mypyc build is installed"
    from bitebyte.repository.packed import PackedEntry
    from bitebyte.repository.state_store import StateStore

    copy, copied = StateStore._copy, set()

    async def observed_copy(store, batch):
        if is_copied := await copy(store, batch):
            # Only the extension creates a PackedEntry.
            copied.update(one.order_parts[0] for one in batch.applied if type(one) is PackedEntry)
        return is_copied

    StateStore._copy = observed_copy
    sys.argv[1:] = ["2"]
    sys.path[:0] = ["e2e", "e2e/tools"]
    runpy.run_module("bitebyte_releases")
    assert copied, "the Rust extension is installed"
    text = json.dumps({"copied_order_ids": sorted(copied)}, indent=1)
    Path("e2e/releases/2/rust-path.json").write_text(f"{text}\n")


main()
