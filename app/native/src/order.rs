//! An order and its bytes: the same that msgspec makes of `domain/orders/order.py`.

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

impl Stock<'_> {
    pub fn available(&self) -> i64 {
        self.on_hand - self.reserved
    }
}
