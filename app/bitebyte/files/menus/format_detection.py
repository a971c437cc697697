"""Chooses the parser for an uploaded menu from the file's contents.

The file name and media type choose no parser, because clients differ in what they send. Only
`parse_text` asks the name whether a text is a table.
"""

import re
from functools import partial
from typing import Final, Protocol

from bitebyte.files.menus.apps.bar_assistant import markdown_recipe
from bitebyte.files.menus.json_menu import is_yaml_recipe, parse_json
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_archive import is_recipe_archive, parse_archive
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.text_menu import parse_text
from bitebyte.files.menus.web_page import parse_page
from bitebyte.files.tables.json_reader import is_json
from bitebyte.files.text.file_kinds import ARCHIVE, HEAD_BYTES_MAX, YAML, FileKind, recognise
from bitebyte.files.text.yaml_values import load_yaml

_PAGE: Final = re.compile(rb"[\xef\xbb\xbf\xfe\xff\s]*<")


class Parse(Protocol):
    """Parses a whole file. Invalid content never raises; all errors are in the result."""

    def __call__(self, data: bytes, *, currency: str, options: ReadOptions) -> ParsedMenu: ...


def choose_parser(data: bytes) -> Parse:
    """Returns the file's parser, or one that rejects it if it is a known non-menu file."""
    kind = recognise(data)
    if (kind is None or kind is ARCHIVE) and is_recipe_archive(data):
        return parse_archive
    if kind is YAML or (kind is None and is_yaml_recipe(data)):
        return partial(parse_json, load=load_yaml)
    if data.startswith(b"# ") and markdown_recipe(data.decode(errors="replace")):
        return partial(parse_json, load=markdown_recipe)
    if kind is not None:
        return partial(_refuse, kind)
    if is_json(data):
        return parse_json
    # Removing NUL bytes lets the same pattern match UTF-16 and UTF-32.
    if _PAGE.match(data[:HEAD_BYTES_MAX].replace(b"\0", b"")):
        return parse_page
    return parse_text  # This also takes workbooks that have been converted to plain cells.


def _refuse(kind: FileKind, data: bytes, *, currency: str, options: ReadOptions) -> ParsedMenu:
    """Rejects any file, naming its kind and what to do instead."""
    del data, currency
    reader = MenuBuilder(options)
    reader.fault("", str(kind))
    return reader.finish()
