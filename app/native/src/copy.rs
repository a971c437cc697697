//! Rows in the binary format of PostgreSQL's COPY, without its header and trailer.

use serde::Serialize;
use uuid::Uuid;

/// Rows of one table.
#[derive(Default)]
pub struct Rows(pub Vec<u8>);

impl Rows {
    /// Begins a row of so many columns.
    pub fn row(&mut self, columns: i16) -> &mut Self {
        self.0.extend(columns.to_be_bytes());
        self
    }

    pub fn bytea(&mut self, value: &[u8]) -> &mut Self {
        self.0.extend(length_of(value.len()));
        self.0.extend(value);
        self
    }

    pub fn text(&mut self, value: &str) -> &mut Self {
        self.bytea(value.as_bytes())
    }

    pub fn bigint(&mut self, value: i64) -> &mut Self {
        self.bytea(&value.to_be_bytes())
    }

    pub fn boolean(&mut self, value: bool) -> &mut Self {
        self.bytea(&[value.into()])
    }

    pub fn uuid(&mut self, value: Uuid) -> &mut Self {
        self.bytea(value.as_bytes())
    }

    pub fn json(&mut self, value: impl Serialize) -> &mut Self {
        self.0.extend(length_of(0));
        let start = self.0.len();
        serde_json::to_writer(&mut self.0, &value).expect("texts and numbers are JSON");
        let length = length_of(self.0.len() - start);
        self.0[start - length.len()..start].copy_from_slice(&length);
        self
    }
}

fn length_of(bytes: usize) -> [u8; 4] {
    i32::try_from(bytes)
        .expect("an entry of the log is far smaller")
        .to_be_bytes()
}
