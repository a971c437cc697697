"""A node returns memory to the operating system after a temporary peak."""

import subprocess
import sys

from bitebyte_e2e.waiting import DEADLINE_S

_PRELUDE = """
import asyncio, pathlib, resource
from bitebyte.main.allocator import keep_heap_trimmed, return_large_blocks
from bitebyte.service.accounts.passwords import Passwords

def resident_mib():
    pages = int(pathlib.Path("/proc/self/statm").read_text().split()[1])
    return pages * resource.getpagesize() / 2**20
"""
_HASHING = f"""{_PRELUDE}
return_large_blocks()
passwords = Passwords()
before = resident_mib()
asyncio.run(passwords.hash("a long password"))
print(resident_mib() - before)
"""
_FRAGMENTING = f"""{_PRELUDE}
async def main():
    before = resident_mib()
    kept = [b"x" * size for size in [40_000] * 1000][49::50]
    trimming = asyncio.create_task(keep_heap_trimmed())
    await asyncio.sleep(0)
    print(resident_mib() - before)

asyncio.run(main())
"""


def test_the_memory_of_a_password_hash_goes_back_to_the_system() -> None:
    kept_mib = float(subprocess.check_output([sys.executable, "-c", _HASHING], timeout=DEADLINE_S))
    assert kept_mib < 10


def test_free_pages_between_blocks_in_use_go_back_to_the_system() -> None:
    kept_mib = float(
        subprocess.check_output([sys.executable, "-c", _FRAGMENTING], timeout=DEADLINE_S)
    )
    assert kept_mib < 10
