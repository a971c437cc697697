"""Parsing the join code that a user types on another machine, including typo detection."""

import ipaddress

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.home.join_code import BadCode, Code, parse_code

CODES = st.builds(
    Code,
    st.ip_addresses(v=4).map(str),
    st.integers(1, 65_535),
    st.binary(min_size=8, max_size=8),
    st.binary(min_size=4, max_size=4),
)
LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
EXAMPLE = Code(str(ipaddress.IPv4Address("192.168.1.5")), 7079, b"01234567", b"shhh")


@given(CODES)
def test_join_code_round_trips_through_its_text_form(code: Code) -> None:
    assert parse_code(str(code)) == code


def test_join_code_accepts_lower_case_spaces_and_look_alike_letters() -> None:
    shown = str(EXAMPLE)
    sloppy = shown.lower().replace("0", "o").replace("1", "l").replace("-", " ")
    assert sloppy != shown
    assert parse_code(sloppy) == EXAMPLE


def test_join_code_detects_every_single_wrong_character() -> None:
    shown = str(EXAMPLE).replace("-", "")
    for at, right in enumerate(shown):
        for wrong in set(LETTERS) - {right}:
            with pytest.raises(BadCode, match="mistyped"):
                parse_code(shown[:at] + wrong + shown[at + 1 :])


def test_join_code_detects_swapped_adjacent_characters() -> None:
    shown = str(EXAMPLE).replace("-", "")
    for at in range(len(shown) - 1):
        swapped = shown[:at] + shown[at + 1] + shown[at] + shown[at + 2 :]
        if swapped != shown:
            with pytest.raises(BadCode, match="swapped"):
                parse_code(swapped)


@pytest.mark.parametrize(
    ("typed", "problem"),
    [
        ("", "has 0"),
        (str(EXAMPLE)[:-1], "has 31"),
        ("é" * 32, "invalid character"),
        ("!" * 32, "invalid character"),
    ],
)
def test_malformed_join_code_is_rejected_with_the_reason(typed: str, problem: str) -> None:
    with pytest.raises(BadCode, match=problem):
        parse_code(typed)
