"""Loads the importers' word lists from the TOML files in this package."""

import functools
import tomllib
from importlib import resources
from typing import Any


@functools.cache
def word_file(name: str) -> dict[str, Any]:
    return tomllib.loads(resources.files(__name__).joinpath(f"{name}.toml").read_text("utf-8"))


def word_list(file: str, key: str) -> str:
    """Returns a list on one line, with the separator that its file uses."""
    return word_file(file)[key].replace("\n", " ")


def word_table(file: str, key: str) -> dict[str, str]:
    """Returns a table of such lists."""
    return {name: words.replace("\n", " ") for name, words in word_file(file)[key].items()}
