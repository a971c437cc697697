"""Searches in SQL match words as the site's lists do."""

import asyncpg

from bitebyte.repository.reads.word_match import matches_words, word_patterns

CASES = [
    ("Pier London Dry Gin", "pier gin", True),
    ("Pier London Dry Gin", " GIN,  pie", True),
    ("Pier London Dry Gin", "pier rum", False),
    ("Pier London Dry Gin", "", True),
    ("Gin & Tonic", "gin and tonic", True),
    ("Gin and Tonic", "gin & t", True),
    ("B-52", "b52", True),
    ("B52", "b-5", True),
    ("Table 1 · 2", "12", False),
    ("Bee's Knees", "bees knees", True),
    ("Frozen Piña Colada", "pinacol", True),
    ("Smørrebrød Straße", "STRASSE smorre", True),
    ("伦敦金酒", "金酒", True),
    ("Big Indian", "gin", False),
    ("Andrea", "and", True),
    ("Sam 🎩", "🎩", True),
    ("Sam", "🎩", False),
    ("Sam", ".* %", False),
    ("a\\m (b [c ***", "a\\m (b [c", True),
    ("joanna@example.com", "ann@x.com", False),
]


async def test_every_word_must_occur_in_any_order(postgres_dsn: str) -> None:
    query = f"SELECT {matches_words('$1::text', '$2')}"
    connection = await asyncpg.connect(postgres_dsn)
    try:
        for text, search, is_found in CASES:
            assert await connection.fetchval(query, text, word_patterns(search)) is is_found, search
    finally:
        await connection.close()
