"""The database schema's column constraints, by kind of row.

`column_checks.py` enforces them before a command takes effect. A test compares them to the schema.
"""

from collections.abc import Mapping
from typing import Final

ID_FIELDS: Final[Mapping[str, tuple[str, ...]]] = {
    "account": ("id",),
    "account_links": ("account_id",),
    "account_sessions": ("account_id",),
    "account_standing": ("account_id",),
    "alert": ("id", "bar_id", "ingredient_id"),
    "alias_count": ("bar_id",),
    "audit_event": ("id", "bar_id"),
    "bar": ("id", "owner_id"),
    "bar_kinds": ("bar_id",),
    "bar_look": ("bar_id",),
    "bar_member": ("bar_id", "account_id"),
    "bar_picture": ("bar_id",),
    "bar_standing": ("bar_id",),
    "batch_recipes": ("bar_id",),
    "business_days": ("bar_id",),
    "club": ("bar_id",),
    "count": ("id", "bar_id", "ingredient_id", "movement_id", "stocktake_id"),
    "customer_orders": ("bar_id", "customer_id"),
    "delivery": ("id", "bar_id", "received_by"),
    "favourites": ("account_id",),
    "floor_plan": ("bar_id",),
    "former_cost": ("command_id", "ingredient_id", "bar_id"),
    "guest": ("id", "bar_id", "table_id"),
    "idempotency": ("account_id",),
    "image_usage": ("bar_id",),
    "import_choices": ("id",),
    "inbox_marks": ("account_id",),
    "ingredient": ("id", "bar_id", "open_alert_id"),
    "ingredient_barcodes": ("ingredient_id",),
    "ingredient_contents": ("ingredient_id", "bar_id"),
    "label_history": ("subject_id", "bar_id"),
    "ingredient_details": ("ingredient_id",),
    "installation": ("id",),
    "ledger_tie": ("entry_id", "ingredient_id"),
    "ledger_version": ("ingredient_id",),
    "menu_import": ("id", "bar_id", "created_by"),
    "menu_translations": ("bar_id",),
    "movable_orders": ("bar_id",),
    "open_orders": ("bar_id", "customer_id"),
    "order": ("id", "bar_id", "customer_id"),
    "order_charges": ("order_id",),
    "order_tabs": ("order_id",),
    "ordering_rules": ("bar_id",),
    "party": ("id", "bar_id"),
    "party_member": ("guest_id", "party_id"),
    "party_plan": ("bar_id",),
    "payment_link": ("id", "bar_id", "tab_id"),
    "price_rules": ("bar_id",),
    "product": ("id", "bar_id"),
    "product_choices": ("product_id", "bar_id"),
    "product_image": ("product_id", "bar_id"),
    "purchase_price": ("ingredient_id",),
    "push_endpoint": ("subscription_id", "account_id"),
    "push_subscriptions": ("account_id",),
    "receipt": ("id", "bar_id", "tab_id"),
    "recipe_revision": ("id", "product_id"),
    "recipient": ("account_id",),
    "register": ("bar_id",),
    "register_lock": ("bar_id",),
    "sales_entry": ("id", "bar_id"),
    "seating": ("table_id",),
    "second_factor": ("account_id",),
    "session": ("account_id",),
    "staff": ("bar_id",),
    "stock_movement": ("id", "bar_id", "ingredient_id", "order_id"),
    "stock_reversal": (
        "movement_id",
        "reversing_id",
        "bar_id",
        "ingredient_id",
        "delivery_id",
        "count_id",
    ),
    "stocktake": ("id", "bar_id", "started_by"),
    "tab": ("id", "bar_id"),
    "tab_holder": ("bar_id", "holder_id"),
    "tab_round": ("tab_id",),
    "tab_settings": ("bar_id",),
    "tab_summary": ("id",),
    "till": ("bar_id",),
    "till_key": ("bar_id",),
    "till_report": ("id", "bar_id"),
    "webhooks": ("bar_id",),
}
"""The string fields that are stored in `uuid` columns."""

MINIMUMS: Final[Mapping[str, Mapping[str, int]]] = {
    "bar": {"order_number_last": 0, "open_orders_max": 0, "accept_within_s": 1},
    "guest": {"quantity_ordered": 0},
    "image_usage": {"size_bytes": 0},
    "ingredient": {"reserved": 0},
    "ingredient_details": {"pack_base": 1, "pack_price_minor": 0},
    "open_orders": {"order_count": 0},
    "order": {"number": 1, "total_minor": 0},
    "product": {"price_minor": 0},
}
"""The lower bounds of CHECK constraints."""

AT_MOST: Final[Mapping[str, tuple[tuple[str, str], ...]]] = {
    "ingredient": (("reserved", "on_hand"),),
}
"""CHECK constraints of the form `first <= second`, as pairs of field names."""

INDEXED_TEXTS: Final[Mapping[str, tuple[str, ...]]] = {
    "bar": ("name",),
    "bar_picture": ("role",),
    "failed_attempts": ("mark_prefix",),
    "ingredient": ("name",),
    "name_claim": ("name",),
    "receipt": ("business_day",),
    "sales_entry": ("business_day",),
    "session": ("token_hash",),
    "till_key": ("idempotency_key",),
}
"""The client-supplied strings that are stored in a B-tree index, either unchanged or folded."""
