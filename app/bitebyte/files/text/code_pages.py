"""The encodings that a user may state, and the usual code page of a bar's region.

Excel saves CSV in the system's code page without declaring it. Drink names are too short for
statistical detectors, so the bar's region decides.
"""

from typing import Final, Literal

lazy from bitebyte.vocabulary import word_table

CodePage = Literal[
    "windows-1252", "windows-1250", "windows-1251", "windows-1253", "windows-1254",
    "windows-1255", "windows-1256", "windows-1257", "windows-1258", "macintosh", "ibm850",
    "gbk", "shift_jis", "euc-kr", "big5", "utf-8", "utf-16",
]  # fmt: skip
CODE_PAGES: Final[dict[CodePage, str]] = {
    "windows-1252": "cp1252", "windows-1250": "cp1250", "windows-1251": "cp1251",
    "windows-1253": "cp1253", "windows-1254": "cp1254", "windows-1255": "cp1255",
    "windows-1256": "cp1256", "windows-1257": "cp1257", "windows-1258": "cp1258",
    "macintosh": "mac_roman", "ibm850": "cp850", "gbk": "gbk", "shift_jis": "cp932",
    "euc-kr": "cp949", "big5": "cp950", "utf-8": "utf-8", "utf-16": "utf-16",
}  # fmt: skip
"""Maps the IANA names that a user may specify to Python codecs."""


def usual_code_page(currency: str, timezone: str) -> str:
    """Returns the default Windows codec in the region with this currency and time zone."""
    place = timezone.rpartition("/")[2]
    for codec, places in word_table("currencies", "code_pages_by_place").items():
        if place in places.split():
            return codec
    usual = word_table("currencies", "code_pages")
    return next((codec for codec, codes in usual.items() if currency in codes.split()), "cp1252")
