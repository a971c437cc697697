import asyncio

from api_scene import Http
from smtp_server import SmtpServer


async def mailed_link(smtp: SmtpServer, to: str, page: str) -> str:
    """Waits for an email to `to` that links to the given page of the site, and returns the link."""
    return (await asyncio.to_thread(smtp.wait_for, to, f"/{page}#")).get_content().split()[-1]


def token_of(link: str) -> str:
    return link.partition("#")[2]


async def verify_address(user: Http, smtp: SmtpServer) -> None:
    """Verifies the user's email address with the same requests that the profile page sends."""
    assert (await user.send("POST", "/me/email/verification")).status_code == 204
    link = await mailed_link(smtp, user.account["email"], "confirm-email")
    await user.post("/me/email/confirmation", {"token": token_of(link)}, status=200)
