"""What reads the requests of the short way: compiled code where that is installed (decision 0048).

The functions in Python are the reference; `test_api_readers.py` holds their twins to them.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bitebyte.api import order_request
from bitebyte.api.http.headers import Header
from bitebyte.api.wire import whole_request
from bitebyte.domain.orders.order import OrderLineInput
from bitebyte.domain.orders.plain import LIMITS
from bitebyte.node.native import import_native


@dataclass(frozen=True, slots=True)
class Readers:
    """Each returns None at any doubt, and the request then takes a longer way."""

    read_whole: Callable[[bytes], whole_request.WholeRequest | None]
    read_head: Callable[[str, Sequence[Header]], order_request.OrderHead | None]
    decode_lines: Callable[[bytes], tuple[OrderLineInput, ...] | None]


def python_readers() -> Readers:
    """The reference."""
    return Readers(whole_request.read_whole, order_request.read_head, order_request.decode_lines)


def load_readers() -> Readers:
    """The compiled ones, or else the reference: a node then logs `node.not_compiled` anyway."""
    try:
        native = import_native()
    except ImportError:
        return python_readers()
    compiled = native.Readers(
        new_request=whole_request.WholeRequest,
        new_head=order_request.OrderHead,
        new_line=OrderLineInput,
        head_bytes_max=whole_request.HEAD_BYTES_MAX,
        headers_max=whole_request.HEADERS_MAX,
        body_bytes_max=order_request.BODY_BYTES_MAX,
        limits=LIMITS,
    )
    return Readers(compiled.read_whole, compiled.read_head, compiled.decode_lines)
