"""Renders QR codes."""

import base64
import io


def qr_svg(text: str, *, is_for_banks: bool = False) -> bytes:
    """Returns `text` as an SVG QR code, black on white regardless of the page's theme."""
    # Imported lazily, because most nodes never draw a QR code.
    import segno

    drawn = io.BytesIO()
    # EPC069-12 requires exactly error correction level M, and the encoding named in the payload.
    encoding = "utf-8" if is_for_banks else None
    code = segno.make(text, error="m", micro=False, encoding=encoding, boost_error=not is_for_banks)
    code.save(drawn, kind="svg", scale=8, light="#fff")
    return drawn.getvalue()


def qr_data_url(text: str) -> str:
    """Returns the QR code as a `data:` image, for a secret that must not be part of a URL."""
    return f"data:image/svg+xml;base64,{base64.b64encode(qr_svg(text)).decode()}"
