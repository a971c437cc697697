"""With this folder in PYTHONPATH, tests and the simulator run the compiled modules, or nothing."""

from bitebyte.compiled import prefer_compiled

if reason := prefer_compiled():
    raise SystemExit(f"{reason}: run `make setup`, with a C compiler and Python's headers")
