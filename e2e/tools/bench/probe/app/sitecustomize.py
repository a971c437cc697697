"""Python runs this in a node that is started with the folder above as its program."""

import sys
from pathlib import Path

from bitebyte.compiled import prefer_compiled

sys.path.append(str(Path(__file__).parents[3]))
prefer_compiled()

from bench.probe.inside import install  # noqa: E402  it imports the node

install()
