"""Generates a video of a barcode for Chromium's fake camera."""

from pathlib import Path

_LEFT_ODD = ("0001101", "0011001", "0010011", "0111101", "0100011",
             "0110001", "0101111", "0111011", "0110111", "0001011")  # fmt: skip
_PARITIES = ("LLLLLL", "LLGLGG", "LLGGLG", "LLGGGL", "LGLLGG",
             "LGGLLG", "LGGGLL", "LGLGLG", "LGLGGL", "LGGLGL")  # fmt: skip
_WIDTH, _HEIGHT = 640, 480
_MODULE_PX = 4


def _modules(code: str) -> str:
    """Encodes an EAN-13 (GS1 General Specifications, 5.2) as modules, with 1 for black."""
    inverted = str.maketrans("01", "10")
    digits = [int(digit) for digit in code]
    left = "".join(
        _LEFT_ODD[digit] if parity == "L" else _LEFT_ODD[digit].translate(inverted)[::-1]
        for digit, parity in zip(digits[1:7], _PARITIES[digits[0]], strict=True)
    )
    right = "".join(_LEFT_ODD[digit].translate(inverted) for digit in digits[7:])
    return f"101{left}01010{right}101"


def write_barcode_video(path: Path, code: str) -> Path:
    """Writes a still video for Chromium's `--use-file-for-fake-video-capture`, which loops it."""
    lines = b"".join(
        (b"\x10" if module == "1" else b"\xeb") * _MODULE_PX for module in _modules(code)
    )
    margin = _WIDTH - len(lines)
    row = b"\xeb" * (margin // 2) + lines + b"\xeb" * (margin - margin // 2)
    grey = b"\x80" * (_WIDTH * _HEIGHT // 2)
    header = f"YUV4MPEG2 W{_WIDTH} H{_HEIGHT} F10:1 Ip A1:1 C420jpeg\n".encode()
    path.write_bytes(header + (b"FRAME\n" + row * _HEIGHT + grey) * 2)
    return path
