"""Pictures to scan."""

import io


def qr_svg(text: str, *, is_for_banks: bool = False) -> bytes:
    """The text as a QR code: black on white, whatever the page around it looks like."""
    # Loaded when the first code is shown: most nodes never draw one.
    import segno

    drawn = io.BytesIO()
    # EPC069-12 wants level M and no better, and the encoding that its text names.
    encoding = "utf-8" if is_for_banks else None
    code = segno.make(text, error="m", micro=False, encoding=encoding, boost_error=not is_for_banks)
    code.save(drawn, kind="svg", scale=8, light="#fff")
    return drawn.getvalue()
