"""The backup store's key is a standard age file whose scrypt cost is the same on every machine."""

import base64
import json
from pathlib import Path

import pytest
from pyrage import passphrase

from bitebyte.backup import locked_key
from bitebyte.backup.errors import BackupDamaged, WrongPassword
from bitebyte.backup.locked_key import lock, unlock

PASSWORD = "vier Pferde im Gehöft"


def _file(locked: str) -> bytes:
    return base64.b64decode("".join(locked.splitlines()[1:-1]))


def test_new_key_uses_a_fixed_128_mib_work_factor_and_decrypts_with_age() -> None:
    locked = lock("KEY", PASSWORD)
    assert _file(locked).split(b"\n")[1].endswith(b" 17")
    assert passphrase.decrypt(locked.encode(), PASSWORD) == b"KEY"


def test_key_with_a_higher_work_factor_still_decrypts() -> None:
    header = Path(__file__).with_name("format-1") / "store" / "bitebyte-backup.json"
    locked = json.loads(header.read_text())["key"]
    assert _file(locked).split(b"\n")[1].endswith(b" 19")
    assert unlock(locked, "four horses in a barn").startswith("AGE-SECRET-KEY-1")


def test_unlock_rejects_a_key_file_with_any_changed_byte(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(locked_key, "WORK_FACTOR", 2)
    file = _file(lock("KEY", PASSWORD))
    assert unlock(base64.b64encode(file).decode(), PASSWORD) == "KEY"
    for position in range(len(file)):
        changed = bytearray(file)
        changed[position] ^= 0x80
        with pytest.raises(BackupDamaged):
            unlock(base64.b64encode(changed).decode(), PASSWORD)
    with pytest.raises(BackupDamaged):
        unlock(base64.b64encode(file.replace(b" 2\n", b" 40\n")).decode(), PASSWORD)
    with pytest.raises(WrongPassword):
        unlock(base64.b64encode(file).decode(), "another one")
