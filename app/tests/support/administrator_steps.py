from typing import Any

from api_scene import Http, sign_up

from bitebyte.main import OpenMember
from bitebyte.service.accounts.administrators import OPERATOR


async def new_administrator(member: OpenMember, http: Http) -> Http:
    """Signs up a merchant and makes them an administrator, as the command line would."""
    person = await sign_up(http, "merchant")
    moderation = member.app.services.moderation
    await moderation.change_account(OPERATOR, person.account["email"], is_administrator=True)
    return person


async def outcome(who: Http, target: str, body: Any = None, **options: Any) -> str:
    """Sends a request and returns `ok` or the error code. `target` is a method and a path."""
    method, path = target.split(" ")
    response = await who.send(method, path, body, **options)
    return "ok" if response.is_success else response.json()["code"]
