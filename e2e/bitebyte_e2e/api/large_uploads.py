"""Uploads near the size limits, which a reverse proxy must let through."""

import io

from PIL import Image

from bitebyte_e2e.api.bar import Bar
from bitebyte_e2e.api.client import Client

MIB = 1024 * 1024


def check_large_uploads(owner: Client, bar: Bar) -> None:
    """Fails unless large files are accepted, and BiteByte itself rejects an oversized one."""
    photograph = io.BytesIO()
    Image.effect_noise((2_600, 2_000), 120).convert("RGB").save(photograph, "JPEG", quality=90)
    assert 4 * MIB < len(photograph.getvalue()) < 10 * MIB
    header = "product,section,price,description,ingredient,amount,unit\n"
    row = f"Drink %d,Long,5.00,{'x' * 1_900},Gin,30,ml\n"
    menu = header + "".join(row % number for number in range(1_070))
    assert 1.9 * MIB < len(menu) < 2 * MIB
    product = f"/products/{bar.products['Negroni']}/image"
    jpeg, csv = {"Content-Type": "image/jpeg"}, {"Content-Type": "text/csv"}
    owner.expect(200, "PUT", product, content=photograph.getvalue(), headers=jpeg)
    owner.expect(201, "POST", f"/bars/{bar.id}/menu-imports", content=menu, headers=csv)
    # The 413 for an oversized body must come from BiteByte and not from the proxy.
    too_large = photograph.getvalue().ljust(10 * MIB + 1, b"\0")
    refused = owner.request("PUT", product, content=too_large, headers=jpeg)
    assert (refused.status, refused.code) == (413, "body_too_large")
