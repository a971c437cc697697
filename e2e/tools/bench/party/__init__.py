"""A party on an imitation of a Raspberry Pi: `python -m bench.party`."""
