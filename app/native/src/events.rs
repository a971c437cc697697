//! What placing an order tells, in the order of `placing._accept`, in both of its encodings.
//!
//! Most of these bytes are the same for every order, so they stand here as they are written: through
//! serde, field by field, they took a fifth of the time of placing.

use crate::order::{ACCEPTED, Order, PLACED, Stock};
use crate::packing::{FITS, begin_array as array};

/// Appends `raw` bytes, and texts and numbers in the encoding of the module that uses it.
macro_rules! put {
    ($out:expr; $($how:ident $value:expr),+ $(,)?) => { $($how($out, $value);)+ };
}

fn raw<const N: usize>(out: &mut Vec<u8>, bytes: &[u8; N]) {
    out.extend_from_slice(bytes);
}

/// For the state hash: msgpack, with the keys of a payload sorted.
pub mod hashed {
    use super::*;

    pub fn write(out: &mut Vec<u8>, order: &Order, stock: &[Stock]) {
        let is_accepted = order.status == ACCEPTED;
        array(
            out,
            2 + usize::from(is_accepted) + usize::from(!stock.is_empty()),
        );
        step(out, "order.placed", order, PLACED, 1);
        begin(out, "notification.created", order, "");
        put!(out; raw b"\x83\xa4kind\xacorder.placed\xa6number", number order.number,
            raw b"\xa8order_id", text order.id);
        if is_accepted {
            step(out, "order.accepted", order, ACCEPTED, order.version);
        }
        if !stock.is_empty() {
            begin(out, "stock.changed", order, "");
            put!(out; raw b"\x81\xabingredients", array stock.len());
        }
        for one in stock {
            put!(out; raw b"\x84\xa9available", number one.available(),
                raw b"\xadingredient_id", text one.ingredient_id,
                raw b"\xa7on_hand", number one.on_hand,
                raw b"\xa8reserved", number one.reserved);
        }
    }

    /// `told_of_order`, as it was at that status and version.
    fn step(out: &mut Vec<u8>, kind: &str, order: &Order, status: &str, version: i64) {
        begin(out, kind, order, order.customer_id);
        put!(out; raw b"\x86\xa6bar_id", text order.bar_id,
            raw b"\xa6number", number order.number,
            raw b"\xa8order_id", text order.id,
            raw b"\xa6status", text status,
            raw b"\xabtotal_minor", number order.total_minor,
            raw b"\xa7version", number version);
    }

    /// An `Event` up to its payload.
    fn begin(out: &mut Vec<u8>, kind: &str, order: &Order, account_id: &str) {
        put!(out; raw b"\x85\xa4kind", text kind,
            raw b"\xa6bar_id", text order.bar_id,
            raw b"\xaaaccount_id", text account_id,
            raw b"\xa9is_public\xc2\xa7payload");
    }

    fn text(out: &mut Vec<u8>, value: &str) {
        rmp::encode::write_str(out, value).expect(FITS);
    }

    fn number(out: &mut Vec<u8>, value: i64) {
        rmp::encode::write_sint(out, value).expect(FITS);
    }
}

/// As `stored_events` has them: JSON, in which the first says the time.
pub mod stored {
    use super::*;

    pub fn write(out: &mut Vec<u8>, order: &Order, stock: &[Stock]) {
        raw(out, b"[");
        step(out, "order.placed", order, PLACED, 1);
        put!(out; raw br#","at_ms":"#, number order.placed_at_ms, raw b"},");
        begin(out, "notification.created", order, "");
        put!(out; raw br#"{"kind":"order.placed","order_id":"#, text order.id,
            raw br#","number":"#, number order.number, raw b"}");
        if order.status == ACCEPTED {
            raw(out, b"},");
            step(out, "order.accepted", order, ACCEPTED, order.version);
        }
        if !stock.is_empty() {
            raw(out, b"},");
            begin(out, "stock.changed", order, "");
            raw(out, br#"{"ingredients":["#);
            for one in stock {
                put!(out; raw br#"{"ingredient_id":"#, text one.ingredient_id,
                    raw br#","on_hand":"#, number one.on_hand,
                    raw br#","reserved":"#, number one.reserved,
                    raw br#","available":"#, number one.available(), raw b"},");
            }
            out.pop();
            raw(out, b"]}");
        }
        raw(out, b"}]");
    }

    fn step(out: &mut Vec<u8>, kind: &str, order: &Order, status: &str, version: i64) {
        begin(out, kind, order, order.customer_id);
        put!(out; raw br#"{"order_id":"#, text order.id,
            raw br#","number":"#, number order.number,
            raw br#","status":"#, text status,
            raw br#","version":"#, number version,
            raw br#","bar_id":"#, text order.bar_id,
            raw br#","total_minor":"#, number order.total_minor, raw b"}");
    }

    fn begin(out: &mut Vec<u8>, kind: &str, order: &Order, account_id: &str) {
        put!(out; raw br#"{"kind":"#, text kind,
            raw br#","bar_id":"#, text order.bar_id,
            raw br#","account_id":"#, text account_id,
            raw br#","is_public":false,"payload":"#);
    }

    /// Nothing is escaped: it is a constant, or was parsed as a UUID (`Ids`, `Id`).
    fn text(out: &mut Vec<u8>, value: &str) {
        out.push(b'"');
        out.extend_from_slice(value.as_bytes());
        out.push(b'"');
    }

    fn number(out: &mut Vec<u8>, value: i64) {
        serde_json::to_writer(out, &value).expect(FITS);
    }
}
