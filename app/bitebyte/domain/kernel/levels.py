"""The command levels: what each added to the replicated log, and the release that shipped it.

A command, optional field or behaviour that older versions do not have belongs to the unreleased
level, and is used only once all members support that level. A release adds at most one level. After
editing the table, run `make reference`.
"""

from typing import Final, NamedTuple


class CommandLevel(NamedTuple):
    """One row of the table of levels."""

    number: int
    release: int | None
    """The first release that supports the level, or None if it is unreleased."""
    added: str


COMMAND_LEVELS: Final = (
    CommandLevel(
        1, 1, "Accounts, bars, staff, tables, stock, menus, orders, webhooks and cluster members."
    ),
    CommandLevel(2, 1, "Checkpoints, at which the members compare their databases."),
    CommandLevel(
        3,
        2,
        "Business days, saving a product with its ingredients, menu layout and"
        " imports without prices.",
    ),
    CommandLevel(
        4,
        2,
        "Push notifications, barcodes, branding, menu translations, favourites and"
        " recalling an order.",
    ),
    CommandLevel(
        5, 2, "Choices, price rules and clubs. Tabs, payments, refunds, payment links and the till."
    ),
    CommandLevel(6, 2, "Encryption of stored secrets."),
    CommandLevel(
        7,
        3,
        "Deliveries, batches, allergens, permanent table codes, role changes, account deletion,"
        " expiring and restoring unclaimed orders, log repair and pinned Unicode tables.",
    ),
    CommandLevel(
        8,
        3,
        "Site administration, mail and password resets, ordering rules, order edits, the register"
        " and PINs, alert destinations, the sales ledger, itemised receipts and tabs stored in"
        " rounds.",
    ),
    CommandLevel(
        9,
        4,
        "Undoing a sale, the register lock, ingredient aliases, earlier batch recipes, credit"
        " offsets, revocation on a password change, per-bar idempotency keys and generated"
        " encryption keys.",
    ),
    CommandLevel(
        10,
        4,
        "Optional fields, bar kinds and listing, and requesting the bill. The state hash leaves out"
        " the texts of refusals.",
    ),
    CommandLevel(
        11,
        5,
        "Stock level corrections, shortfalls, reversing stock entries, merging and removing"
        " ingredients, use of optional ingredients, label history and command preconditions.",
    ),
    CommandLevel(
        12,
        5,
        "Bulk product edits, garnishes, party plans, marking an order as made, sales on the house,"
        " numbered parts of a split tab, drink names in the audit log and alert destinations that"
        " the node generates. Left-over orders do not count towards a customer's limits.",
    ),
    CommandLevel(
        13,
        5,
        "Corrections to counts and batch labels after a merge, to undoing a partly served sale, and"
        " to a repeated `new_bottle`.",
    ),
    CommandLevel(
        14,
        5,
        "A count is compared with each drink's own time, when an order is made or a sale undone.",
    ),
    CommandLevel(
        15,
        5,
        "A drink that is added and served after a count is deducted once. Undoing a sale returns a"
        " garnish that an earlier drink of the order went without.",
    ),
    CommandLevel(
        16,
        6,
        "Kinds of bottle, and recipe lines that ask for one. "
        "Count numbers, stored pours, demand for untracked ingredients, undoing a count, and the"
        " log order of entries with equal times. Preconditions for counts, new passwords and new"
        " webhooks. Idempotency keys for new bars, webhooks and destinations. Importing hidden"
        " drinks. Bartenders mark a drink sold out, and table guests register. New rules for credit"
        " and refunds, the end of a party, reversed deliveries and a made drink's garnish.",
    ),
    CommandLevel(
        17,
        7,
        "The command that changes stock also moves the open orders and replaces empty bottles."
        " Adding or renaming a bottle stores its kind. Unfinished recipe lines. A purge hides only"
        " its own bar's missing rows. Stored parties, and seats for customers. Tax adjustments for"
        " custom amounts. Shelf additions with Undo. Email changes without mail. Orders record"
        " their alerts, the bottles that ran short and a refusal of substitutes.",
    ),
    CommandLevel(
        18,
        8,
        "Ingredients record whether they are assumed or have ever been stocked. Kinds serve other"
        " kinds, and fruit its juice. The shelf can link names and list things to buy. A purchase"
        " that starts tracking is always a receipt, which Undo reverses. Undo keeps a bottle that"
        " was counted since. A customer may open a bar. A request for the bill closes its party, a"
        " guest follows their last drink, and a tab without a table takes its guests and tickets"
        " off theirs. Orders record their moves between tables. A site records that it has had a"
        " public URL.",
    ),
    CommandLevel(
        19,
        9,
        "A drink records its former methods, and the foods that it only mentions."
        " A drink gets another bottle although it lacks something else too. A shelf addition can"
        " require that its ingredients are still assumed."
        " A void can return a register sale's stock, and a sale can open its tab at a table."
        " An account can sign in with an identity at an OpenID Connect provider."
        " Opening a new pack can write off the old one's remainder."
        " An open order moves from an assumed ingredient to the real bottles of its kind."
        " Undoing a purchase leaves a later one tracked, however much has been poured."
        " An ingredient records that its ABV is only an estimate."
        " API keys."
        " A bar stores what counts as what, and a recipe line its wording."
        " Sizes, price rules that name sizes, and options that create their ingredients."
        " A change of kinds can also declare the bottles' labels."
        " An order stores in place of what a bottle is poured."
        " An imported yes/no column declares only its own allergen."
        " A drink has a source and a photo credit, and owners keep ratings and notes."
        " Low-stock thresholds follow the menu's pours, unless the owner has set them.",
    ),
    CommandLevel(
        20,
        10,
        "An unfinished recipe line needs its ingredient in stock."
        " A drink without a price is on sale only in party mode."
        " A home bar that becomes a venue keeps its pours."
        " Opening a new pack rounds the stock to whole packs, and can precede its delivery."
        " A stocktake records the stock that a close count left as it was."
        " Sizes can measure one recipe line, a command names the spirit, and a Half or Double is"
        " filled in."
        " An import keeps the ABV and allergens of an ingredient that its file leaves blank."
        " An answer about a food can quote a drink's name or description, and a drink records its"
        " former ones."
        " The audit log marks answers about bottles, and the leader can withdraw a guess."
        " A site that awaits its first owner admits only the invited."
        " An unlisted bar takes orders only from its guests, staff and members."
        " A waiting order or an unpaid tab keeps a customer from deleting their account."
        " An administrator can erase an account, whose waiting orders are then cancelled."
        " An assumed brand takes the name of its first bottle."
        " An assumed ingredient can be taken off the shopping list."
        " An import brings an export's links, and what is owned or to buy."
        " A home bar's automatic thresholds ignore drinks that need something it has never had."
        " A restore withholds access that had ended, skips used receipt numbers and holds outgoing"
        " messages."
        " Included tax is rounded per serving, an order records its drinks' sizes, and a voided"
        " drink leaves its order even if it was made."
        " A void lowers every part of an even split by as much."
        " A discount leaves a drink the included tax of its reduced price."
        " Added tax is rounded again after a void or a move, and a comped drink can be voided."
        " A sale records its menu section, and whether it skipped the board.",
    ),
)
