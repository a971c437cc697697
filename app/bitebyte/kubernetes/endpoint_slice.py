"""Parses the leader Service's EndpointSlice and builds patches for it. Does no I/O.

An annotation holds the term of the last writer. Raft terms only increase and have one leader each,
so a writer that finds a higher term knows that it was deposed, however long it was paused. The
resourceVersion guards against changes between the read and the write.

Another annotation holds the published member's id. Clearing it is a challenge: it leaves the
address in place, and the published member, if it is alive, restores the id.
"""

from typing import Final

import msgspec

TERM_ANNOTATION: Final = "bitebyte.io/leader-term"
MEMBER_ANNOTATION: Final = "bitebyte.io/leader-member-id"


TERM_DIGITS_MAX: Final = 19
"""A term is a 63-bit number."""


class SliceName(msgspec.Struct, frozen=True):
    """The name of an EndpointSlice, written as `NAMESPACE/NAME`."""

    namespace: str
    name: str

    @property
    def path(self) -> str:
        """The slice's URL path on the API server."""
        return f"/apis/discovery.k8s.io/v1/namespaces/{self.namespace}/endpointslices/{self.name}"


class Leadership(msgspec.Struct, frozen=True):
    """The leader that the slice should point to."""

    term: int
    member_id: int
    pod_name: str
    pod_ip: str


class _Metadata(msgspec.Struct, frozen=True, rename="camel"):
    resource_version: str
    annotations: dict[str, str] | None = None


class _Conditions(msgspec.Struct, frozen=True):
    ready: bool | None = None


class _Endpoint(msgspec.Struct, frozen=True):
    addresses: list[str]
    conditions: _Conditions = _Conditions()


class StoredSlice(msgspec.Struct, frozen=True, rename="camel"):
    """The fields of a stored EndpointSlice that this package uses."""

    metadata: _Metadata
    address_type: str = "IPv4"
    endpoints: list[_Endpoint] | None = None

    @property
    def term(self) -> int:
        """The term of the last leader to write the slice, or 0 if it is missing or invalid."""
        text = (self.metadata.annotations or {}).get(TERM_ANNOTATION, "")
        is_term = text.isascii() and text.isdigit() and len(text) <= TERM_DIGITS_MAX
        return int(text) if is_term else 0

    @property
    def member_id(self) -> str:
        """The id of the last member to write the slice, or "" if it was challenged."""
        return (self.metadata.annotations or {}).get(MEMBER_ANNOTATION, "")

    @property
    def addresses(self) -> list[str]:
        """The ready addresses, to which requests are currently routed."""
        return [
            address
            for endpoint in self.endpoints or ()
            if endpoint.conditions.ready is not False
            for address in endpoint.addresses
        ]


_decoder = msgspec.json.Decoder(StoredSlice)


def parse_slice(body: bytes) -> StoredSlice:
    """Decodes an EndpointSlice from JSON. Raises msgspec.DecodeError."""
    return _decoder.decode(body)


def is_superseded(stored: StoredSlice, own: Leadership) -> bool:
    """Returns whether the leader of a later term has written the slice."""
    return stored.term > own.term


def patch_to_point(stored: StoredSlice, own: Leadership) -> bytes | None:
    """Returns a merge patch that points the slice at this leader, or None if it already does. The
    patch applies only to the resourceVersion that was read."""
    named = (stored.term, stored.member_id, stored.addresses)
    if named == (own.term, str(own.member_id), [own.pod_ip]) and len(stored.endpoints or ()) == 1:
        return None
    endpoint = {
        "addresses": [own.pod_ip],
        "conditions": {"ready": True, "serving": True, "terminating": False},
        "targetRef": {"kind": "Pod", "name": own.pod_name},
    }
    return _patch(stored, own, [endpoint])


def patch_to_challenge(stored: StoredSlice) -> bytes:
    """Returns a patch that clears the member id, and changes neither the term nor the address."""
    version, cleared = stored.metadata.resource_version, {MEMBER_ANNOTATION: ""}
    return msgspec.json.encode({"metadata": {"resourceVersion": version, "annotations": cleared}})


def patch_to_empty(stored: StoredSlice, own: Leadership) -> bytes | None:
    """Returns a patch that empties the slice, or None unless it names this leader and term."""
    if stored.term != own.term or own.pod_ip not in stored.addresses:
        return None
    return _patch(stored, own, [])


def _patch(stored: StoredSlice, own: Leadership, endpoints: list[object]) -> bytes:
    return msgspec.json.encode(
        {
            "metadata": {
                "resourceVersion": stored.metadata.resource_version,
                "annotations": {
                    TERM_ANNOTATION: str(own.term),
                    MEMBER_ANNOTATION: str(own.member_id),
                },
            },
            "endpoints": endpoints,
        }
    )
