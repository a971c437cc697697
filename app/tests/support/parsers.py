"""Lists every parser of untrusted input in the node, with valid samples and its expected errors.

Add each new parser to PARSERS. The fuzz tests then run it on corrupted and on very long input.
"""

import json
import os
import zipfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

import menu_samples as menus
import msgspec

from bitebyte.api.http import compression, cookies, entity_tags
from bitebyte.api.http.idempotency import parse_idempotency_key
from bitebyte.api.http.if_match import parse_if_match
from bitebyte.api.http.strict_json import parse_json
from bitebyte.api.http.strict_route import BODY_BYTES_MAX
from bitebyte.api.schemas.column_mappings import mapping_answer
from bitebyte.api.schemas.fields import INPUT_CHARACTERS_MAX
from bitebyte.api.wire.http_protocol import HEAD_BYTES_MAX
from bitebyte.backup import formats
from bitebyte.backup.errors import BackupDamaged, BackupTooNew
from bitebyte.classics.foods import FoodFinder
from bitebyte.classics.line_name import read_line_name
from bitebyte.domain.bars.tables import CreateTable
from bitebyte.domain.codec import CodecError
from bitebyte.domain.inventory.barcodes import BarcodeError, parse_barcode
from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX
from bitebyte.domain.kernel.names import TextError, clean_email, clean_slug, clean_text
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.domain.kernel.units import QuantityError
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.money.prices import PriceError, parse_price
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.files.tables.sheets import SheetError
from bitebyte.files.tables.workbook_cells import MARK
from bitebyte.home.join_code import BadCode, Code, parse_code
from bitebyte.measures.ingredient_text import split_ingredient
from bitebyte.measures.parser import MeasureRefused, parse_stated_sizes, read_measure
from bitebyte.measures.typed_amounts import as_decimal
from bitebyte.node.envelope import (
    UnknownEntry,
    decode_envelope,
    encode_envelope,
    is_garbled,
    open_traced,
)
from bitebyte.raft import confchange
from bitebyte.raft.messages import MsgApp, MsgProp
from bitebyte.raft.types import ConfState, Entry
from bitebyte.read_models.search_index import search_words
from bitebyte.repository.errors import DamagedDatabase, InvalidCursor, SnapshotDamaged
from bitebyte.repository.log import rows as log_rows
from bitebyte.repository.reads.cursors import NameCursor, decode_cursor, encode_cursor
from bitebyte.repository.snapshot import format as snapshot_format
from bitebyte.repository.state import applied_entries
from bitebyte.service.accounts.id_tokens import signed_claims
from bitebyte.service.billing.payment_codes import clean_iban
from bitebyte.service.kernel import encryption_keys
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.outbound.public_client import AddressForbidden, PublicClient
from bitebyte.transport import frames
from bitebyte.transport.addresses import format_address, parse_address

SEEDS: Final = range(int(os.environ.get("BITEBYTE_FUZZ_SEEDS", "1")))

ID: Final = "01890000-0000-7000-8000-000000000000"


@dataclass(frozen=True)
class Parser:
    """A parser under test. For any input up to `bytes_max`, `read` must return a value or raise
    one of `refusals`."""

    read: Callable[[bytes], Any]
    samples: tuple[bytes, ...]
    refusals: tuple[type[Exception], ...] = ()
    bytes_max: int = MENU_FILE_BYTES_MAX

    def outcome(self, data: bytes) -> Any:
        """Returns the parsed value or the expected error, whose message must encode as UTF-8."""
        try:
            return self.read(data)
        except self.refusals as refusal:
            str(refusal).encode()
            return refusal


def _of_field(read: Callable[[str], Any], *samples: str, refusal: Any = None) -> Parser:
    return Parser(
        lambda data: read(data.decode(errors="replace")),
        _encoded(*samples),
        (refusal,) if refusal else (),
        INPUT_CHARACTERS_MAX,
    )


def _of_header(read: Callable[[str], Any], *samples: str) -> Parser:
    return Parser(
        lambda data: read(data.decode("latin-1")), _encoded(*samples), (Denied,), HEAD_BYTES_MAX
    )


def _encoded(*samples: Any) -> tuple[bytes, ...]:
    return tuple((one if isinstance(one, str) else json.dumps(one)).encode() for one in samples)


def read_menu(data: bytes) -> ParsedMenu:
    """Parses a menu like an upload, and checks that the result round-trips through the log
    codec."""
    parsed = choose_parser(data)(data, currency="EUR", options=ReadOptions())
    assert parsed.products or parsed.errors
    stored = msgspec.structs.replace(parsed, mapping=None)
    msgspec.msgpack.decode(msgspec.msgpack.encode(stored), type=ParsedMenu)
    msgspec.json.encode(parsed.mapping and mapping_answer(parsed.mapping))
    return parsed


def _read_cookies(header: str) -> None:
    cookies.devices_of_cookie(cookies.cookie_value(header, cookies.DEVICE_COOKIE.plain_name) or "")
    value = cookies.cookie_value(header, cookies.INDEX_COOKIE.plain_name)
    index = cookies.index_of_cookie(value or "", 1)
    assert 0 <= index <= cookies.INDEX_MAX


def _read_address(text: str) -> None:
    host, port = parse_address(text)
    assert 0 < port < 2**16
    format_address(host, port)


def _read_frame(payload: bytes) -> list[frames.Frame]:
    return frames.FrameReader().feed(len(payload).to_bytes(frames.LENGTH_BYTES) + payload)


def _read_entry(data: bytes) -> None:
    is_garbled(Entry(1, 1, data))
    open_traced(Entry(1, 1, data))
    decode_envelope(data)


_ORDER: Final = {"lines": [{"product_id": ID, "quantity": 2, "note": "no ice"}] * 2}
_RECIPE_FILE: Final = {"cocktails/daiquiri/recipe.json": _encoded(menus.RECIPE)[0]}
_COLLECTION: Final = {
    "sour.md": b"# Sour\n![](sour.jpg)\n- 50 ml gin\n- 20 ml lime juice\n",
    "sour.jpg": b"",
    "menu.json": _encoded(menus.DOCUMENT)[0],
}
_MARKS: Final = {1: {1: {"is_date": True, "suffix": "€"}}}
_CELLS: Final = [{"name": "Menu", "rows": [["product", "price"], ["Pils", "3"]], "marks": _MARKS}]
_GIN: Final = StockItem(ID, "Gin", "ml", "ul")
_ENTRY: Final = encode_envelope(1, 2, CreateTable(bar_id=ID, name="Window", code_key="00"))
_FRAMES: Final = (
    frames.Hello(1, 2, 3, "node-1", "0.1.0", "127.0.0.1:1"),
    frames.Messages(
        (
            MsgApp(to=1, sender=2, term=3, prev_index=4, prev_term=3, entries=(Entry(3, 5, b"x"),)),
            MsgProp(to=1, sender=2, term=3, proposals=(b"a",)),
        )
    ),
    frames.StatusReport(
        3, 2, 1, "0.1.0", LEVEL_NEWEST, checkpoint=frames.CheckpointReport(1, "", {"a": "b"})
    ),
    frames.SnapshotBegin(1, 2, 1, ConfState(voters=(1, 2)), b"hash", 3, 1),
)
_CHANGE: Final = confchange.ConfChange(
    (confchange.SingleChange(confchange.ChangeKind.ADD_VOTER, 2),)
)
_TABLE: Final = snapshot_format.TableStart("bars", {"id": "uuid"})
_SEGMENT: Final = formats.SegmentName(1, 5, 5)
_KEY: Final = encryption_keys.SealingKey(b"k" * 32)
_KEYS: Final = encryption_keys.SealingKeys((encryption_keys.SealingKey(b"o" * 32), _KEY), _KEY)
_BAD_BACKUP: Final = (BackupDamaged, BackupTooNew)

_YAML: Final = """\
- &a
  name: Gimlet
  ingredients:
    - name: Gin
      amount: 4.5
      unit: cl
- {<<: *a, name: "Pier", tags: [sour]}
"""

PARSERS: Final[dict[str, Parser]] = {
    # Files
    "menu_table": Parser(read_menu, _encoded(menus.TABLE, menus.PRICE_LIST)),
    "menu_code_page": Parser(
        read_menu, (menus.TABLE.encode("cp1252"), menus.TABLE.encode("utf-16"))
    ),
    "menu_cells": Parser(lambda data: read_menu(MARK + data), _encoded(_CELLS)),
    "menu_json": Parser(read_menu, _encoded(menus.DOCUMENT, menus.DRINKS)),
    "recipe_json": Parser(read_menu, _encoded(menus.RECIPE, menus.OTHER_RECIPES)),
    "recipe_yaml": Parser(read_menu, _encoded(_YAML)),
    "recipe_page": Parser(read_menu, _encoded(menus.PAGE, menus.MARKED_PAGE)),
    "recipe_archive": Parser(
        read_menu, (menus.archive(_RECIPE_FILE), menus.archive(_RECIPE_FILE, zipfile.ZIP_STORED))
    ),
    "recipe_collection": Parser(read_menu, (menus.archive(_COLLECTION, zipfile.ZIP_STORED),)),
    "stocktake_sheet": Parser(
        lambda data: read_stock_file(data, "stocktake", [_GIN], MappingOverrides()),
        _encoded("Item;On hand (l);unit\nGin;1 1/2;l\n", "ingredient,amount\nGin,2.5 cl\n"),
        (SheetError,),
    ),
    # Fields
    "id_token": _of_field(
        lambda text: signed_claims(text, [{"kty": "RSA", "kid": "a", "e": "AQAB", "n": "_" * 342}]),
        "eyJhbGciOiJSUzI1NiIsImtpZCI6ImEifQ.eyJzdWIiOiJhZGEifQ.c2lnbmF0dXJl",
        refusal=Denied,
    ),
    "amount": _of_field(
        lambda text: read_measure(text, ingredient="lime juice"),
        *("1 1/2 oz (45 ml)", "2-3 dashes", "juice of ½", "1,5 cl", "两盎司半", "2 x 33cl"),
        refusal=MeasureRefused,
    ),
    "number": _of_field(as_decimal, "1 1/2", "-,5", "2½", refusal=QuantityError),
    "sizes": _of_field(parse_stated_sizes, "shot:4 cl; part:1 oz", refusal=MeasureRefused),
    "line_name": _of_field(
        read_line_name, "lemon or lime juice, chilled", "Tanqueray gin (or vodka; I use Acme 40%)"
    ),
    "recipe_line": _of_field(
        split_ingredient, "• 2 oz/60 ml rum (optional), to top", "金酒 45毫升"
    ),
    "price": _of_field(
        lambda text: parse_price(text, "EUR"), "EUR 1.999,00", "14.–", "3€50", refusal=PriceError
    ),
    "barcode": _of_field(parse_barcode, "4 006381 333931", "96385074", refusal=BarcodeError),
    "name": _of_field(lambda text: clean_text(text, length_max=120), "Crème", refusal=TextError),
    "email": _of_field(clean_email, "ada@example.org", refusal=TextError),
    "slug": _of_field(clean_slug, "night-owl", refusal=TextError),
    "iban": _of_field(clean_iban, "DE89 3704 0044 0532 0130 00", refusal=ValueError),
    "method": _of_field(
        lambda text: list(FoodFinder({}).in_text(text)), "Shake the egg, top with 0.0 gin. 加蛋清"
    ),
    "search": _of_field(search_words, "Piña colada 莫吉托"),
    "url": _of_field(
        PublicClient().parse,  # only checks the syntax and opens no connection
        *("https://example.org:8443/a?b=c", "https://[::1]/"),
        refusal=AddressForbidden,
    ),
    "cursor": _of_field(
        lambda text: decode_cursor(text, NameCursor, "bars"),
        encode_cursor(NameCursor("bars", "gin", ID)),
        refusal=InvalidCursor,
    ),
    "join_code": _of_field(
        parse_code, str(Code("127.0.0.1", 1, b"f" * 8, b"s" * 4)), refusal=BadCode
    ),
    # HTTP
    "strict_json": Parser(parse_json, _encoded(_ORDER), (Denied,), BODY_BYTES_MAX),
    "if_match": _of_header(parse_if_match, '"3"', 'W/"3-gzip" , "4"'),
    "if_none_match": _of_header(lambda text: entity_tags.etag_matches(text, '"a"'), '"a", W/"b"'),
    "accept_encoding": _of_header(
        lambda text: compression.accepts_encoding(text, "gzip"), "br, gzip;q=0.0"
    ),
    "idempotency_key": _of_header(parse_idempotency_key, ID),
    "cookie": _of_header(_read_cookies, f"bitebyte_index=1.17; bitebyte_device={'a' * 64}"),
    # Peer messages and stored data
    "peer_address": _of_field(_read_address, "node-1:7000", "[::1]:1", refusal=ValueError),
    "peer_frame": Parser(
        _read_frame,
        tuple(frames.encode_frame(frame)[frames.LENGTH_BYTES :] for frame in _FRAMES),
        (frames.FrameError,),
    ),
    "log_entry": Parser(_read_entry, (_ENTRY,), (UnknownEntry, CodecError)),
    "change_of_members": Parser(
        confchange.decode_change,
        (confchange.encode_change(_CHANGE),),
        (confchange.ConfChangeUnreadable,),
    ),
    "run_of_entries": Parser(
        lambda data: applied_entries.kept_in(40, bytes(32), None, data),
        ((Path(__file__).parents[1] / "repository" / "run-of-40.lz4").read_bytes(),),
        (DamagedDatabase,),
    ),
    "run_of_the_log": Parser(
        lambda data: list(
            log_rows.entries_in(
                [{"index": 40, "term": 1, "kind": 0, "data": data, "run_length": 40}]
            )
        ),
        ((Path(__file__).parents[1] / "repository" / "log-run-of-40.lz4").read_bytes(),),
        (DamagedDatabase,),
    ),
    "snapshot_piece": Parser(
        lambda data: snapshot_format.decode_piece(data, 0),
        (snapshot_format.encode_piece(snapshot_format.PieceKind.ROWS, 0, b"rows"),),
        (SnapshotDamaged,),
    ),
    "snapshot_table": Parser(
        lambda data: snapshot_format.decode_payload(data, snapshot_format.TableStart),
        (snapshot_format.encode_payload(_TABLE),),
        (SnapshotDamaged,),
    ),
    "sealing_keys": Parser(
        encryption_keys.parse_keys,
        (encryption_keys.format_keys(_KEYS),),
        (encryption_keys.BadKeys,),
        encryption_keys.FILE_BYTES_MAX,
    ),
    "sealed_secret": _of_field(
        lambda text: _KEYS.open(text, "push"),
        "sealed:5e318f8c:5PDPrQLn4idyNAPRjU5LwLspwhaKiYmAE9pIixi1LQ==",
    ),
    "backup_header": Parser(
        lambda data: formats.decode(data, formats.StoreHeader, "header"),
        (formats.encode(formats.StoreHeader(key="sealed")),),
        _BAD_BACKUP,
    ),
    "backup_part": Parser(
        lambda data: list(formats.split_pieces(data, "part")),
        (formats.join_pieces([b"one", b"two"]),),
        _BAD_BACKUP,
    ),
    "backup_log": Parser(
        lambda data: formats.decode_segment(data, _SEGMENT),
        (formats.encode_segment(1, (Entry(3, 5, _ENTRY),)),),
        _BAD_BACKUP,
    ),
}
