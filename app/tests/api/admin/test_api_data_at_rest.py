"""Tests which secrets a member's database files and log reveal (docs/operating/security.md)."""

import time
from collections.abc import AsyncIterator
from pathlib import Path

import asyncpg
import pyotp
import pytest
from administrator_steps import new_administrator
from api_member import DATABASE, only_member
from api_scene import PASSWORD, BarScene, Http, open_bar, set_up_table, sign_up, sit_down
from tab_counter import Counter

from bitebyte.domain.admin.stored_secrets import PUSH_PLACE, table_place
from bitebyte.domain.bars.tables import FloorPlan
from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys, format_keys
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")

KEY = SealingKey(bytes(range(100, 132)))
KEYS = SealingKeys((KEY,), KEY)


@pytest.fixture(scope="module", params=[False, True], ids=["without keys", "sealed"])
def is_sealed(request: pytest.FixtureRequest) -> bool:
    return request.param


@pytest.fixture(scope="module")
async def member(
    postgres_server: EmbeddedPostgres,
    tmp_path_factory: pytest.TempPathFactory,
    is_sealed: bool,
) -> AsyncIterator[OpenMember]:
    file = tmp_path_factory.mktemp("member") / "sealing-keys"
    file.write_bytes(format_keys(KEYS))
    keys_file = file if is_sealed else None
    async with only_member(postgres_server, file.parent, generated_keys_file=keys_file) as opened:
        yield opened


async def files_of(server: EmbeddedPostgres) -> bytes:
    """Returns the raw bytes of all files of the member's database."""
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


async def test_database_files_hold_no_credentials_and_hide_service_keys_when_encrypted(
    http: Http,
    scene: BarScene,
    member: OpenMember,
    postgres_server: EmbeddedPostgres,
    base_url: str,
    is_sealed: bool,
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
    mail = {"host": "localhost", "sender": "bar@example.org", "site_url": "https://example.org"}
    mail |= {"username": "bar", "password": "of the mail server"}
    assert (
        await (await new_administrator(member, http)).send("PUT", "/admin/mail", mail)
    ).is_success
    await owner.get("/push-key")
    await member.node.progress.wait_flushed(member.node.applied_index, timeout_s=DEADLINE_S)
    (sender,) = [row async for row in member.database.state.all_rows() if row.KIND == "push_sender"]
    (plan,) = (await member.node.rows((FloorPlan.at(at.bar.id),))).values()
    secrets = {
        "password": PASSWORD,
        "session": owner.token,
        "session of a guest": guest.token,
        "invitation": invitation["code"],
        "recovery code": activated["recovery_codes"][0],
        "recovery code as it is compared": activated["recovery_codes"][0].replace("-", ""),
        "secret of one-time codes": offer["secret"],
        "code of a table": table["code"],
        "what it is made from": KEYS.open(plan.tables[0].code_key, table_place(table["id"])),
        "key of the payment provider": provider["secret"],
        "secret of a webhook": webhook["secret"],
        "key for push services": KEYS.open(sender.secret_key, PUSH_PLACE),
        "SMTP password": mail["password"],
        "sealing key": KEY.material.hex(),
    }
    files = await files_of(postgres_server)
    needed = [
        "secret of one-time codes",
        "what it is made from",
        "key of the payment provider",
        "secret of a webhook",
        "key for push services",
        "SMTP password",
    ]
    found = [name for name, secret in secrets.items() if secret.encode() in files]
    assert found == ([] if is_sealed else needed)
    assert (f"sealed:{KEY.id}:".encode() in files) == is_sealed
