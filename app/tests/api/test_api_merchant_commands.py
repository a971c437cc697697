"""Tests the `bitebyte bar` commands against a real node. No secret is passed as an argument."""

import asyncio
import os
import sys
from dataclasses import dataclass
from pathlib import Path

import menu_samples
import pyotp
import pytest
from api_key_steps import create_key
from api_scene import PASSWORD, Bar, Http, open_bar, order, sign_up
from upload_steps import picture

from bitebyte.cli.merchant_session import MerchantSession, keep_session
from bitebyte_e2e.manual.runbook_shell import command_from_message
from bitebyte_e2e.manual.walkthrough import REPOSITORY, blocks

pytestmark = pytest.mark.part("components", order=2)

PAGE = REPOSITORY / "docs" / "reference" / "merchant-commands.md"
SESSION = ".config/bitebyte/session.json"
MENU = """\
section,product,description,price,ingredient,amount,unit,optional
Sours,Gimlet,,{price},Gin,50,ml,
,,,,Lime cordial,{amount},ml,
"""


@dataclass
class Terminal:
    """A merchant's shell: a working directory, and an environment that holds the password."""

    folder: Path
    environment: dict[str, str]

    async def run(self, command: str, *, status: int = 0, **variables: str) -> str:
        """Runs a command, asserts its exit status, and returns its stdout and stderr."""
        process = await asyncio.create_subprocess_exec(
            *("bash", "-euo", "pipefail", "-c", command),
            cwd=self.folder,
            env={**self.environment, **variables},
            stdin=asyncio.subprocess.DEVNULL,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.STDOUT,
        )
        output, _ = await process.communicate()
        text = output.decode()
        assert process.returncode == status, f"{command} ended with {process.returncode}:\n{text}"
        assert PASSWORD not in text
        return text

    def write(self, name: str, text: str) -> None:
        """Writes a file in the working directory."""
        (self.folder / name).write_text(text)


@pytest.fixture
async def merchant(http: Http) -> Http:
    """A new merchant, who owns `bar`."""
    return await sign_up(http, "merchant")


@pytest.fixture
async def bar(merchant: Http) -> Bar:
    """A bar with 10 l of gin and two drinks."""
    return await open_bar(merchant)


@pytest.fixture
def new_terminal(
    tmp_path: Path, merchant: Http, bar: Bar, base_url: str, closed_url: str
) -> Terminal:
    """The merchant's terminal before sign-in. The first node in its BITEBYTE_URL is down."""
    return Terminal(
        tmp_path,
        {
            "HOME": str(tmp_path),
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "BITEBYTE_URL": f"{closed_url} {base_url}",
            "BITEBYTE_EMAIL": merchant.account["email"],
            "BITEBYTE_PASSWORD": PASSWORD,
            "COLUMNS": "200",
        },
    )


@pytest.fixture
def terminal(new_terminal: Terminal, merchant: Http) -> Terminal:
    """The merchant's terminal with a saved session."""
    environment = new_terminal.environment
    urls = tuple(environment["BITEBYTE_URL"].split())
    assert merchant.token is not None
    session = MerchantSession(urls, merchant.token, environment["BITEBYTE_EMAIL"])
    keep_session(new_terminal.folder / SESSION, session)
    return new_terminal


async def test_folder_is_imported_with_its_photos_and_a_second_run_adds_the_missing_one(
    terminal: Terminal,
) -> None:
    (terminal.folder / "book").mkdir()
    for name, photo in (("Harbour", picture("red")), ("Pier", b"cut off")):
        terminal.write(f"book/{name}.md", "- 50 ml gin\n- 20 ml lime cordial\n")
        (terminal.folder / "book" / f"{name}.png").write_bytes(photo)
    first = await terminal.run("bitebyte bar import book")
    assert "! Pier has no photo" in first
    assert "Uploaded 1 of 2 photos" in first
    (terminal.folder / "book" / "Pier.png").write_bytes(picture("blue"))
    second = await terminal.run(
        "python -m zipfile -c book.zip book && bitebyte bar import book.zip"
        " && bitebyte bar export --all -o all.zip && python -m zipfile -l all.zip"
    )
    assert "0 new, 0 changed, 2 unchanged" in second
    assert "Uploaded 1 of 1 photos" in second
    assert second.count(".webp") == 2
    assert "0 new, 0 changed, 1 unchanged" in await terminal.run("bitebyte bar import book/Pier.md")
    terminal.write("Pier.md", "- 60 ml gin\n- 20 ml lime cordial\n")
    assert "unless you add --replace: Pier" in await terminal.run("bitebyte bar import Pier.md")
    assert "1 changed" in await terminal.run("bitebyte bar import Pier.md --replace Pier")
    recipe = b'{"name": "Quay", "ingredients": ["50 ml gin"]}'
    inner = menu_samples.archive({"recipe.json": recipe, "image.png": picture("red")})
    (terminal.folder / "export.zip").write_bytes(menu_samples.archive({"1.zip": inner}))
    assert "Uploaded 1 of 1 photos" in await terminal.run("bitebyte bar import export.zip")


async def test_file_commands_suggest_and_accept_the_options_that_resolve_an_ambiguity(
    terminal: Terminal,
) -> None:
    terminal.write("till.csv", "Name,Cost,Quantity\nPils,4.50,24\n")
    assert "--column '#2=price'" in await terminal.run("bitebyte bar import till.csv", status=1)
    said = await terminal.run(
        "bitebyte bar import till.csv --column '#2=price' --column '#3=stock'"
    )
    assert "Recorded the stock of 1 of 1" in said
    terminal.write("note.csv", "Item,Qty,Price\nPils,6,0.90\n")
    assert "+ Pils: 6 → 6 piece for 5.40" in await terminal.run(
        "bitebyte bar delivery note.csv --column Price=price"
    )
    terminal.write("count.csv", "Item,Fridge,Cellar\nPils,10,20\n")
    assert "Pils: 30 piece (as expected)" in await terminal.run(
        "bitebyte bar stocktake count.csv --column Fridge=amount --column Cellar=amount"
    )
    terminal.write("count.csv", "Item,Count\nLager,3000\n")
    await terminal.run("bitebyte bar alias Lager Pils")
    assert "--confirm 2" in await terminal.run("bitebyte bar stocktake count.csv", status=1)
    assert "Pils: 3000 piece" in await terminal.run("bitebyte bar stocktake count.csv --confirm 2")


async def test_every_example_in_the_merchant_commands_reference_runs_as_written(
    new_terminal: Terminal,
) -> None:
    shells = [block for block in blocks(PAGE) if block.language == "sh"]
    shown = [await new_terminal.run("\n".join(line for _, line in block.lines)) for block in shells]
    assert "Signed in as" in shown[0]
    assert shown[1].count("+ Cellar Daiquiri (Sours)") == 2
    assert shown[2].count("Gin: 3.4 l (-6600 ml)") == 2
    assert "1 counted at Night Owl; 1 with a variance." in shown[2]
    assert not (new_terminal.folder / SESSION).exists()


async def test_session_file_must_be_private_and_stops_working_after_sign_out(
    new_terminal: Terminal,
) -> None:
    told = await new_terminal.run("bitebyte bar export", status=1)
    assert "not signed in" in told
    sign_in = command_from_message(told, "bitebyte bar sign-in")
    refused = await new_terminal.run(
        "bitebyte bar sign-in", status=1, BITEBYTE_PASSWORD="wrong guess"
    )
    assert "not signed in: " in refused
    new_terminal.write("password", f"{PASSWORD}\n")
    await new_terminal.run(f"{sign_in} --password-file password", BITEBYTE_PASSWORD="")
    kept = new_terminal.folder / SESSION
    assert kept.stat().st_mode & 0o777 == 0o600
    assert PASSWORD not in kept.read_text()
    kept.chmod(0o640)
    told = await new_terminal.run("bitebyte bar export", status=1)
    assert "can be read by others" in told
    await new_terminal.run(command_from_message(told, "chmod 600"))
    await new_terminal.run("cp .config/bitebyte/session.json copy && bitebyte bar sign-out")
    over = await new_terminal.run("bitebyte bar export --session copy", status=1)
    assert "your session has ended" in over
    await new_terminal.run(command_from_message(over, "bitebyte bar sign-in"))
    nobody = await new_terminal.run("bitebyte bar sign-in", status=2, BITEBYTE_PASSWORD="")
    assert "set BITEBYTE_PASSWORD" in nobody


async def test_cli_sign_in_asks_for_the_second_factor(
    new_terminal: Terminal, merchant: Http
) -> None:
    offer = await merchant.post("/me/second-factor", {"current_password": PASSWORD})
    code = {"code": pyotp.TOTP(offer["secret"]).now()}
    activated = await merchant.post("/me/second-factor/activation", code, status=200)
    nobody = await new_terminal.run("bitebyte bar sign-in", status=2)
    assert "set BITEBYTE_CODE" in nobody
    recovery_code = activated["recovery_codes"][0]
    signed_in = await new_terminal.run("bitebyte bar sign-in", BITEBYTE_CODE=recovery_code)
    assert "Signed in as" in signed_in


async def test_cli_export_equals_the_api_export_and_imports_unchanged(
    terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    for name in ("menu.json", "menu.csv"):
        await terminal.run(f"bitebyte bar export --output {name}")
        format = name.removeprefix("menu.")
        answer = await merchant.send(
            "GET", f"/bars/{bar.slug}/menu-export?format={format}&bom=true"
        )
        assert answer.text.startswith("\ufeffsection,") == (format == "csv")
        assert (terminal.folder / name).read_bytes() == answer.content
        shown = await terminal.run(f"bitebyte bar import {name}")
        assert "0 new, 0 changed, 2 unchanged; 0 not in the file (kept)" in shown


async def test_cli_export_names_what_it_omits_on_stderr(
    terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    hidden = await merchant.send("PATCH", f"/products/{bar.martini}", {"status": "hidden"})
    assert hidden.status_code == 200, hidden.text
    warned = await terminal.run("bitebyte bar export --on-menu > menu.json")
    assert warned == "Not in this file: hidden, archived and unpriced drinks (omit --on-menu).\n"
    assert await terminal.run("bitebyte bar export > all.json") == ""
    assert "Martini" not in (terminal.folder / "menu.json").read_text()
    assert "Martini" in (terminal.folder / "all.json").read_text()


async def test_an_import_shows_bad_rows_and_changes_and_is_all_or_nothing(
    terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    async def prices() -> dict[str, int]:
        menu = await merchant.get(f"/bars/{bar.slug}/menu")
        return {p["name"]: p["price_minor"] for s in menu["sections"] for p in s["products"]}

    before = await prices()
    terminal.write("menu.csv", MENU.format(price="-9.00", amount="25"))
    shown = await terminal.run("bitebyte bar import menu.csv", status=1)
    assert "! row 2, price: " in shown
    assert "menu.csv has a bad row; the menu was not changed" in shown
    terminal.write("menu.csv", MENU.format(price="9.00", amount="25"))
    assert "dry run" in await terminal.run("bitebyte bar import menu.csv --dry-run")
    assert await prices() == before
    assert "+ Gimlet (Sours)" in await terminal.run("bitebyte bar import menu.csv")
    terminal.write("menu.csv", MENU.format(price="9.50", amount="25"))
    shown = await terminal.run("bitebyte bar import menu.csv")
    assert "~ Gimlet (Sours)\n    price: 9.00 → 9.50\n0 new, 1 changed" in shown
    assert await prices() == {**before, "Gimlet": 950}
    terminal.write("menu.json", "{")
    assert "menu.json: " in await terminal.run("bitebyte bar import menu.json", status=1)


async def test_cli_stocktake_from_a_sheet_applies_all_counts_or_none(
    terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    async def on_hand() -> int:
        gin = await merchant.get(f"/ingredients/{bar.gin}")
        return gin["stock"]["on_hand"]["base"]

    await merchant.send(
        "PATCH",
        f"/ingredients/{bar.gin}",
        {
            "conversions": [{"unit": "bottle", "equals": {"amount": "700", "unit": "ml"}}],
            "pack": {"unit": "bottle"},
        },
    )
    assert "--sheet" in await terminal.run("bitebyte bar stocktake", status=2)
    sheet = await terminal.run("bitebyte bar stocktake --sheet")
    assert sheet.splitlines() == ["\ufeffingredient,expected,amount,unit", "Gin,14.3,,bottle"]
    terminal.write("sheet.csv", sheet)
    assert "nothing was counted" in await terminal.run("bitebyte bar stocktake sheet.csv", status=1)
    terminal.write("sheet.csv", sheet.replace(",,", ",2.5,") + "Unicorn milk,,1,l\n")
    shown = await terminal.run("bitebyte bar stocktake sheet.csv", status=1)
    assert "! row 3: 'Unicorn milk' is not an ingredient that this bar counts" in shown
    assert await on_hand() == 10_000_000
    terminal.write("sheet.csv", "ingredient;amount\ngin;2,5\n")
    assert "Gin: 2.5 bottle (-8250 ml)" in await terminal.run("bitebyte bar stocktake sheet.csv")
    assert await on_hand() == 1_750_000
    held = await order(merchant, bar.slug, bar.martini, 20)
    terminal.write("sheet.csv", "ingredient,amount\nGin,1\n")
    shown = await terminal.run("bitebyte bar stocktake sheet.csv")
    assert f"Too little is left for all of these open orders: #{held['number']}." in shown
    assert await on_hand() == 700_000
    stocktakes = await merchant.get(f"/bars/{bar.slug}/stocktakes")
    assert all(stocktake["finished_at"] for stocktake in stocktakes["items"])


async def test_account_with_several_bars_must_pass_the_bar_option(
    terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    other = await open_bar(merchant)
    shown = await terminal.run("bitebyte bar export", status=1)
    assert f"({bar.slug}, {other.slug})" in shown
    assert "Gimlet" not in await terminal.run(f"bitebyte bar export --bar {other.slug}")
    assert "does not work at a bar" in await terminal.run("bitebyte bar export --bar x", status=1)


async def test_cli_reports_a_refused_connection(new_terminal: Terminal, closed_url: str) -> None:
    shown = await new_terminal.run("bitebyte bar sign-in", status=1, BITEBYTE_URL=closed_url)
    assert f"{closed_url} does not answer: Connection refused" in shown


async def test_api_key_from_a_file_or_the_environment_replaces_signing_in(
    new_terminal: Terminal, merchant: Http, bar: Bar
) -> None:
    owner_key = await create_key(merchant, bar.slug, "owner")
    reader = await create_key(merchant, bar.slug)
    new_terminal.write("key", f"{owner_key.token}\n")
    new_terminal.write("menu.csv", MENU.format(price="9.00", amount="20"))
    run, importing = new_terminal.run, "bitebyte bar import menu.csv"
    by_reader = {"BITEBYTE_API_KEY": str(reader.token)}
    assert "This API key is read-only." in await run(importing, status=1, **by_reader)
    await run(importing, BITEBYTE_API_KEY_FILE="key")
    assert "Gimlet" in await run("bitebyte bar export", **by_reader)
    await merchant.send("DELETE", f"/bars/{bar.slug}/api-keys/{reader.account['id']}")
    assert "was revoked" in await run("bitebyte bar export", status=1, **by_reader)
