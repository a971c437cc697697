"""Tests the repair of garbled text, which scans a long file in chunks."""

import pytest

from bitebyte.files.text.mojibake import PIECE_LENGTH, fix_mojibake


@pytest.mark.parametrize("before", range(PIECE_LENGTH - 6, PIECE_LENGTH + 2))
def test_garbled_text_is_repaired_across_a_chunk_boundary(before: int) -> None:
    assert fix_mojibake("," * before + "CrÃ¨me").lstrip(",") == "Crème"
