"""Tests Web Push encryption and VAPID against the RFCs, and strict parsing of keys."""

import json

import pytest
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import encode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256

from bitebyte.service.notifications.push_encryption import sealed, signed_authorization
from bitebyte.service.notifications.push_keys import (
    make_key_pair,
    to_bytes,
    to_private_key,
    to_public_key,
)

BROWSER_KEY = (
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4"
)
SITE = "https://owl.example"


def test_encryption_reproduces_the_example_of_rfc_8291() -> None:
    """The example is in section 5."""
    body = sealed(
        b"When I grow up, I want to be a watermelon",
        BROWSER_KEY,
        "BTBZMqHH6r4Tts7J_aSIgg",
        key=to_private_key("yfWPiYE-n46HLnH0KqZOF1fJJU3MYrct3AELtAQ-oRw"),
        salt=to_bytes("DGv6ra1nlYgDCS1FRnbzlw"),
    )
    assert body == to_bytes(
        "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLoc"
        "InmYWAmS6TlzAC8wEqKK6PBru3jl7A_yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLV"
        "WGNWQexSgSxsj_Qulcy4a-fN"
    )


def test_vapid_header_has_the_expected_claims_and_a_valid_signature() -> None:
    public, secret = make_key_pair()
    header = signed_authorization(
        "https://push.example:8443/a?b=c", SITE, public, secret, now_s=1_700_000_000
    )
    scheme, token, key = header.split(" ")
    assert (scheme, key) == ("vapid", f"k={public}")
    signed, _, signature = token.removeprefix("t=").removesuffix(",").rpartition(".")
    head, claims = (json.loads(to_bytes(part)) for part in signed.split("."))
    assert head["alg"] == "ES256"
    assert claims == {"aud": "https://push.example:8443", "exp": 1_700_043_200, "sub": SITE}
    raw = to_bytes(signature)
    numbers = int.from_bytes(raw[:32]), int.from_bytes(raw[32:])
    checked = encode_dss_signature(*numbers)
    to_public_key(public).verify(checked, signed.encode(), ec.ECDSA(SHA256()))
    with pytest.raises(InvalidSignature):
        to_public_key(public).verify(checked, b"something else", ec.ECDSA(SHA256()))


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("", "point on the curve"),
        ("é", "base64url"),
        (BROWSER_KEY + "=", "base64url"),
        (BROWSER_KEY.replace("_", "/").replace("-", "+"), "base64url"),
        (BROWSER_KEY[:-1] + "5", "base64url"),  # non-zero padding bits
        (BROWSER_KEY[:-4] + "AAAA", "point on the curve"),
        (BROWSER_KEY[:40], "point on the curve"),
    ],
)
def test_malformed_browser_key_is_refused(text: str, words: str) -> None:
    with pytest.raises(ValueError, match=words):
        to_public_key(text)
