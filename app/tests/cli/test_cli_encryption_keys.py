"""The key file commands in docs/operating/encryption.md, and members that lack the key file."""

import stat
from pathlib import Path

import pytest
from admin_cluster import RUNNER, AdminCluster
from api_member import serving
from api_scene import Http, device, open_bar, order, set_up_table, sign_up, sit_down

from bitebyte.cli import app
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.kernel.encryption_keys import SealingKey, SealingKeys, format_keys, parse_keys
from bitebyte_e2e.manual.runbook_shell import command_from_page
from bitebyte_e2e.manual.walkthrough import REPOSITORY

pytestmark = pytest.mark.part("components")


ADD = "bitebyte sealing add-key sealing-keys"
USE = "bitebyte sealing use-key sealing-keys"
KEY = SealingKey(b"k" * 32)
KEYS = SealingKeys((KEY,), KEY)


@pytest.fixture
def file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path / "sealing-keys"


def run_documented(command: str, exit_code: int = 0) -> str:
    result = RUNNER.invoke(
        app,
        command_from_page(REPOSITORY / "docs" / "operating" / "encryption.md", command).split()[1:],
    )
    assert result.exit_code == exit_code, result.output
    return result.output


def test_new_key_encrypts_only_after_use_key_and_old_keys_are_kept(file: Path) -> None:
    assert "create it with add-key" in run_documented(USE, 1)
    said, steps = "", []
    for command in (ADD, USE, ADD, USE):
        said += run_documented(command)
        steps.append(parse_keys(file.read_bytes()))
    old, new = steps[-1].opening
    assert [keys.sealing for keys in steps] == [None, old, old, new]
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert new.id in said
    assert new.material.hex() not in said


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (b"\n", "holds no key"),
        (format_keys(KEYS)[:-5], "line 1 is not"),
        (format_keys(KEYS).replace(b"6b\n", b"6c\n"), "line 1 is damaged"),
        (format_keys(KEYS) * 2, "line 2 is the second"),
    ],
    ids=["empty", "cut", "changed", "two seal"],
)
def test_add_key_rejects_a_damaged_key_file_and_leaves_it_unchanged(
    file: Path, content: bytes, reason: str
) -> None:
    file.write_bytes(content)
    assert reason in run_documented(ADD, 1)
    assert file.read_bytes() == content


def test_secret_decrypts_only_if_intact_and_with_the_same_context() -> None:
    sealed = KEY.seal("gin", "table 1")
    assert KEYS.open(sealed, "table 1") == "gin"
    assert KEYS.open(sealed, "table 2") is None
    assert KEYS.open(sealed[:-4], "table 1") is None
    assert sealed != KEY.seal("gin", "table 1")


@pytest.mark.anyio
async def test_members_without_the_key_file_accept_orders_but_refuse_table_codes(
    tmp_path: Path, postgres_server: EmbeddedPostgres, file: Path
) -> None:
    run_documented(ADD)
    run_documented(USE)
    cluster = AdminCluster(tmp_path, postgres_server, 3)
    try:
        for number, its_file in enumerate((file, tmp_path / "absent", None), 1):
            await cluster.start(number, bootstrap=True, sealing_keys_file=its_file)
        await cluster.until_known()
        async with serving(cluster.members["node-1"]) as url, device(url) as client:
            owner = await sign_up(Http(client), "merchant")
            bar = await open_bar(owner)
            table = await set_up_table(owner, bar.slug)
            guest = await sit_down(Http(client), bar.slug, table)
        path = f"/bars/{bar.slug}/tables/{table['id']}"
        for name, changing_status in (("node-2", 503), ("node-3", 200)):
            async with serving(cluster.members[name]) as url, device(url) as client:
                await order(Http(client, guest.token), bar.slug, bar.martini)
                body = {"code": table["code"], "display_name": "Ada"}
                refused = await Http(client).post(f"{path}/guests", body, status=503)
                assert refused["code"] == "sealing_key_missing"
                await Http(client, owner.token).post(f"{path}/code", status=changing_status)
    finally:
        await cluster.stop_all()
