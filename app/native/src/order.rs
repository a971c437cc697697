//! An order, its events, and their bytes: the same that msgspec makes of `domain/orders/order.py`.

use serde::ser::{Serialize, Serializer};

pub const PLACED: &str = "placed";
pub const ACCEPTED: &str = "accepted";

/// `Order`, field by field.
#[derive(serde::Serialize)]
pub struct Order<'a> {
    pub id: &'a str,
    pub number: i64,
    pub business_day: &'a str,
    pub bar_id: &'a str,
    pub customer_id: &'a str,
    pub customer_name: &'a str,
    pub status: &'a str,
    pub lines: &'a [OrderLine<'a>],
    pub total_minor: i64,
    pub currency: &'a str,
    pub placed_at_ms: i64,
    pub updated_at_ms: i64,
    pub reservation: &'a [ReservationLine<'a>],
    pub reservation_state: &'a str,
    pub history: &'a [OrderHistory<'a>],
    pub version: i64,
    pub table_name: &'a str,
    pub is_counted: bool,
}

/// Product, name, quantity, unit price, total, note, version of the recipe, no substitutions.
pub type OrderLine<'a> = (&'a str, &'a str, i64, i64, i64, &'a str, i64, [(); 0]);
/// Index of the line, ingredient, quantity.
pub type ReservationLine<'a> = (usize, &'a str, i64);
/// Status, time, actor, reason.
pub type OrderHistory<'a> = (&'a str, i64, &'a str, &'a str);

/// An ingredient after the order.
pub struct Stock<'a> {
    pub ingredient_id: &'a str,
    pub on_hand: i64,
    pub reserved: i64,
}

/// `Event`.
#[derive(serde::Serialize)]
pub struct Event<'a> {
    kind: &'a str,
    bar_id: &'a str,
    account_id: &'a str,
    is_public: bool,
    payload: Payload<'a>,
    /// The first of an entry says it where events are stored; the state hash knows nothing of it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_ms: Option<i64>,
}

enum Payload<'a> {
    /// `told_of_order`, as it was at that status and version.
    Order(&'a Order<'a>, &'a str, i64),
    Notification(&'a Order<'a>),
    Stock(&'a [Stock<'a>]),
}

/// What placing the order tells, in the order of `placing._accept`.
pub fn events_of<'a>(order: &'a Order, stock: &'a [Stock]) -> Vec<Event<'a>> {
    let event = |kind, account_id, payload| Event {
        kind,
        bar_id: order.bar_id,
        account_id,
        is_public: false,
        payload,
        at_ms: None,
    };
    let mut events = Vec::with_capacity(4);
    events.push(event(
        "order.placed",
        order.customer_id,
        Payload::Order(order, PLACED, 1),
    ));
    events.push(event(
        "notification.created",
        "",
        Payload::Notification(order),
    ));
    if order.status == ACCEPTED {
        events.push(event(
            "order.accepted",
            order.customer_id,
            Payload::Order(order, ACCEPTED, order.version),
        ));
    }
    if !stock.is_empty() {
        events.push(event("stock.changed", "", Payload::Stock(stock)));
    }
    events
}

#[derive(serde::Serialize)]
#[serde(untagged)]
enum Value<'a> {
    Text(&'a str),
    Number(i64),
    Stock(&'a [Stock<'a>]),
}

/// A dict: as it was written for JSON, by its keys for the state hash.
fn serialize_dict<S: Serializer>(
    serializer: S,
    items: &mut [(&str, Value)],
) -> Result<S::Ok, S::Error> {
    if !serializer.is_human_readable() {
        items.sort_unstable_by_key(|(key, _)| *key);
    }
    serializer.collect_map(items.iter().map(|(key, value)| (key, value)))
}

impl Serialize for Payload<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        use Value::{Number, Text};
        match *self {
            Self::Order(order, status, version) => serialize_dict(
                serializer,
                &mut [
                    ("order_id", Text(order.id)),
                    ("number", Number(order.number)),
                    ("status", Text(status)),
                    ("version", Number(version)),
                    ("bar_id", Text(order.bar_id)),
                    ("total_minor", Number(order.total_minor)),
                ],
            ),
            Self::Notification(order) => serialize_dict(
                serializer,
                &mut [
                    ("kind", Text("order.placed")),
                    ("order_id", Text(order.id)),
                    ("number", Number(order.number)),
                ],
            ),
            Self::Stock(stock) => {
                serialize_dict(serializer, &mut [("ingredients", Value::Stock(stock))])
            }
        }
    }
}

impl Serialize for Stock<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serialize_dict(
            serializer,
            &mut [
                ("ingredient_id", Value::Text(self.ingredient_id)),
                ("on_hand", Value::Number(self.on_hand)),
                ("reserved", Value::Number(self.reserved)),
                ("available", Value::Number(self.on_hand - self.reserved)),
            ],
        )
    }
}
