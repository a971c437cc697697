"""What a node needed for a moment does not stay in its memory."""

import subprocess
import sys

_HASHING = """
import asyncio, pathlib, resource
from bitebyte.main.allocator import return_large_blocks
from bitebyte.service.people.passwords import Passwords

def resident_mib():
    pages = int(pathlib.Path("/proc/self/statm").read_text().split()[1])
    return pages * resource.getpagesize() / 2**20

return_large_blocks()
passwords = Passwords()
before = resident_mib()
asyncio.run(passwords.hash("a long password"))
print(resident_mib() - before)
"""


def test_the_memory_of_a_password_hash_goes_back_to_the_system() -> None:
    kept_mib = float(subprocess.check_output([sys.executable, "-c", _HASHING], timeout=120))
    assert kept_mib < 10
