"""Moves a restored cluster's secrets from the backup's keys to its own, so that the backup's keys
never have to reach the other members."""

from dataclasses import dataclass, field

from bitebyte.domain.admin.stored_secrets import Resealed, secret_hash, with_secrets
from bitebyte.domain.kernel.entity import Entity
from bitebyte.service.kernel.encryption_keys import SealingKeys, key_id_of


@dataclass
class Rekeying:
    """Re-encrypts the secrets that `own` cannot decrypt, and counts the outcomes. If `own` has no
    encryption key, they are stored in plain text, like every other secret of such a cluster."""

    archived: SealingKeys
    own: SealingKeys
    kept: int = 0
    """The number of encrypted secrets that `own` decrypts."""
    changed: int = 0
    missing_key_ids: set[str] = field(default_factory=set[str])
    """The keys that secrets need and neither side has. Those secrets stay as they are."""

    def replacements(self, row: Entity) -> tuple[Resealed, ...]:
        found = list[Resealed]()

        def note(place: str, stored: str) -> str:
            if (key_id := key_id_of(stored)) is None:
                return stored
            if self.own.open(stored, place) is not None:
                self.kept += 1
            elif (secret := self.archived.open(stored, place)) is None:
                self.missing_key_ids.add(key_id)
            else:
                key = self.own.sealing
                text = secret if key is None else key.seal(secret, place)
                found.append(Resealed(secret_hash(place, stored), text))
            return stored

        with_secrets(row, note)
        self.changed += len(found)
        return tuple(found)
