"""Python runs this in a node that is started with the folder above as its program."""

import sys
from pathlib import Path

sys.path.append(str(Path(__file__).parents[3]))

from bench.probe.inside import install

install()
