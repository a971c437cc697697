"""A power cut in `make nemesis` keeps some unflushed blocks, chosen by the seed."""

import random
from pathlib import Path

import pytest

from bitebyte_nemesis.torn_writes import PAGE_BYTES, Tear, let_some_arrive, read_cached

FLUSHED = b"f" * PAGE_BYTES
OLD, NEW = b"o" * 20 * PAGE_BYTES, b"n" * 20 * PAGE_BYTES


def cut(folder: Path, tear: Tear, seed: int) -> tuple[bytes, int]:
    """Simulates a power cut. Returns the table file's content and the reported count of torn
    pages."""
    table = folder / "base" / "16384"
    table.parent.mkdir(exist_ok=True)
    table.write_bytes(FLUSHED + NEW + b"appended")
    cached = read_cached(folder)
    table.write_bytes(FLUSHED + OLD)
    torn = let_some_arrive(cached, tear, random.Random(seed))
    return table.read_bytes(), torn["tables"]


def kinds_of_bytes(content: bytes, size: int) -> list[set[int]]:
    return [set(content[at : at + size]) for at in range(0, len(content), size)]


@pytest.mark.parametrize("block_bytes", [512, 4096])
def test_power_cut_tears_pages_but_not_blocks_and_keeps_flushed_data(
    tmp_path: Path, block_bytes: int
) -> None:
    left, torn = cut(tmp_path, Tear(block_bytes, 0.5), seed=1)
    assert left.startswith(FLUSHED)
    assert len(left) == len(FLUSHED + OLD)
    assert all(len(block) == 1 for block in kinds_of_bytes(left, block_bytes))
    assert torn == kinds_of_bytes(left, PAGE_BYTES).count(set(b"on")) > 0


def test_seed_determines_which_blocks_reach_the_disk(tmp_path: Path) -> None:
    tear = Tear(512, 0.5)
    assert cut(tmp_path, tear, seed=1) == cut(tmp_path, tear, seed=1) != cut(tmp_path, tear, seed=2)


def test_file_whose_replacement_was_lost_gets_none_of_the_new_blocks(tmp_path: Path) -> None:
    file, earlier = tmp_path / "file", tmp_path / "earlier"
    earlier.write_bytes(OLD)
    file.write_bytes(NEW)
    cached = read_cached(tmp_path)
    earlier.replace(file)
    let_some_arrive(cached, Tear(512, 0.5), random.Random(1))
    assert file.read_bytes() == OLD
