"""Reads passwords from a file, the environment or a prompt, but never from an argument."""

import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Final

import typer

from bitebyte.cli.errors import USAGE, fail

PASSWORD_VARIABLE: Final = "BITEBYTE_PASSWORD"
STDIN: Final = Path("-")


def read_password(
    file: Path | None,
    *,
    is_new: bool = False,
    what: str = "Password",
    variable: str = PASSWORD_VARIABLE,
    fault_of: Callable[[str], str | None] = lambda _: None,
) -> str:
    """Returns the password, or exits if there is none. With `is_new`, a prompt asks twice.
    The prompt is repeated for as long as `fault_of` returns a reason to reject the answer."""
    if file is None:
        if password := os.environ.get(variable):
            return password
        while fault := fault_of(password := ask_hidden(what, variable, is_new=is_new)):
            typer.echo(f"Error: the {what.lower()} {fault}", err=True)
        return password
    try:
        text = sys.stdin.read() if file == STDIN else file.read_text(encoding="utf-8")
    except OSError as error:
        fail(f"--password-file: {file}: {error.strerror}", exit_code=USAGE)
    except UnicodeDecodeError:
        fail(f"--password-file: {file} is not UTF-8 text", exit_code=USAGE)
    # Strip the trailing newline that editors add.
    return text.rstrip("\r\n")


def ask_hidden(what: str, variable: str, *, is_new: bool = False) -> str:
    """Prompts without echoing the input. Exits if there is no terminal."""
    if not sys.stdin.isatty():
        fail(
            f"cannot prompt for the {what.lower()} without a terminal: set {variable}",
            exit_code=USAGE,
        )
    return typer.prompt(what, hide_input=True, err=True, confirmation_prompt=is_new)
