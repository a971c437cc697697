"""Maps error codes to HTTP statuses, and builds problem documents (RFC 9457).

PROBLEMS has the status and title of every code; a test checks that it covers the domain's codes.
"""

from collections.abc import Mapping
from http import HTTPStatus
from http.client import responses
from typing import Any, Final

import msgspec

from bitebyte.api.schemas.column_mappings import mapping_answer
from bitebyte.api.schemas.field_errors import field_fault
from bitebyte.api.schemas.inventory.shortages import shortage_answer
from bitebyte.node.types import (
    CannotJudge,
    Halted,
    NodeError,
    NodeStopped,
    NoLeader,
    NotYetSupported,
    OutcomeUnknown,
    Overloaded,
    TooFarBehind,
    VolumeFull,
)
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.file_io.unmapped_table import Unmapped
from bitebyte.service.kernel.errors import Busy, Denied

PROBLEM_TYPE: Final = b"application/problem+json"

PROBLEMS: Final[dict[str, tuple[int, str]]] = {
    # Problems with the request or its credentials.
    "body_required": (400, "A body is required"),
    "invalid_json": (400, "Not JSON"),
    "json_too_deep": (400, "JSON nested too deeply"),
    "idempotency_key_required": (400, "Idempotency-Key is missing"),
    "idempotency_key_invalid": (400, "Invalid Idempotency-Key"),
    "if_match_invalid": (400, "Invalid If-Match"),
    "min_index_invalid": (400, "Invalid BiteByte-Min-Index"),
    "not_authenticated": (401, "Not signed in"),
    "invalid_credentials": (401, "Wrong e-mail address or password"),
    "second_factor_required": (401, "A one-time code is needed"),
    "second_factor_invalid": (401, "Wrong one-time code"),
    "forbidden": (403, "Not allowed"),
    "merchant_required": (403, "Only merchants may do this"),
    "owner_required": (403, "Only owners may do this"),
    "staff_required": (403, "Only staff may do this"),
    "account_required": (403, "Account required"),
    "guest_blocked": (403, "Ordering has ended"),
    "customer_blocked": (403, "Blocked by the bar"),
    "table_or_membership_required": (403, "Table guests and members only"),
    "link_invalid": (403, "Link not valid"),
    "guest_elsewhere": (403, "Guest of another bar"),
    "table_code_invalid": (403, "Code not valid"),
    "pin_wrong": (403, "Wrong PIN"),
    "register_locked": (403, "Device locked"),
    "pin_locked": (403, "PIN locked"),
    "pin_not_set": (409, "No PIN is set"),
    "api_key_not_allowed": (403, "An API key does not allow this"),
    "password_required": (403, "A PIN does not allow this"),
    "password_wrong": (403, "Wrong password"),
    "password_not_set": (409, "No password is set"),
    "identity_not_linked": (403, "Identity not linked"),
    "identity_taken": (409, "Identity linked to another account"),
    "oidc_expired": (403, "Single sign-on has expired"),
    "oidc_token_invalid": (403, "ID token not valid"),
    "oidc_not_fresh": (403, "Authentication is not recent"),
    # The provider's failures are not 5xx, which would make clients try another node.
    "oidc_not_configured": (409, "Single sign-on is not set up"),
    "oidc_misconfigured": (409, "Single sign-on is misconfigured"),
    "oidc_unreachable": (409, "Identity provider unreachable"),
    "oidc_certificate_untrusted": (409, "Identity provider's certificate not trusted"),
    "oidc_redirect_refused": (409, "Redirect address not registered"),
    "oidc_secret_refused": (409, "Client secret refused"),
    "oidc_clock_skew": (409, "Clocks differ"),
    "cross_site_request": (403, "Request from another site"),
    "not_found": (404, "Not found"),
    "method_not_allowed": (405, "Method not allowed"),
    "body_timeout": (408, "Request timeout"),
    "body_too_large": (413, "Body too large"),
    "path_too_long": (414, "URL too long"),
    "unsupported_media_type": (415, "Content type not supported"),
    "validation_failed": (422, "Validation failed"),
    "if_match_required": (428, "If-Match is missing"),
    "too_many_attempts": (429, "Too many attempts"),
    "too_many_requests": (429, "Too many requests"),
    # Policies and quotas set by the site's administrator.
    "administrator_required": (403, "Only administrators may do this"),
    "account_disabled": (403, "Account disabled"),
    "invitation_required": (403, "Invitation required"),
    "registration_closed": (403, "Registration is closed"),
    "bar_opening_closed": (403, "No new bars"),
    "bar_suspended": (404, "Bar suspended"),
    "bar_not_suspended": (409, "Bar is not suspended"),
    "bar_quota_reached": (409, "Bar quota reached"),
    "storage_quota_reached": (409, "Storage quota reached"),
    "export_too_large": (409, "Export too large"),
    "backup_not_found": (404, "No backup"),
    "own_account": (409, "Not possible for your own account"),
    "administrator_limit_reached": (409, "Too many administrators"),
    "invitation_limit_reached": (409, "Too many invitations"),
    "setting_managed": (409, "Setting is managed"),
    # Resources that do not exist or are hidden from the caller.
    "account_not_found": (404, "Account not found"),
    "alert_not_found": (404, "Alert not found"),
    "bar_not_found": (404, "Bar not found"),
    "import_not_found": (404, "Import not found"),
    "api_key_not_found": (404, "API key not found"),
    "invitation_not_found": (404, "Invitation not found"),
    "guest_not_found": (404, "Guest not found"),
    "image_not_found": (404, "Image not found"),
    "index_not_kept": (404, "Index no longer kept"),
    "ingredient_not_found": (404, "Ingredient not found"),
    "member_not_found": (404, "Member not found"),
    "notification_not_found": (404, "Notification not found"),
    "order_not_found": (404, "Order not found"),
    "session_not_found": (404, "Session not found"),
    "staff_not_found": (404, "Staff member not found"),
    "table_not_found": (404, "Table not found"),
    "destination_not_found": (404, "Destination not found"),
    "webhook_not_found": (404, "Webhook not found"),
    "product_not_found": (404, "Product not found"),
    "delivery_not_found": (404, "Delivery not found"),
    "movement_not_found": (404, "Stock movement not found"),
    "stocktake_not_found": (404, "Stocktake not found"),
    # Conflicts with the current state.
    "barcode_taken": (409, "Barcode taken"),
    "batch_cycle": (409, "Recipe contains itself"),
    "batch_limit_reached": (409, "Batch recipe limit reached"),
    "bar_paused": (409, "Ordering is paused"),
    "email_taken": (409, "E-mail address taken"),
    "already_member": (409, "Already a cluster member"),
    "image_limit_reached": (409, "Image storage limit reached"),
    "import_has_errors": (409, "Import has errors"),
    "ingredient_in_use": (409, "Ingredient is in use"),
    "merge_conflict": (409, "Ingredients cannot be merged yet"),
    "merge_too_large": (409, "Too much to merge at once"),
    "insufficient_stock": (409, "Not enough in stock"),
    "invalid_transition": (409, "Invalid order transition"),
    "last_administrator": (409, "A site needs an administrator"),
    "account_has_open_business": (409, "Open orders or tabs"),
    "last_owner": (409, "A bar needs an owner"),
    "favourite_limit_reached": (409, "Too many favourites"),
    "entry_voided": (409, "Request was voided"),
    "guest_limit_reached": (409, "Guest's limit reached"),
    "open_drinks_limit_reached": (409, "Too many open drinks"),
    "block_limit_reached": (409, "Too many blocked customers"),
    "customer_is_staff": (409, "Staff cannot be blocked"),
    "too_many_links": (409, "Too many links requested"),
    "open_orders_limit_reached": (409, "Too many open orders"),
    "name_taken": (409, "Name taken"),
    "not_a_configuration_change": (409, "Configuration change required"),
    "not_house_made": (409, "Ingredient has no batch recipe"),
    "not_tracked": (409, "Ingredient is not counted"),
    "choice_not_available": (409, "Choice not available"),
    "club_limit_reached": (409, "Too many members"),
    "price_changed": (409, "Price changed"),
    "product_not_available": (409, "Product not available"),
    "second_factor_active": (409, "Two-factor authentication already enabled"),
    "slug_taken": (409, "Slug taken"),
    "api_key_limit_reached": (409, "API key limit reached"),
    "staff_limit_reached": (409, "Staff limit reached"),
    "not_reversible": (409, "Entry cannot be reversed"),
    "stock_already_used": (409, "Stock has been used"),
    "stock_changed": (409, "Stock has changed"),
    "stock_corrected": (409, "Stock has been recounted"),
    "stock_below_reserved": (409, "Stock below what is reserved"),
    "table_full": (409, "Too many guests for one code"),
    "table_limit_reached": (409, "Too many tables"),
    "too_many_bars": (409, "Works at too many bars"),
    "stocktake_finished": (409, "Stocktake is finished"),
    "destination_limit_reached": (409, "Too many destinations"),
    "mail_not_configured": (409, "No mail server"),
    "phone_alerts_off": (409, "Phone alerts are off"),
    "phone_alerts_undeliverable": (409, "Phone alerts cannot be delivered"),
    "recipe_links_off": (409, "Recipe links are off"),
    "link_not_allowed": (409, "Link is not allowed"),
    "page_unavailable": (409, "Page cannot be loaded"),
    "page_refused": (409, "Site refused the request"),
    "page_without_recipe": (409, "Page has no marked-up recipe"),
    "webhook_limit_reached": (409, "Too many webhooks"),
    "stock_limit_exceeded": (409, "Maximum quantity exceeded"),
    "wrong_member": (409, "Wrong member or cluster"),
    "clock_not_trusted": (409, "The clock may be wrong"),
    "stale_version": (412, "Version is stale"),
    # Well-formed but invalid requests.
    "disposition_required": (422, "Disposition is missing"),
    "idempotency_key_reused": (422, "Idempotency-Key used for another request"),
    "invalid_account": (422, "Invalid account"),
    "invalid_bar": (422, "Invalid bar"),
    "invalid_batch": (422, "Invalid batch"),
    "invalid_delivery": (422, "Invalid delivery"),
    "invalid_choices": (422, "Invalid choices"),
    "invalid_price_rules": (422, "Invalid price rules"),
    "invalid_translations": (422, "Invalid translations"),
    "invalid_image": (422, "Invalid image"),
    "invalid_ingredient": (422, "Invalid ingredient"),
    "invalid_movement": (422, "Invalid movement"),
    "invalid_product": (422, "Invalid product"),
    "invalid_push_subscription": (422, "Invalid push subscription"),
    "invalid_order": (422, "Invalid order"),
    "invalid_guest_limits": (422, "Invalid limits"),
    "invalid_stocktake": (422, "Invalid stocktake"),
    "invalid_destination": (422, "Invalid notification service"),
    "invalid_mail_server": (422, "Invalid mail settings"),
    "invalid_webhook": (422, "Invalid webhook"),
    "invalid_staff": (422, "Invalid staff role"),
    "out_of_range": (422, "Value out of range"),
    "report_too_large": (422, "Report too large"),
    "unit_mismatch": (422, "Units do not match"),
    # Tabs and the till.
    "tab_not_found": (404, "Tab not found"),
    "receipt_not_found": (404, "Receipt not found"),
    "payment_link_not_found": (404, "Payment link not found"),
    "till_report_not_found": (404, "Till report not found"),
    "tabs_off": (409, "Tabs are disabled"),
    "tab_settled": (409, "Tab is settled"),
    "tab_changed": (409, "Tab has changed"),
    "tab_full": (409, "Tab is too long"),
    "tab_paid_meanwhile": (409, "Conflicting payment"),
    "amount_exceeds_balance": (409, "Amount exceeds balance"),
    "refund_required": (409, "A refund is due"),
    "refund_exceeds_payment": (409, "Refund exceeds payment"),
    "receipt_certified": (409, "Receipt is certified"),
    "transfers_off": (409, "Bank transfers not configured"),
    "provider_failed": (409, "Payment provider error"),
    "till_open": (409, "Till is open"),
    "till_closed": (409, "Till is closed"),
    "till_changed": (409, "Till has changed"),
    "till_short": (409, "Not enough cash in the till"),
    "till_full": (409, "Till limit reached"),
    "export_not_possible": (422, "Export not possible"),
    # Server errors.
    "internal_error": (500, "Internal error"),
    "halted": (503, "Halted"),
    "no_leader": (503, "No leader"),
    "not_yet_supported": (503, "Upgrade in progress"),
    "node_starting": (503, "Node is starting"),
    "node_behind": (503, "Node is behind"),
    "outcome_unknown": (503, "Outcome unknown"),
    "overloaded": (503, "Overloaded"),
    "sealing_key_missing": (503, "Encryption key missing"),
    "volume_full": (503, "Insufficient storage"),
    "database_unavailable": (503, "Database not available"),
}

UNLISTED_STATUS: Final = 409
"""The status for a code that only a newer leader knows, during a rolling upgrade."""

OutageWords = Mapping[type[Exception], tuple[str, str]]
"""The code and detail for each kind of error. `{reason}` stands for the error's own text."""

_NO_LEADER: Final = (
    "no_leader",
    "The cluster has no leader right now. Nothing was written. Try again in a second.",
)
_OVERLOADED: Final = (
    "overloaded",
    "This node is overloaded. Nothing was written. Try again in a second.",
)
OUTAGES: Final[OutageWords] = {
    NoLeader: _NO_LEADER,
    NodeStopped: _NO_LEADER,
    Overloaded: _OVERLOADED,
    Busy: _OVERLOADED,
    VolumeFull: ("volume_full", "{reason}. Nothing was written."),
    OutcomeUnknown: (
        "outcome_unknown",
        "The outcome is unknown. It is safe to retry on any node with the same Idempotency-Key.",
    ),
    TooFarBehind: (
        "node_behind",
        "This node has not caught up with what you have already seen. Nothing was written. "
        "Try again, or use another node.",
    ),
    Halted: (
        "halted",
        "This node is read-only after an internal error, until an administrator intervenes. "
        "Nothing was written.",
    ),
    NotYetSupported: (
        "not_yet_supported",
        "Not all cluster members support this yet: an upgrade is in progress. Nothing was "
        "written. Try again when it is finished.",
    ),
    CannotJudge: (
        "database_unavailable",
        "The database of this node is damaged. Nothing was written. Try another node.",
    ),
    DatabaseUnavailable: (
        "database_unavailable",
        "This node's PostgreSQL is not responding. Nothing was written. Try again, or use another "
        "node.",
    ),
}


class Problem(msgspec.Struct, frozen=True):
    """An encoded error response."""

    status: int
    headers: tuple[tuple[bytes, bytes], ...]
    body: bytes


def problem(
    code: str,
    detail: str,
    *,
    request_id: str,
    headers: tuple[tuple[bytes, bytes], ...] = (),
    **members: Any,
) -> Problem:
    """Returns the problem for `code`. `members` are added to the body."""
    status, title = PROBLEMS.get(code, (UNLISTED_STATUS, HTTPStatus(UNLISTED_STATUS).phrase))
    return _encoded(code, status, title, detail, request_id, headers, members)


def problem_of_status(
    status: int, detail: str, headers: Mapping[str, str], request_id: str
) -> Problem:
    """Returns the problem for an `HTTPException`. Its code is the status's name: `forbidden`."""
    title = responses.get(status, "Error")
    raw = tuple((name.lower().encode(), value.encode()) for name, value in headers.items())
    return _encoded(title.lower().replace(" ", "_"), status, title, detail, request_id, raw, {})


def _encoded(
    code: str,
    status: int,
    title: str,
    detail: str,
    request_id: str,
    headers: tuple[tuple[bytes, bytes], ...],
    members: dict[str, Any],
) -> Problem:
    body = {
        "type": f"urn:bitebyte:problem:{code.replace('_', '-')}",
        "title": title,
        "status": status,
        "detail": detail,
        "code": code,
        "request_id": request_id,
        **members,
    }
    return Problem(
        status,
        (
            (b"content-type", PROBLEM_TYPE),
            (b"cache-control", b"no-store"),
            *headers,
        ),
        msgspec.json.encode(body),
    )


def problem_of_denied(denied: Denied, request_id: str) -> Problem:
    """Returns the problem for a service's refusal."""
    members: dict[str, Any] = {}
    headers: list[tuple[bytes, bytes]] = []
    if denied.errors:
        members["errors"] = [field_fault(fault.pointer, fault.message) for fault in denied.errors]
    if denied.shortages:
        members["shortages"] = [shortage_answer(shortage) for shortage in denied.shortages]
    if denied.orders:
        members["orders"] = [
            {"id": order.id, "number": order.number, "status": order.status}
            for order in denied.orders
        ]
    if denied.short_order_ids:
        members["short_order_ids"] = list(denied.short_order_ids)
    if isinstance(denied, Unmapped):
        members["mapping"] = mapping_answer(denied.mapping)
    if denied.current_version is not None:
        members["current_version"] = denied.current_version
        headers.append((b"etag", b'"%d"' % denied.current_version))
    if denied.is_replay:
        headers.append((b"idempotent-replayed", b"true"))
    if denied.index is not None:
        headers.append((b"bitebyte-index", b"%d" % denied.index))
    if denied.retry_after_s is not None:
        headers.append((b"retry-after", b"%d" % denied.retry_after_s))
    if PROBLEMS.get(denied.code, (0, ""))[0] == HTTPStatus.UNAUTHORIZED:
        headers.append((b"www-authenticate", b'Bearer realm="bitebyte"'))
    return problem(
        denied.code, denied.detail, request_id=request_id, headers=tuple(headers), **members
    )


def problem_of_outage(
    error: NodeError | Busy | DatabaseUnavailable, request_id: str, words: OutageWords = OUTAGES
) -> Problem:
    """Returns the 503 problem for a temporary condition, with `Retry-After`."""
    code, detail = next(words[kind] for kind in type(error).__mro__ if kind in words)
    detail = detail.format(reason=str(error).capitalize())
    return problem(code, detail, request_id=request_id, headers=((b"retry-after", b"1"),))


def problem_of_unforeseen(request_id: str) -> Problem:
    """Returns the problem for an unexpected exception. It reveals only the request id."""
    return problem(
        "internal_error",
        "An internal error occurred. It was logged with the request id.",
        request_id=request_id,
    )


def problem_of_invalid_cursor(request_id: str) -> Problem:
    message = "must be the `next_cursor` of an earlier page of this list"
    return problem(
        "validation_failed",
        "The cursor is not valid for this list.",
        request_id=request_id,
        errors=[{"pointer": "/cursor", "in": "query", "message": message}],
    )
