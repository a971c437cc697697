"""A file sets the policies and the mail server, and administrators cannot change them meanwhile."""

import json
from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
from administrator_steps import new_administrator, outcome
from api_member import only_member, serving
from api_scene import Http, device
from member_waiting import until
from smtp_server import smtp_server
from structlog.testing import capture_logs

from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres


@dataclass
class Site:
    member: OpenMember
    admin: Http
    file: Path

    async def declare(self, **settings: Any) -> None:
        self.file.write_text(json.dumps(settings))
        assert self.member.managed is not None
        await self.member.managed.reload()

    @property
    def problem(self) -> str:
        assert self.member.managed is not None
        return self.member.managed.problem


@pytest.fixture
async def site(postgres_server: EmbeddedPostgres, tmp_path: Path) -> AsyncIterator[Site]:
    file = tmp_path / "settings.json"
    file.write_text("{}")
    async with (
        only_member(postgres_server, tmp_path, managed_settings_file=file) as member,
        serving(member) as url,
        device(url) as client,
    ):
        yield Site(member, await new_administrator(member, Http(client)), file)


async def until_applied(setting: str) -> None:
    with capture_logs() as lines:
        await until(lambda: any(line.get("setting") == setting for line in lines), setting)


async def test_managed_policy_is_applied_and_locked_while_it_is_in_the_file(site: Site) -> None:
    admin, change = site.admin, "PATCH /admin/settings"
    await site.declare(registration="nobody")
    await until_applied("policies")
    found = await admin.get("/admin/settings")
    assert (found["registration"], found["managed"]) == ("nobody", ["registration"])
    assert await outcome(admin, change, {"registration": "anyone"}) == "setting_managed"
    assert await outcome(admin, change, {"registration": "nobody", "bar_opening": "nobody"}) == "ok"

    await site.declare(registration="friends")
    assert site.problem.startswith("registration: ")
    assert await outcome(admin, change, {"registration": "anyone"}) == "setting_managed"

    await site.declare()
    found = await admin.get("/admin/settings")
    assert (found["registration"], found["managed"], site.problem) == ("nobody", [], "")
    assert await outcome(admin, change, {"registration": "anyone"}) == "ok"


async def test_managed_mail_server_picks_up_changed_credentials(site: Site, tmp_path: Path) -> None:
    admin = site.admin
    with smtp_server(tmp_path) as smtp:
        mail = smtp.settings()
        (tmp_path / "username").write_text(mail.pop("username"))
        del mail["password"]
        await site.declare(mail=mail, mail_credentials_dir=str(tmp_path), bar_opening="nobody")
        await until(lambda: "password: No such file" in site.problem, "the problem")
        assert (await admin.get("/policies"))["bar_opening"] == "nobody"

        for smtp.password in ("the first", "the second"):
            (tmp_path / "password").write_text(f"{smtp.password}\n")
            await until_applied("mail")
            assert await admin.post("/admin/mail/test", status=200) == {"error": None}
        assert site.problem == ""
        assert (await admin.get("/admin/mail"))["is_managed"]
        assert await outcome(admin, "PUT /admin/mail", smtp.settings()) == "setting_managed"
        assert await outcome(admin, "DELETE /admin/mail") == "setting_managed"
        actions = [one["action"] for one in (await admin.get("/admin/audit"))["items"]]
        assert actions.count("set_mail_server") == 2

        await site.declare()
        assert await admin.post("/admin/mail/test", status=200) == {"error": None}
        assert await outcome(admin, "DELETE /admin/mail") == "ok"
