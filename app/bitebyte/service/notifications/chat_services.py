"""The supported chat and push services, with their size limits and error formats."""

import re
from typing import Any, Final

import msgspec

TITLE_BYTES_MAX: Final = 180
"""With the part number, this fits ntfy's 200 characters."""

PARTS_MAX: Final = 10
"""The maximum number of messages per alert. WeCom and DingTalk accept 20 a minute."""

_MARKUP_BYTES_MAX: Final = 32
"""Space reserved for the part number, the ellipsis and the separator after the title."""


class ChatService(msgspec.Struct, frozen=True):
    plugin: str
    """Its class in `apprise.plugins`."""
    message_bytes_max: int
    """The limit on title plus body in UTF-8 bytes, which is also safe where characters count."""
    success: tuple[str, int] | None = None
    """The field of a JSON response that reports the result, and its value on success."""
    limit_error: str = ""
    """Explains HTTP status 429, if there is more to say than that too many messages were sent."""


_NTFY: Final = ChatService(
    "ntfy:NotifyNtfy",
    2500,
    limit_error="The ntfy server's message limit was reached. ntfy.sh allows 250 messages a day,"
    " for all phones together. New orders still appear on the board.",
)
"""ntfy takes 4,096 bytes of text but only 8,192 of JSON, where escaping can triple the size."""

_BARK: Final = ChatService("bark:NotifyBark", 2000, ("code", 200))
"""Apple's 4,096 bytes include Bark's own fields."""

SERVICES: Final = {
    "ntfy": _NTFY,
    "ntfys": _NTFY,
    # The limit is 4,096, but Apprise adds markup.
    "tgram": ChatService("telegram:NotifyTelegram", 3500, ("ok", True)),
    # It may pass the text on to a phone, within Apple's limit.
    "hassio": ChatService("home_assistant:NotifyHomeAssistant", 2000),
    "hassios": ChatService("home_assistant:NotifyHomeAssistant", 2000),
    "gotify": ChatService("gotify:NotifyGotify", 4096),
    "gotifys": ChatService("gotify:NotifyGotify", 4096),
    "pover": ChatService("pushover:NotifyPushover", 1024, ("status", 1)),
    "discord": ChatService("discord:NotifyDiscord", 2000),
    "slack": ChatService("slack:NotifySlack", 3000, ("ok", True)),
    "signal": ChatService("signal_api:NotifySignalAPI", 2000),
    "signals": ChatService("signal_api:NotifySignalAPI", 2000),
    "bark": _BARK,
    "barks": _BARK,
    "wecombot": ChatService("wecombot:NotifyWeComBot", 2048, ("errcode", 0)),
    "feishu": ChatService("feishu:NotifyFeishu", 4096, ("code", 0)),
    "dingtalk": ChatService("dingtalk:NotifyDingTalk", 4096, ("errcode", 0)),
}
"""The services by URL scheme. Their Apprise plugins reach the network only through `requests`,
whereas other plugins open sockets or run programs."""


def split_message(service: ChatService, title: str, body: str) -> list[tuple[str, str]]:
    """Returns the title and body of each message to send, split between lines where possible.

    Beyond PARTS_MAX, parts are left out before the last one, which has the link to the full list.
    Apprise's own splitting counts characters, so it would send too much Chinese text.
    """
    title = _prefix(title, TITLE_BYTES_MAX)
    bytes_max = service.message_bytes_max - len(title.encode()) - _MARKUP_BYTES_MAX
    parts = list[str]()
    while body := body.lstrip("\n"):
        part = _prefix(body, bytes_max)
        if part != body:
            part = part.rpartition("\n")[0] or part
        parts.append(part)
        body = body[len(part) :]
    if len(parts) > PARTS_MAX:
        parts[PARTS_MAX - 1 :] = [f"…\n{parts[-1]}"]
    if len(parts) == 1:
        return [(title, parts[0])]
    return [(f"{title} ({n}/{len(parts)})", part) for n, part in enumerate(parts, 1)]


def reported_error(service: ChatService, body: bytes) -> str:
    """Returns the error in the body of a 2xx response, or an empty string.

    Only a code is quoted: the service's own text may repeat a token or name this node's address.
    """
    if body.lstrip().startswith(b"<"):
        return "The address responded with a web page, so it is not this service."
    if service.success is None:
        return ""
    try:
        fields = msgspec.json.decode(body, type=dict[str, Any])
    except msgspec.DecodeError:
        return ""  # Slack's webhooks respond in plain text, which Apprise checks.
    name, expected = service.success
    if fields.get(name, expected) == expected:
        return ""
    code = str(fields.get("error") or fields.get("error_code") or fields[name])
    is_code = re.fullmatch(r"-?[0-9]{1,10}|[a-z_]{1,40}", code) is not None
    return f"The service rejected the message{f' with error {code}' if is_code else ''}."


def _prefix(text: str, bytes_max: int) -> str:
    return text.encode()[:bytes_max].decode(errors="ignore")
