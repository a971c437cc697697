//! The twin of `api/order_request.py`: head and body of an ordinary order.

use std::marker::PhantomData;
use std::ops::RangeInclusive;

use serde::Deserialize;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Deserializer, MapAccess, Visitor};

use crate::command::Limits;

const JSON_TYPES: [&[u8]; 2] = [b"application/json", b"application/json; charset=utf-8"];

/// `OrderHead`.
pub struct Head<'a> {
    pub token: &'a str,
    pub bar_ref: &'a str,
    pub idempotency_key: &'a str,
    pub total_minor_max: Option<u64>,
}

/// `read_head`.
pub fn read_head<'a>(
    path: &'a str,
    headers: impl Iterator<Item = (&'a [u8], &'a [u8])>,
    body_bytes_max: u64,
) -> Option<Head<'a>> {
    let bar_ref = path
        .strip_prefix("/api/v1/bars/")?
        .strip_suffix("/orders")?;
    let (mut authorization, mut cookie, mut kind) = (None, None, None);
    let (mut length, mut key, mut total) = (None, None, None);
    for (name, value) in headers {
        let read = match name {
            b"bitebyte-min-index" | b"content-encoding" | b"transfer-encoding" | b"expect" => {
                return None;
            }
            b"authorization" => &mut authorization,
            b"cookie" => &mut cookie,
            b"content-type" => &mut kind,
            b"content-length" => &mut length,
            b"idempotency-key" => &mut key,
            b"bitebyte-total-minor-max" => &mut total,
            _ => continue,
        };
        if read.replace(value).is_some() {
            return None;
        }
    }
    let kind = kind?;
    if !JSON_TYPES.iter().any(|one| kind.eq_ignore_ascii_case(one))
        || !(1..=body_bytes_max).contains(&number(length?, 6)?)
    {
        return None;
    }
    let is_in_token = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
    let is_in_bar_ref = |byte: &u8| matches!(byte, b'0'..=b'9' | b'a'..=b'z' | b'-');
    Some(Head {
        token: match authorization {
            Some(value) => text(value.strip_prefix(b"Bearer ")?, 43..=43, is_in_token)?,
            None => "",
        },
        bar_ref: text(bar_ref.as_bytes(), 3..=40, is_in_bar_ref)?,
        idempotency_key: text(key?, 1..=128, u8::is_ascii_graphic)?,
        total_minor_max: match total {
            Some(value) => Some(number(value, 15)?),
            None => None,
        },
    })
}

fn text(
    value: &[u8],
    lengths: RangeInclusive<usize>,
    is_allowed: impl Fn(&u8) -> bool,
) -> Option<&str> {
    let fits = lengths.contains(&value.len()) && value.iter().all(is_allowed);
    std::str::from_utf8(fits.then_some(value)?).ok()
}

fn number(value: &[u8], digits_max: usize) -> Option<u64> {
    text(value, 1..=digits_max, u8::is_ascii_digit)?
        .parse()
        .ok()
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Body<'a> {
    #[serde(borrow)]
    lines: Vec<Object<Line<'a>>>,
}

/// `_Line`. serde refuses a field that comes twice.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Line<'a> {
    pub product_id: &'a str,
    pub quantity: i64,
    #[serde(default)]
    pub note: &'a str,
}

/// By itself serde would also take an array of the fields' values.
struct Object<T>(T);

struct ObjectVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Object<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ObjectVisitor(PhantomData))
    }
}

impl<'de, T: Deserialize<'de>> Visitor<'de> for ObjectVisitor<T> {
    type Value = Object<T>;

    fn expecting(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
        T::deserialize(MapAccessDeserializer::new(map)).map(Object)
    }
}

/// `decode_lines`.
pub fn decode_lines<'a>(body: &'a [u8], limits: &Limits) -> Option<Vec<Line<'a>>> {
    if body.contains(&b'\\') {
        return None;
    }
    let Object(Body { lines }) = serde_json::from_slice(body).ok()?;
    let is_certain = limits.allows_lines(lines.len())
        && lines.iter().all(|Object(line)| {
            is_id(line.product_id)
                && limits.allows_line(line.quantity, line.note)
                && line.note.bytes().all(|byte| matches!(byte, b' '..=b'~'))
                && line.note.trim_ascii() == line.note
        });
    is_certain.then(|| lines.into_iter().map(|Object(line)| line).collect())
}

fn is_id(text: &str) -> bool {
    text.len() == 36
        && text.bytes().enumerate().all(|(at, byte)| match at {
            8 | 13 | 18 | 23 => byte == b'-',
            _ => matches!(byte, b'0'..=b'9' | b'a'..=b'f'),
        })
}
