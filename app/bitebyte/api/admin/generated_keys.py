"""Returns the operator's own encryption key to it, so that it can recreate a deleted Secret. Keys
from the user's key file never leave the member this way."""

from fastapi import APIRouter, Response

from bitebyte.api.admin.state import WithAdmin
from bitebyte.api.http.response_types import JsonAnswer
from bitebyte.api.http.strict_route import StrictRoute
from bitebyte.service.kernel.encryption_keys import format_keys
from bitebyte.service.kernel.keyring import Keyring


def generated_keys_router(keyring: Keyring) -> APIRouter:
    router = APIRouter(route_class=StrictRoute)

    async def get_generated_keys(admin: WithAdmin) -> Response:
        """`content` is empty unless this process has read a valid `--generated-keys-file`."""
        content = format_keys(keyring.generated_keys).decode()
        return JsonAnswer({"content": content}, index=admin.node.applied_index)

    router.get("/generated-keys")(get_generated_keys)
    return router
