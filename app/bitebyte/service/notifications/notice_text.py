"""Renders notices as plain text in the recipient's language."""

import tomllib
from collections.abc import Sequence
from importlib import resources
from typing import Final

import msgspec

from bitebyte.service.notifications.notices import Line, Notice

LINES_MAX: Final = 100
"""The maximum number of lines per message. The linked page has the rest."""

DRINKS_NAMED_MAX: Final = 3

SETTINGS_PATH: Final = "/notifications/settings"

WORDS: Final[dict[str, dict[str, str]]] = tomllib.loads(
    resources.files("bitebyte.service.notifications").joinpath("words.toml").read_text("utf-8")
)

_BAR_PAGES: Final = {"order_placed": "", "order_waiting": "", "digest": "/shopping"}


class Message(msgspec.Struct, frozen=True):
    """A rendered alert, for any kind of destination."""

    title: str
    body: str
    path: str
    """The path of the page where the recipient can act on the alert."""
    tag: str
    """A deduplication tag, which stays the same if a new leader resends the alert."""


def say(line: Line, language: str) -> str:
    """Renders a line, falling back to English for an unknown language."""
    words = WORDS.get(language, WORDS["en"])
    text = words[line.phrase].format(name=line.name, amount=line.amount)
    if not line.drinks:
        return text
    others = len(line.drinks) - DRINKS_NAMED_MAX
    names = words["comma"].join(line.drinks[:DRINKS_NAMED_MAX])
    return text + words["affects_more" if others > 0 else "affects"].format(
        name=names, amount=others
    )


def message_of(notices: Sequence[Notice], language: str) -> Message:
    """Combines notices of the same topic and bar into one message."""
    first = notices[0]
    lines = [line for notice in notices for line in notice.lines]
    title = say(Line(first.topic), language)
    if len(lines) == 1 and lines[0].name:
        title += f": {lines[0].name}"
    if len(lines) > LINES_MAX:
        lines[LINES_MAX:] = [Line("more", amount=str(len(lines) - LINES_MAX))]
    body = "\n".join(say(line, language) for line in lines)
    if first.bar is None:
        return Message(title, body, "/work", first.key)
    path = f"/work/{first.bar.slug}{_BAR_PAGES.get(first.topic, '/alerts')}"
    return Message(f"{title} ({first.bar.name})", body, path, first.key)


def trial_message(language: str) -> Message:
    """Returns the message for the "Send test" button."""
    title, body = (say(Line(phrase), language) for phrase in ("test", "test_body"))
    return Message(title, body, SETTINGS_PATH, "test")
