"""A node decodes on its event loop and in worker threads, and either may be first to use a type."""

import subprocess
import sys

from bitebyte_e2e.waiting import DEADLINE_S

# msgspec evaluates the annotation of `Line` while it is still preparing `Order`. That is where a
# thread switch crashed versions before 0.23.
_PROGRAM = """
import threading
import msgspec

class Line(msgspec.Struct):
    quantity: "switch_threads()"

class Order(msgspec.Struct):
    line: Line

def decode():
    print(msgspec.json.decode(b'{"line": {"quantity": 2}}', type=Order).line.quantity)

worker = threading.Thread(target=decode)

def switch_threads():
    if worker.ident is None:
        worker.start()
        worker.join()
    return int

decode()
"""


def test_two_threads_decode_a_type_for_the_first_time() -> None:
    program = [sys.executable, "-c", _PROGRAM]
    ended = subprocess.run(program, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert (ended.returncode, ended.stdout.split()) == (0, ["2", "2"]), ended.stderr
