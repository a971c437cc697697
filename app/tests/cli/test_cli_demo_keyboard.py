"""The demo's keyboard, in a real terminal under a shell's job control."""

import shlex
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from bitebyte_e2e.terminal import AS_CONTROLLING_TERMINAL, Terminal, plain_text
from bitebyte_e2e.waiting import wait_until

pytestmark = pytest.mark.part("components")

CTRL_Z = "\x1a"
PROGRAM = """
import os, time
from bitebyte.demo.keyboard import Keyboard, is_in_background
keyboard, shell = Keyboard(0), os.getppid()
while os.getppid() == shell:
    place = "background" if is_in_background(0) else "foreground"
    print(place, repr(keyboard.read()), flush=True)
    time.sleep(0.05)
"""


def test_keys_are_read_in_the_foreground_and_left_to_the_shell_otherwise(tmp_path: Path) -> None:
    output, program = tmp_path / "output", tmp_path / "program.py"
    program.write_text(PROGRAM)
    # With line editing, the shell would leave line mode itself, and hide a missing check.
    bash = [*AS_CONTROLLING_TERMINAL, "bash", "--norc", "--noediting", "+o", "history"]
    with closing(Terminal(output)) as terminal, subprocess.Popen(bash, **terminal.streams) as shell:

        def type_and_expect(keys: str, shown: str) -> None:
            start = len(plain_text(output))
            terminal.type(keys)
            wait_until(lambda: shown in plain_text(output)[start:], what=f"it shows {shown}")

        try:
            for to_background in (f"{shlex.join([sys.executable, str(program)])} &\n", "bg\n"):
                type_and_expect(to_background, "background ''")
                type_and_expect("echo k$((6 * 7))\n", "k42")
                type_and_expect("fg\n", "foreground ''")
                type_and_expect("k", "foreground 'k'")
                type_and_expect(CTRL_Z, "Stopped")
        finally:
            shell.kill()
