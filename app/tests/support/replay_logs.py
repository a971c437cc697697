"""A script that replays logs with whichever release of `bitebyte` is first on the path.

Each line of input is a log of hex-encoded commands. The output starts with the package's location,
and then has one line per log, with the state hash after each command.
"""

import logging
import sys

import bitebyte
from bitebyte.domain.codec import decode_command
from bitebyte.domain.memory import MemoryState


def state_hashes(log: str) -> list[str]:
    """Stops at a command that raises, so that the caller can name it."""
    state, hashes = MemoryState(), list[str]()
    try:
        for command in log.split():
            state.execute(decode_command(bytes.fromhex(command)))
            hashes.append(state.state_hash.hex())
    except Exception:  # Any failure is a divergence, which the missing hashes report.
        logging.getLogger(__name__).exception("entry %d cannot be applied", len(hashes) + 1)
    return hashes


if __name__ == "__main__":
    sys.stdout.write(f"{bitebyte.__file__}\n")
    sys.stdout.writelines(" ".join(state_hashes(log)) + "\n" for log in sys.stdin)
