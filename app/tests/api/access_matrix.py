"""Who may call which route: one line for each operation of the OpenAPI document.

A new route needs a line here, or `test_api_access.py` fails. A line says who may make the call;
everybody else has to be refused, which is tried with every one of them:

    "list_tables": Access(STAFF),                             # method, path, 2xx: of the document
    "create_table": Access(OWNER, {"name": "Table {new}"}),   # with a body

`{new}` stands for a number that no other call has. Names of path parameters (`{order_id}`) stand
for things of the scene's bar and of its customer, which `make_things` in `api_operations.py` makes.

Where the permission depends on a field, or success on a fresh resource, add lines to `CASES`.
A route of a bar also says what API keys may do, at the end of this file.
"""

import enum
from dataclasses import dataclass, field
from typing import Any, Final


class Who(enum.StrEnum):
    """The kinds of caller that are tested on every route, relative to the scene's bar."""

    ANONYMOUS = "anonymous"
    CUSTOMER = "customer"
    """The customer who placed the order that the request paths refer to."""
    OTHER_CUSTOMER = "other customer"
    OTHER_MERCHANT = "merchant of another bar"
    OWNER = "owner"
    BARTENDER = "bartender"
    GUEST = "guest"
    """A guest at one of the bar's tables, without an account."""
    WAS_STAFF = "was staff"
    """A dismissed owner with a session from before the dismissal. No matrix entry names them:
    every route must treat them like the merchant of another bar."""


PUBLIC: Final = frozenset(Who)
SIGNED_IN: Final = PUBLIC - {Who.ANONYMOUS}
OWNER: Final = frozenset({Who.OWNER})
STAFF: Final = OWNER | {Who.BARTENDER}
"""Everyone who works at the bar."""
BARTENDER_REFUSED: Final = {Who.BARTENDER: 403}
"""Use with `OWNER` when bartenders can see the resource but may not make the call."""


@dataclass(frozen=True)
class Access:
    """A request and the callers who may make it. Anonymous callers get 401. All others get 404,
    which hides that the resource exists. `refusals` lists exceptions."""

    may: frozenset[Who]
    body: Any = None
    headers: dict[str, str] = field(default_factory=dict[str, str])
    status: int | None = None
    """The status for allowed callers. None means the success status in the OpenAPI document."""
    refusals: dict[Who, int] = field(default_factory=dict[Who, int])
    given: str = ""
    """The entry of `GIVEN` in `api_operations.py` that creates a resource for each allowed call."""
    shows: dict[str, Any] = field(default_factory=dict[str, Any])
    """The values that the response to an allowed call must contain."""
    query: str = ""
    """Appended to the path, with its question mark."""

    def status_for(self, who: Who, success: int) -> int:
        if who is Who.WAS_STAFF:
            who = Who.OTHER_MERCHANT
        if who in self.may:
            return self.status or success
        return self.refusals.get(who, 401 if who is Who.ANONYMOUS else 404)


def for_administrators(body: Any = None) -> Access:
    """Describes an administrator-only route, which refuses every caller in `Who`.
    `test_api_administration.py` tests the successful calls."""
    return Access(frozenset(), body, refusals=dict.fromkeys(SIGNED_IN, 403))


WRONG_PASSWORD: Final = {"current_password": "not this one"}
NEW_KEY: Final = {"Idempotency-Key": "access-{new}"}
ANY_STAFF: Final = STAFF | {Who.OTHER_MERCHANT}
ON_THE_TAB: Final = STAFF | {Who.CUSTOMER}

MATRIX: Final[dict[str, Access]] = {
    # Accounts
    "get_profile": Access(SIGNED_IN),
    "update_profile": Access(SIGNED_IN, {"locale": "en"}),
    "list_sessions": Access(SIGNED_IN),
    "end_session": Access(frozenset({Who.CUSTOMER})),
    "change_password": Access(SIGNED_IN, WRONG_PASSWORD | {"new_password": "x" * 12}, status=403),
    "delete_account": Access(SIGNED_IN, WRONG_PASSWORD, status=403),
    "offer_second_factor": Access(SIGNED_IN, WRONG_PASSWORD, status=403),
    "get_recovery_options": Access(PUBLIC),
    "reset_password": Access(PUBLIC, {"token": "none", "new_password": "x" * 12}, status=403),
    "get_email": Access(SIGNED_IN - {Who.GUEST}, refusals={Who.GUEST: 403}),
    "change_email": Access(SIGNED_IN, WRONG_PASSWORD | {"email": "a@example.org"}, status=403),
    "confirm_email": Access(SIGNED_IN, {"token": "none"}, status=403),
    "take_seat": Access(SIGNED_IN, {"code": "WRONG"}, status=403),
    "leave_seat": Access(SIGNED_IN - {Who.GUEST}, refusals={Who.GUEST: 403}),
    "list_favourites": Access(SIGNED_IN),
    "add_favourite": Access(SIGNED_IN),
    "remove_favourite": Access(SIGNED_IN),
    "activate_second_factor": Access(SIGNED_IN, {"code": "000000"}, status=422),
    "end_second_factor": Access(SIGNED_IN, WRONG_PASSWORD, status=403),
    # Single sign-on is off here. `test_api_oidc.py` tests it with a provider.
    "get_oidc_provider": Access(PUBLIC, shows={"is_enabled": False}),
    "start_oidc": Access(PUBLIC, {}, status=409),
    "redeem_oidc_code": Access(PUBLIC, {"code": "none", "state": "none"}, status=409),
    "sign_in_with_oidc": Access(PUBLIC, {"id_token": "none"}, status=409),
    "register_with_oidc": Access(
        PUBLIC,
        {"id_token": "none", "email": "a@example.org", "display_name": "A", "role": "customer"},
        status=409,
    ),
    "get_identity": Access(SIGNED_IN, status=409),
    "link_identity": Access(SIGNED_IN, WRONG_PASSWORD | {"id_token": "none"}, status=409),
    "unlink_identity": Access(SIGNED_IN, WRONG_PASSWORD, status=409),
    "confirm_identity": Access(SIGNED_IN, {"id_token": "none"}, status=409),
    # Administration
    "get_policies": Access(PUBLIC),
    "check_invitation": Access(PUBLIC, {"code": "unknown"}),
    "get_restore": Access(SIGNED_IN),
    "confirm_restore": Access(SIGNED_IN),
    "accept_site_invitation": Access(
        SIGNED_IN - {Who.GUEST}, {"code": "unknown"}, status=404, refusals={Who.GUEST: 403}
    ),
    "get_site_settings": for_administrators(),
    "update_site_settings": for_administrators({}),
    "list_site_invitations": for_administrators(),
    "invite_to_site": for_administrators({}),
    "revoke_site_invitation": for_administrators(),
    "list_managed_accounts": for_administrators(),
    "update_managed_account": for_administrators({}),
    "delete_managed_account": for_administrators(),
    "end_managed_sessions": for_administrators(),
    "create_managed_reset_link": for_administrators(WRONG_PASSWORD),
    "list_managed_bars": for_administrators(),
    "update_managed_bar": for_administrators({}),
    "delete_managed_bar": for_administrators(),
    "export_managed_bar": for_administrators(),
    "get_backup_location": for_administrators(),
    "download_backup": for_administrators(),
    "list_admin_events": for_administrators(),
    # Bars
    "list_bars": Access(PUBLIC),
    "get_bar": Access(PUBLIC),
    "create_bar": Access(
        SIGNED_IN - {Who.GUEST},
        {"name": "B", "slug": "bar-{new}", "currency": "EUR", "timezone": "UTC"},
        refusals={Who.GUEST: 403},
    ),
    "update_bar": Access(STAFF, {"ordering_state": "open"}),
    "get_ordering_rules": Access(OWNER, refusals=BARTENDER_REFUSED),
    "update_ordering_rules": Access(OWNER, {"open_drinks_max": 0}, refusals=BARTENDER_REFUSED),
    "block_customer": Access(OWNER, refusals=BARTENDER_REFUSED),
    "unblock_customer": Access(OWNER, refusals=BARTENDER_REFUSED),
    "remove_bar_picture": Access(OWNER, refusals=BARTENDER_REFUSED),
    # Staff
    "list_staff": Access(STAFF),
    "change_staff_role": Access(OWNER, {"role": "bartender"}, refusals=BARTENDER_REFUSED),
    "remove_staff": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_invitations": Access(OWNER, refusals=BARTENDER_REFUSED),
    "invite_staff": Access(OWNER, {}, refusals=BARTENDER_REFUSED),
    "withdraw_invitation": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_audit_events": Access(OWNER, refusals=BARTENDER_REFUSED),
    # API keys. `test_api_api_keys.py` tests the successful calls.
    "list_api_keys": Access(OWNER, refusals=BARTENDER_REFUSED),
    "create_api_key": Access(
        OWNER, WRONG_PASSWORD | {"name": "Script"}, status=403, refusals=BARTENDER_REFUSED
    ),
    "revoke_api_key": Access(OWNER, status=404, refusals=BARTENDER_REFUSED),
    # Tables
    "list_tables": Access(STAFF),
    "create_table": Access(OWNER, {"name": "Table {new}"}, refusals=BARTENDER_REFUSED),
    "change_table_code": Access(STAFF),
    "set_table_code_kind": Access(OWNER, {"code_kind": "permanent"}, refusals=BARTENDER_REFUSED),
    "clear_table": Access(STAFF),
    "get_table_name": Access(PUBLIC),
    "check_ordering_access": Access(PUBLIC, {}),
    "get_table_qr": Access(STAFF),
    "limit_guests": Access(
        OWNER, {"line_quantity_max": 6, "guest_quantity_max": 20}, refusals=BARTENDER_REFUSED
    ),
    "remove_table": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_guests": Access(STAFF),
    "block_guest": Access(STAFF),
    # Menu
    "get_menu": Access(PUBLIC),
    "search_menu": Access(PUBLIC),
    "list_products": Access(STAFF),
    "create_product": Access(
        OWNER, {"name": "P {new}", "section": "S", "price_minor": 1}, refusals=BARTENDER_REFUSED
    ),
    "get_choices": Access(STAFF),
    "set_choices": Access(OWNER, {"choices": []}, refusals=BARTENDER_REFUSED),
    "try_variant": Access(PUBLIC, {"product_id": "{product_id}"}),
    "get_price_rules": Access(STAFF),
    "set_price_rules": Access(OWNER, {"rules": []}, refusals=BARTENDER_REFUSED),
    "list_club_members": Access(OWNER, refusals=BARTENDER_REFUSED),
    "add_club_member": Access(
        OWNER, {"email": "nobody@example.org"}, status=422, refusals=BARTENDER_REFUSED
    ),
    "remove_club_member": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_choices_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_translations": Access(STAFF),
    "translate_menu": Access(OWNER, {"items": []}, refusals=BARTENDER_REFUSED),
    "get_shelf": Access(OWNER, refusals=BARTENDER_REFUSED),
    "search_shelf": Access(OWNER, refusals=BARTENDER_REFUSED),
    "read_bottle_list": Access(OWNER, {}, status=422, refusals=BARTENDER_REFUSED),
    "add_to_shelf": Access(
        OWNER, {"items": [{"name": "Bottle {new}"}]}, NEW_KEY, refusals=BARTENDER_REFUSED
    ),
    "undo_shelf_addition": Access(
        OWNER, {"idempotency_key": "unused"}, status=409, refusals=BARTENDER_REFUSED
    ),
    "add_classics": Access(OWNER, {"drinks": []}, refusals=BARTENDER_REFUSED),
    "read_recipe": Access(
        STAFF, {"price": "9", "recipe": [{"ingredient": "Gin", "amount": "1 cl"}]}
    ),
    "read_recipe_link": Access(OWNER, {"url": "nowhere"}, status=409, refusals=BARTENDER_REFUSED),
    "read_recipe_text": Access(STAFF, {"text": "2 oz gin"}),
    "get_product": Access(STAFF),
    "update_product": Access(OWNER, {"section": "Short"}, refusals=BARTENDER_REFUSED),
    "upload_menu": Access(
        OWNER,
        {
            "format": "bitebyte-menu",
            "version": 1,
            "currency": "EUR",
            "sections": [{"name": "S", "products": [{"name": "P", "price_minor": 1}]}],
        },
        refusals=BARTENDER_REFUSED,
    ),
    "get_menu_import": Access(STAFF),
    "commit_menu_import": Access(OWNER, refusals=BARTENDER_REFUSED),
    "export_menu": Access(STAFF),
    "update_products": Access(
        OWNER, {"product_ids": ["{product_id}"], "section": "Short"}, refusals=BARTENDER_REFUSED
    ),
    "list_kinds": Access(STAFF),
    "set_counts_as": Access(
        OWNER,
        {"ingredient_id": "{ingredient_id}", "name": "Genever", "mode": "stand_in"},
        NEW_KEY,
        refusals=BARTENDER_REFUSED,
    ),
    "accept_kind_review": Access(OWNER, None, NEW_KEY, refusals=BARTENDER_REFUSED),
    "list_to_check": Access(OWNER, refusals=BARTENDER_REFUSED),
    "answer_to_check": Access(
        OWNER,
        {
            "items": [
                {
                    "ingredient_id": "{ingredient_id}",
                    "version": 0,
                    "abv_permille": 400,
                    "allergens": [],
                }
            ]
        },
        NEW_KEY,
        status=412,
        refusals=BARTENDER_REFUSED,
    ),
    "undo_kinds_change": Access(
        OWNER, {"idempotency_key": "unused"}, status=409, refusals=BARTENDER_REFUSED
    ),
    "arrange_menu": Access(OWNER, {"sections": [{"name": "Short"}]}, refusals=BARTENDER_REFUSED),
    "get_party_plan": Access(STAFF),
    "plan_party": Access(OWNER, {"guest_count": 12}, refusals=BARTENDER_REFUSED),
    "get_book": Access(STAFF),
    "list_book_purchases": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_made_drinks": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_notes": Access(OWNER, refusals=BARTENDER_REFUSED),
    "set_product_note": Access(OWNER, {"rating": 4}, refusals=BARTENDER_REFUSED),
    "set_classic_note": Access(OWNER, {"rating": 4}, refusals=BARTENDER_REFUSED),
    "set_tasting_note": Access(OWNER, {"note": "Piney"}, refusals=BARTENDER_REFUSED),
    "list_recipes": Access(STAFF),
    "remove_product_image": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_menu_report": Access(STAFF),
    "get_sales_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_sales_by_hour": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_stock_use_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_staff_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_cost_of_goods": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_waste_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    # Stock
    "list_ingredients": Access(STAFF),
    "create_ingredient": Access(STAFF, {"name": "I {new}", "unit": "ml"}),
    "get_ingredient": Access(STAFF),
    "update_ingredient": Access(STAFF, {"name": "Gin"}),
    "set_ingredient_kind": Access(OWNER, {"kind": "Gin"}, refusals=BARTENDER_REFUSED),
    "declare_contents": Access(
        OWNER, {"abv_permille": 400, "allergens": []}, refusals=BARTENDER_REFUSED
    ),
    "list_stock_levels": Access(STAFF),
    "correct_stock_level": Access(STAFF, {"correction": "some_left"}),
    "list_stock_movements": Access(STAFF),
    "record_stock_movement": Access(
        STAFF, {"ingredient_id": "{ingredient_id}", "kind": "receive", "amount": "1", "unit": "ml"}
    ),
    "list_deliveries": Access(STAFF),
    "receive_delivery": Access(
        STAFF,
        {"lines": [{"ingredient_id": "{ingredient_id}", "amount": "1", "unit": "ml"}]},
        NEW_KEY,
    ),
    "reverse_delivery": Access(OWNER, refusals=BARTENDER_REFUSED),
    "reverse_stock_movement": Access(OWNER, refusals=BARTENDER_REFUSED),
    "merge_ingredient": Access(
        OWNER, {"into_id": "{ingredient_id}"}, status=422, refusals=BARTENDER_REFUSED
    ),
    "remove_ingredient": Access(OWNER, status=409, refusals=BARTENDER_REFUSED),
    "save_batch_recipe": Access(
        OWNER,
        {
            "makes": {"amount": "1", "unit": "l"},
            "lines": [{"ingredient_id": "{component_id}", "amount": "1", "unit": "ml"}],
        },
        refusals=BARTENDER_REFUSED,
    ),
    "remove_batch_recipe": Access(OWNER, refusals=BARTENDER_REFUSED),
    "make_batch": Access(STAFF, {"made": {"amount": "1", "unit": "none"}}, NEW_KEY, status=422),
    "list_stocktakes": Access(STAFF),
    "read_stock_file": Access(STAFF, {}, status=422),  # a JSON body is not a spreadsheet
    "check_stock_lines": Access(
        STAFF, {"kind": "delivery", "lines": [{"ingredient_id": "{ingredient_id}"}]}
    ),
    "set_ingredient_alias": Access(STAFF, {"name": "Other", "ingredient_id": "{ingredient_id}"}),
    "start_stocktake": Access(STAFF),
    "get_stocktake": Access(STAFF),
    "count_stock": Access(
        STAFF, {"counts": [{"ingredient_id": "{ingredient_id}", "amount": "9", "unit": "l"}]}
    ),
    "finish_stocktake": Access(STAFF),
    "get_stock_at": Access(STAFF),
    "get_stock_forecast": Access(STAFF),
    "get_shopping_list": Access(STAFF),
    "list_alerts": Access(STAFF),
    "acknowledge_alert": Access(STAFF),
    # Notifications
    "list_notifications": Access(SIGNED_IN),
    "read_all_notifications": Access(SIGNED_IN),
    "read_notification": Access(frozenset({Who.CUSTOMER})),
    # Browsers
    "get_push_key": Access(SIGNED_IN),
    "add_push_subscription": Access(
        SIGNED_IN, {"endpoint": "nowhere", "keys": {"p256dh": "-", "auth": "-"}}, status=422
    ),
    "remove_push_subscription": Access(SIGNED_IN),
    # Alerts and mail. `test_api_destinations.py` tests the calls that send something.
    "list_destinations": Access(SIGNED_IN),
    "add_email_destination": Access(ANY_STAFF, status=409, refusals=dict.fromkeys(SIGNED_IN, 403)),
    "add_phone_destination": Access(
        ANY_STAFF, {"name": "Phone"}, status=409, refusals=dict.fromkeys(SIGNED_IN, 403)
    ),
    "add_push_destination": Access(
        ANY_STAFF,
        {"name": "Phone", "endpoint": "{own_url}", "keys": {"p256dh": "A", "auth": "A"}},
        status=422,
        refusals=dict.fromkeys(SIGNED_IN, 403),
    ),
    "choose_topics": Access(frozenset(), {"topics": []}),
    "remove_destination": Access(frozenset()),
    "send_test_notification": Access(frozenset()),
    "list_notification_services": for_administrators(),
    "add_notification_service": for_administrators(
        {"name": "N", "url": "", "email": "a@b.example"}
    ),
    "get_mail_settings": for_administrators(),
    "set_mail_server": for_administrators(
        {"host": "localhost", "sender": "a@b.example", "site_url": "{own_url}"}
    ),
    "remove_mail_server": for_administrators(),
    "send_test_mail": for_administrators(),
    "mail_receipt": Access(ON_THE_TAB, {"email": "a@b.example"}, status=409),
    # Webhooks
    "list_webhooks": Access(OWNER, refusals=BARTENDER_REFUSED),
    "add_webhook": Access(
        OWNER,
        {"url": "{own_url}/{new}", "events": ["order.placed"]},
        refusals=BARTENDER_REFUSED,
    ),
    "change_webhook": Access(OWNER, {"is_on": False}, refusals=BARTENDER_REFUSED),
    "remove_webhook": Access(OWNER, refusals=BARTENDER_REFUSED),
    "deliver_test_event": Access(OWNER, refusals=BARTENDER_REFUSED),
    # Orders
    "quote_order": Access(PUBLIC, {"lines": [{"product_id": "{product_id}", "quantity": 1}]}),
    "place_order": Access(
        SIGNED_IN,
        {"lines": [{"product_id": "{product_id}", "quantity": 1}]},
        {"Idempotency-Key": "access-{new}"},
    ),
    "list_my_orders": Access(SIGNED_IN),
    "list_my_order_bars": Access(SIGNED_IN),
    "list_bar_orders": Access(STAFF),
    "get_order": Access(STAFF | {Who.CUSTOMER}),
    "get_order_story": Access(STAFF),
    "get_queue": Access(STAFF),
    "list_restorable_orders": Access(STAFF),
    "get_pickup": Access(PUBLIC),
    "get_place_in_queue": Access(STAFF | {Who.CUSTOMER}),
    "move_order": Access(
        STAFF | {Who.CUSTOMER}, {"to": "cancelled"}, {"If-Match": '"99"'}, status=412
    ),
    "recall_order": Access(
        STAFF, {}, {"If-Match": '"99"'}, status=412, refusals={Who.CUSTOMER: 403}
    ),
    "edit_order": Access(
        STAFF,
        {"changes": [{"line": 0, "action": "void"}]},
        {"If-Match": '"99"', **NEW_KEY},
        status=412,
        refusals={Who.CUSTOMER: 403},
    ),
    "mark_order_made": Access(
        STAFF, None, {"If-Match": '"99"'}, status=412, refusals={Who.CUSTOMER: 403}
    ),
    "restore_order": Access(
        STAFF, None, {"If-Match": '"99"'}, status=412, refusals={Who.CUSTOMER: 403}
    ),
    # Tabs and the till
    "get_tab_terms": Access(PUBLIC),
    "get_tab_settings": Access(STAFF),
    "set_tab_settings": Access(OWNER, {"is_on": True}, refusals=BARTENDER_REFUSED),
    "set_payment_provider": Access(
        OWNER,
        {"provider": "stripe", "api_url": "{own_url}", "secret": "sk_none"},
        refusals=BARTENDER_REFUSED,
    ),
    "remove_payment_provider": Access(OWNER, refusals=BARTENDER_REFUSED),
    "list_tabs": Access(STAFF),
    "list_my_tabs": Access(SIGNED_IN),
    "get_next_tab": Access(PUBLIC),
    "open_tab": Access(STAFF, {}, NEW_KEY),
    "get_tab": Access(ON_THE_TAB),
    "change_tab": Access(STAFF, {"name": "Kim"}),
    "request_bill": Access(ON_THE_TAB),
    "dismiss_bill_request": Access(STAFF),
    "charge_tab": Access(STAFF, {"kind": "extra", "name": "Nuts", "price_minor": 1}, NEW_KEY),
    "correct_tab": Access(STAFF, {"kind": "discount", "amount_minor": 1, "reason": "R"}, NEW_KEY),
    "move_tab_lines": Access(STAFF, {"lines": [999]}, NEW_KEY, status=422),
    "split_tab": Access(STAFF, {"by": "person", "version": 0}, NEW_KEY, status=409),
    "pay_tab": Access(
        STAFF, {"method": "cash", "amount_minor": 1, "payments_seen": 0}, NEW_KEY, status=409
    ),
    "ring_up": Access(STAFF, {"lines": [{"product_id": "{product_id}", "quantity": 1}]}, NEW_KEY),
    "get_undo_refunds": Access(OWNER, refusals=BARTENDER_REFUSED),
    "undo_sale": Access(
        OWNER, {"reason": "R"}, {"Idempotency-Key": "the-one-undoing"}, refusals=BARTENDER_REFUSED
    ),
    "quote_sale": Access(STAFF, {"lines": [{"product_id": "{product_id}", "quantity": 1}]}),
    "get_register": Access(STAFF),
    "set_register_favourite": Access(STAFF, {"is_favourite": True}),
    "set_staff_permissions": Access(OWNER, {"may_close_till": False}, refusals=BARTENDER_REFUSED),
    "set_register_lock": Access(OWNER, {"lock_after_s": 0}, refusals=BARTENDER_REFUSED),
    "report_register_activity": Access(STAFF),
    "set_pin": Access(STAFF, WRONG_PASSWORD | {"pin": "2580"}, status=403),
    "switch_staff": Access(STAFF, {"account_id": "{account_id}", "pin": "2580"}, status=409),
    "get_tab_transfer": Access(ON_THE_TAB, status=409),
    "get_tab_transfer_qr": Access(ON_THE_TAB, status=409),
    "create_payment_link": Access(ON_THE_TAB, {"amount_minor": 10**9}, NEW_KEY, status=409),
    "list_receipts": Access(STAFF),
    "get_receipt": Access(ON_THE_TAB),
    "get_receipt_file": Access(ON_THE_TAB),
    "certify_receipt": Access(STAFF, {"text": "Signed"}),
    "refund_payment": Access(OWNER, {"reason": "R"}, NEW_KEY, refusals=BARTENDER_REFUSED),
    "get_till": Access(STAFF),
    "open_till": Access(STAFF, {"float_minor": 1}, {"Idempotency-Key": "the-one-float"}),
    "move_cash": Access(STAFF, {"amount_minor": 1, "reason": "R"}, NEW_KEY),
    "close_till": Access(
        OWNER, {"number": 2, "counted_minor": 0}, NEW_KEY, refusals=BARTENDER_REFUSED
    ),
    "list_till_reports": Access(OWNER, refusals=BARTENDER_REFUSED),
    "get_till_report": Access(OWNER, refusals=BARTENDER_REFUSED),
    "export_till": Access(OWNER, refusals=BARTENDER_REFUSED),
    # The cluster
    "get_cluster": Access(PUBLIC),
}


def _patch(may: frozenset[Who], given: str, values: dict[str, Any]) -> dict[str, Access]:
    """Returns one case for each field, whose new value the response must repeat."""
    return {
        name: Access(
            may, {name: value}, refusals=BARTENDER_REFUSED, given=given, shows={name: value}
        )
        for name, value in values.items()
    }


def _owners(body: Any, given: str, **shows: Any) -> Access:
    return Access(OWNER, body, NEW_KEY, refusals=BARTENDER_REFUSED, given=given, shows=shows)


def _order_step(body: Any, given: str, status: str, may: frozenset[Who] = STAFF) -> Access:
    headers = {"If-Match": '"{version}"', **NEW_KEY}
    refusals = {Who.CUSTOMER: 403}
    return Access(may, body, headers, refusals=refusals, given=given, shows={"status": status})


_ACCENT: Final = {"accent_color": "#b4531f"}
_DRINK: Final = {"product_ids": ["{product_id}"]}
_SALE: Final = {"lines": [{"product_id": "{product_id}", "quantity": 1}]}

CASES: Final[dict[str, dict[str, Access]]] = {
    "update_product": {
        **_patch(STAFF, "drink", {"eighty_sixed": True, "status": "archived"}),
        **_patch(
            OWNER,
            "drink",
            {
                "abv_permille": 120,
                "allergens": ["eggs"],
                "description": "Cold",
                "garnish": "Olive",
                "glass": "Coupe",
                "hours": [{"days": ["mon"], "from": "17:00", "until": "19:00"}],
                "method": "Stir",
                "price_minor": 250,
                "section": "Other",
                "tags": ["dry"],
                "translations": [{"locale": "de", "name": "Trunk"}],
            },
        ),
        "name": _owners({"name": "Renamed {new}"}, "drink", version=2),
        "photo_credit": _owners({"photo_credit": "Ada"}, "drink", photo_credit="Ada"),
        "source": _owners({"source": "Ada, 2008"}, "drink", source="Ada, 2008"),
        "not_in_drink": _owners(
            {"not_in_drink": [{"name": "gin", "quote": "Not gin."}]},
            "drink that mentions gin",
            not_in_drink=[{"name": "gin"}],
        ),
        "price": _owners({"price": "2.50"}, "drink", price_minor=250),
        "sizes": _owners(
            {"sizes": {"options": [{"name": "Pint", "price": "2.50"}]}}, "drink", price_minor=250
        ),
        "unfinished_lines": _owners(
            {"unfinished_lines": [{"amount": "some", "ingredient": "orgeat"}]},
            "drink",
            unfinished_lines=[{"amount": "some"}],
        ),
        "recipe": _owners(
            {"recipe": [{"ingredient_id": "{ingredient_id}", "amount": "7", "unit": "ml"}]},
            "drink",
            recipe=[{"amount": "7"}],
        ),
        # A key makes the service propose another command.
        "eighty_sixed with a key": Access(
            STAFF, {"eighty_sixed": True}, NEW_KEY, given="drink", shows={"eighty_sixed": True}
        ),
    },
    "update_products": {
        "status": Access(
            STAFF,
            _DRINK | {"status": "archived"},
            given="drink",
            shows={"items": [{"status": "archived"}]},
        ),
        "section": _owners(_DRINK | {"section": "Other"}, "drink", items=[{"section": "Other"}]),
    },
    "update_bar": {
        **_patch(STAFF, "bar", {"ordering_state": "paused"}),
        **_patch(
            OWNER,
            "bar",
            {
                "accept_within_s": 1234,
                "auto_accept": True,
                "day_begins_at": "03:30",
                "is_listed": False,
                "kind": "home",
                "name": "Early Bird",
                "open_orders_max": 7,
                "party_mode": True,
                "timezone": "Asia/Tokyo",
            },
        ),
        "accent_color": _owners(_ACCENT, "bar", look=_ACCENT),
        "language": _owners({"language": "de"}, "bar", look={"language": "de"}),
    },
    "list_bar_orders": {
        "by name": Access(STAFF, query="?guest=ada&table=4&drink=gin"),
        "by day and number": Access(STAFF, query="?from=2026-01-01&to=2026-01-01&number=1"),
        "csv": Access(STAFF, query="?format=csv"),
    },
    "list_my_orders": {"filtered": Access(SIGNED_IN, query="?bar={bar}&drink=gin")},
    "move_order": {
        "accepted": _order_step({"to": "accepted"}, "placed order", "accepted"),
        "rejected": _order_step({"to": "rejected"}, "placed order", "rejected"),
        "cancelled": _order_step({"to": "cancelled"}, "placed order", "cancelled", ON_THE_TAB),
        "completed": _order_step({"to": "completed"}, "ready order", "completed"),
        "abandoned": _order_step({"to": "abandoned"}, "ready order", "abandoned"),
    },
    "recall_order": {"ready": _order_step({}, "ready order", "preparing")},
    "mark_order_made": {"placed": _order_step(None, "placed order", "completed")},
    "edit_order": {
        "serve": _order_step(
            {"changes": [{"line": 0, "action": "serve"}]}, "ready order", "completed"
        )
    },
    "ring_up": {"is_on_the_house": _owners(_SALE | {"is_on_the_house": True}, "drink")},
    "pay_tab": {
        "cash": Access(
            STAFF,
            {"method": "cash", "amount_minor": 400, "payments_seen": 0},
            NEW_KEY,
            given="tab",
            shows={"total_minor": 400},
        )
    },
    "split_tab": {
        "even": Access(STAFF, {"by": "even", "parts": 2, "version": 2}, NEW_KEY, given="tab")
    },
    "move_tab_lines": {"all": Access(STAFF, {"to_tab_id": "{other_tab_id}"}, NEW_KEY, given="tab")},
    "make_batch": {"one": Access(STAFF, {"batches": "1"}, NEW_KEY, given="batch recipe")},
    "merge_ingredient": {"unused": _owners({"into_id": "{into_id}"}, "ingredients")},
    "remove_ingredient": {"unused": _owners(None, "ingredients")},
}
"""Requests that must succeed for the callers who may make them, by route and label."""

BY_FIELD: Final = ("update_bar", "update_product", "update_products")
"""The routes whose fields differ in who may set them. Each optional field needs a case."""

ELSEWHERE: Final[dict[str, str]] = {
    "put_product_image": "takes a picture: test_api_images.py",
    "get_product_image": "everyone who has its address: test_api_images.py",
    "put_bar_picture": "takes a picture: test_api_bar_look.py",
    "get_bar_picture": "everyone who has its address: test_api_bar_look.py",
    "register_account": "open to all: test_api_journey.py",
    "register_guest": "changes the role of the guest who asks: test_api_tables.py",
    "sign_in": "open to all: test_api_sessions.py",
    "request_reset_link": "open to all, and needs a mail server: test_api_account_recovery.py",
    "verify_email": "needs a mail server: test_api_account_recovery.py",
    "sign_out": "ends the session that asks: test_api_sessions.py",
    "hand_over_own_session": "of the session that asks: test_main_cross_member_cors.py",
    "join_staff": "for whoever has an invitation: test_api_staff.py",
    "sit_down": "for whoever has a table's code: test_api_tables.py",
    "resolve_table_link": "for whoever has a table's code: test_api_tables.py",
    "propose_slug": "open to all who are signed in: test_api_slugs.py",
    "end_all_sessions": "ends the session that asks: test_api_account_security.py",
    "check_payment_link": "needs a provider: test_api_payment_links.py",
    "get_payment_link_qr": "needs a provider: test_api_payment_links.py",
    "stream_bar_events": "never ends: test_api_events.py",
    "stream_topics": "never ends: test_api_live.py",
    "stream_my_events": "never ends: test_api_events.py",
}
"""Routes that the matrix cannot test, with the reason and the file that tests their access."""

# The following states override a role. Each is tested on every route, including ELSEWHERE.

OF_NO_BAR: Final = ("/admin/", "/destinations/", "/me/", "/notifications/")
"""Any other path with a parameter belongs to a bar, and is refused while that bar is suspended."""

OWN_ORDER: Final = frozenset(
    {
        "get_order",
        "get_place_in_queue",
        "move_order",
        "recall_order",
        "edit_order",
        "restore_order",
        "mark_order_made",
    }
)
"""The calls that an order's customer can still make while the bar is suspended."""

NEEDS_ROOM: Final = frozenset(
    {
        "add_to_shelf",
        "commit_menu_import",
        "create_ingredient",
        "create_product",
        "put_bar_picture",
        "put_product_image",
        "upload_menu",
    }
)
"""The calls that are refused once a bar reaches its storage quota. All others still work."""

NOT_BY_PIN: Final = frozenset(
    {
        "add_webhook",
        "change_staff_role",
        "change_webhook",
        "create_api_key",
        "deliver_test_event",
        "invite_staff",
        "join_staff",
        "list_api_keys",
        "list_webhooks",
        "remove_payment_provider",
        "remove_staff",
        "remove_webhook",
        "revoke_api_key",
        "set_payment_provider",
        "set_register_lock",
        "set_staff_permissions",
        "set_tab_settings",
        "withdraw_invitation",
    }
)
"""The calls on its own bar that a PIN session may not make."""

ALSO_BY_PIN: Final = frozenset(
    {
        "get_profile",
        "get_push_key",
        "hand_over_own_session",
        "list_favourites",
        "list_notifications",
        "read_all_notifications",
        "read_notification",
        "sign_out",
        "stream_my_events",
        "stream_topics",
    }
)
"""The only calls outside a bar that a PIN session may make."""

WHILE_LOCKED: Final = frozenset(
    {"get_profile", "get_register", "hand_over_own_session", "sign_out", "switch_staff"}
)
"""The only authenticated calls that a locked device may make."""


# API keys. Each route that needs sign-in and belongs to a bar must be in one of these four sets.
# Keys may call no other route outside a bar than those listed.


def _names(text: str) -> frozenset[str]:
    return frozenset(text.split())


KEY_READS: Final = _names("""
    export_menu export_till get_choices get_choices_report get_cost_of_goods get_ingredient
    get_menu_import get_menu_report get_order get_order_story get_ordering_rules get_party_plan
    get_place_in_queue get_price_rules get_product get_profile get_queue get_receipt
    get_receipt_file get_register get_sales_by_hour get_sales_report get_shelf get_shopping_list
    get_staff_report get_stock_at get_stock_forecast get_stock_use_report
    get_stocktake get_tab get_tab_settings get_tab_transfer get_tab_transfer_qr get_till
    get_till_report get_undo_refunds get_waste_report list_alerts list_audit_events list_bar_orders
    list_club_members list_deliveries list_guests list_ingredients
    list_kinds list_my_tabs list_notes list_products list_receipts list_recipes
    list_restorable_orders list_staff list_stock_levels list_stock_movements
    list_stocktakes list_tables list_tabs list_till_reports
    list_to_check list_translations search_shelf stream_bar_events stream_topics
    get_book list_book_purchases list_made_drinks
""")
"""The calls that every key may make, if its role allows. No response may hold a secret."""

KEY_READS_SECRET: Final = _names("""
    get_payment_link_qr get_table_qr
""")
"""The reads that are refused to read-only keys, because the response lets its holder act."""

KEY_WRITES: Final = _names("""
    accept_kind_review acknowledge_alert add_classics add_club_member add_to_shelf
    answer_to_check arrange_menu block_customer block_guest certify_receipt
    change_tab change_table_code charge_tab check_payment_link check_stock_lines clear_table
    close_till commit_menu_import correct_stock_level correct_tab count_stock create_ingredient
    create_payment_link create_product create_table declare_contents dismiss_bill_request edit_order
    finish_stocktake limit_guests mail_receipt
    make_batch mark_order_made merge_ingredient move_cash move_order move_tab_lines open_tab
    open_till pay_tab place_order plan_party put_bar_picture put_product_image quote_sale
    read_bottle_list read_recipe read_recipe_link
    read_recipe_text read_stock_file recall_order receive_delivery
    record_stock_movement refund_payment remove_bar_picture remove_batch_recipe remove_club_member
    remove_ingredient remove_product_image remove_table request_bill restore_order reverse_delivery
    reverse_stock_movement ring_up save_batch_recipe set_choices set_classic_note set_counts_as
    set_ingredient_alias set_ingredient_kind set_price_rules set_product_note set_register_favourite
    set_table_code_kind set_tasting_note split_tab start_stocktake translate_menu unblock_customer
    undo_kinds_change undo_sale undo_shelf_addition update_bar update_ingredient
    update_ordering_rules update_product update_products upload_menu
""")
"""The other calls that a bartender or owner key may make, if its role allows."""

NOT_BY_KEY: Final = _names("""
    add_webhook change_staff_role change_webhook create_api_key deliver_test_event invite_staff
    join_staff list_api_keys list_invitations list_webhooks remove_payment_provider remove_staff
    remove_webhook report_register_activity revoke_api_key set_payment_provider set_pin
    set_register_lock set_staff_permissions set_tab_settings switch_staff take_seat
    withdraw_invitation
""")
"""The calls on its own bar that no key may make."""
