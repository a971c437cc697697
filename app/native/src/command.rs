//! An order as it stands in the log (`node/envelope.py`, `PlaceOrder`, `PlaceChosenOrder`).

use serde::Deserialize;
use serde::de::IgnoredAny;

const ENVELOPE_VERSION: u8 = 1;

/// Whose caller waits for a command.
#[derive(Deserialize)]
pub struct Envelope<'a> {
    version: u8,
    pub origin: u64,
    pub sequence: u64,
    command: &'a [u8],
    #[serde(default)]
    _trace: IgnoredAny,
}

/// A field that is unknown here might matter, so such a command is not plain.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Command<'a> {
    #[serde(rename = "c")]
    tag: Tag,
    pub id: &'a str,
    pub at_ms: i64,
    pub actor_id: &'a str,
    pub bar_id: &'a str,
    pub lines: Vec<Line<'a>>,
    pub idempotency_key: &'a str,
    pub request_hash: &'a str,
    pub business_day: &'a str,
    #[serde(rename = "minute_of_week")]
    _minute_of_week: i64,
    #[serde(default)]
    choices: Vec<Vec<IgnoredAny>>,
    pub total_minor_max: Option<i64>,
}

#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "snake_case")]
enum Tag {
    PlaceOrder,
    PlaceChosenOrder,
}

/// `OrderLineInput`.
#[derive(Deserialize)]
pub struct Line<'a> {
    pub product_id: &'a str,
    pub quantity: i64,
    pub note: &'a str,
    _allows_substitutes: Option<bool>,
}

/// Those of `domain/kernel/limits.py`.
#[derive(pyo3::FromPyObject)]
pub struct Limits {
    lines_max: usize,
    line_quantity_max: i64,
    note_length_max: usize,
}

impl Limits {
    pub fn allows_lines(&self, count: usize) -> bool {
        (1..=self.lines_max).contains(&count)
    }

    pub fn allows_line(&self, quantity: i64, note: &str) -> bool {
        (1..=self.line_quantity_max).contains(&quantity)
            && note.chars().count() <= self.note_length_max
    }
}

/// The order in the data of an entry, if it is one, within the limits and without choices.
pub fn open<'a>(data: &'a [u8], limits: &Limits) -> Option<(Envelope<'a>, Command<'a>)> {
    let envelope: Envelope = rmp_serde::from_slice(data).ok()?;
    let command: Command = rmp_serde::from_slice(envelope.command).ok()?;
    let is_plain = envelope.version == ENVELOPE_VERSION
        && !command.idempotency_key.is_empty()
        && command.choices.iter().all(Vec::is_empty)
        && (command.tag == Tag::PlaceChosenOrder || command.total_minor_max.is_none())
        && limits.allows_lines(command.lines.len())
        && command
            .lines
            .iter()
            .all(|line| limits.allows_line(line.quantity, line.note));
    is_plain.then_some((envelope, command))
}
