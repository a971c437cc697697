"""What the files of a member's database give away, its log included: docs/security.md says both."""

import time
from pathlib import Path

import asyncpg
import pyotp
import pytest
from api_member import DATABASE
from api_scene import PASSWORD, BarScene, Http, open_bar, set_up_table, sign_up, sit_down
from tab_counter import Counter

from bitebyte.main import OpenMember
from bitebyte.repository.embedded import EmbeddedPostgres

pytestmark = pytest.mark.anyio


async def files_of(server: EmbeddedPostgres) -> bytes:
    """All of the member's database, as a thief would copy it."""
    connection = await asyncpg.connect(server.dsn)
    try:
        await connection.execute("CHECKPOINT")
        folder = await connection.fetchval(
            "SELECT current_setting('data_directory') || '/base/' || oid"
            " FROM pg_database WHERE datname = $1",
            DATABASE,
        )
    finally:
        await connection.close()
    return _read(Path(folder))


def _read(folder: Path) -> bytes:
    return b"".join(file.read_bytes() for file in folder.iterdir())


async def test_the_files_hold_nothing_that_signs_in_and_the_keys_that_a_member_needs(
    http: Http,
    scene: BarScene,
    member: OpenMember,
    postgres_server: EmbeddedPostgres,
    base_url: str,
) -> None:
    owner = await sign_up(http, "merchant")
    at = Counter(scene, await open_bar(owner))
    offer = await owner.post("/me/second-factor", {"current_password": PASSWORD})
    code = {"code": pyotp.TOTP(offer["secret"]).at(int(time.time()))}
    activated = await owner.post("/me/second-factor/activation", code, status=200)
    invitation = await at.do("POST /invitations", {}, by=owner)
    table = await set_up_table(owner, at.bar.slug)
    guest = await sit_down(http, at.bar.slug, table)
    provider = {"provider": "stripe", "api_url": base_url, "secret": "rk_of_the_test"}
    await at.do("PUT /payment-provider", provider, by=owner)
    webhook = await at.do("POST /webhooks", {"url": base_url, "events": ["stock.low"]}, by=owner)
    await owner.get("/push-key")
    await member.node.progress.wait_flushed(member.node.applied_index, timeout_s=10)
    (sender,) = [row async for row in member.database.state.all_rows() if row.KIND == "push_sender"]
    secrets = {
        "password": PASSWORD,
        "session": owner.token,
        "session of a guest": guest.token,
        "invitation": invitation["code"],
        "recovery code": activated["recovery_codes"][0],
        "recovery code as it is compared": activated["recovery_codes"][0].replace("-", ""),
        "secret of one-time codes": offer["secret"],
        "code of a table": table["code"],
        "key of the payment provider": provider["secret"],
        "secret of a webhook": webhook["secret"],
        "key for push services": sender.secret_key,
    }
    files = await files_of(postgres_server)
    assert [name for name, secret in secrets.items() if secret.encode() in files] == [
        "secret of one-time codes",
        "code of a table",
        "key of the payment provider",
        "secret of a webhook",
        "key for push services",
    ]
