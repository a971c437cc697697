"""The ntfy topics behind "Alert my phone" (https://docs.ntfy.sh/subscribe/phone/)."""

import base64
import secrets
from typing import Final, Self

import msgspec

from bitebyte.domain.notifications.destinations import Topic
from bitebyte.domain.notifications.push_subscriptions import subscription_id

PHONE_TOPICS: Final[tuple[Topic, ...]] = ("order_placed", "order_waiting")
"""A phone's first topics. Neither message names a guest."""

TOPIC_BYTES: Final = 15
"""Anyone who knows an ntfy topic can read it, so it has 120 random bits."""


def phone_destination_id(account_id: str) -> str:
    """Returns the id of the account's only phone destination."""
    return subscription_id(f"phone {account_id}")


class NtfyTopic(msgspec.Struct, frozen=True):
    server: str
    """The server's origin."""
    name: str

    @classmethod
    def generate(cls, server: str) -> Self:
        """Returns a new topic. It has no capitals, because iPhone users may have to type it."""
        random = base64.b32encode(secrets.token_bytes(TOPIC_BYTES)).decode().lower()
        return cls(server, f"bitebyte-{random}")

    @property
    def web_url(self) -> str:
        return f"{self.server}/{self.name}"

    @property
    def android_url(self) -> str:
        """The link that subscribes in the Android app. The iPhone app documents no such link."""
        scheme, _, rest = self.web_url.partition("://")
        return f"ntfy://{rest}?display=BiteByte{'&secure=false' if scheme == 'http' else ''}"

    @property
    def apprise_url(self) -> str:
        """High priority makes a phone in a pocket vibrate for longer."""
        return f"ntfy{self.web_url.removeprefix('http')}?mode=private&priority=high"
