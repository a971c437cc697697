//! The twin of `api/wire/whole_request.py`: one request in its simplest spelling.

const FOR_THE_PARSER: [&str; 4] = ["expect", "proxy-connection", "transfer-encoding", "upgrade"];

/// `WholeRequest`, but names are spelled as they came.
pub struct Whole<'a> {
    pub method: &'a [u8],
    pub target: &'a str,
    pub headers: Vec<(&'a [u8], &'a [u8])>,
    pub body: &'a [u8],
}

/// What is not read yet.
struct Rest<'a>(&'a [u8]);

impl<'a> Rest<'a> {
    /// The allowed bytes that come next, one at least, if `end` follows them.
    fn take(&mut self, is_allowed: impl Fn(u8) -> bool, end: &[u8]) -> Option<&'a [u8]> {
        let length = self.0.iter().position(|&byte| !is_allowed(byte))?;
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest.strip_prefix(end)?;
        (length > 0).then_some(taken)
    }
}

/// `read_whole`.
pub fn read(data: &[u8], head_bytes_max: usize, headers_max: usize) -> Option<Whole<'_>> {
    let head = &data[..data.len().min(head_bytes_max)];
    let mut rest = Rest(head);
    let method = rest.take(|byte| byte.is_ascii_uppercase(), b" ")?;
    let is_in_target = |byte: u8| byte.is_ascii_alphanumeric() || b"/-_?=&,.%+".contains(&byte);
    let target = rest.take(is_in_target, b" HTTP/1.1\r\n")?;
    let mut headers: Vec<(&[u8], &[u8])> = Vec::with_capacity(16);
    let mut length: &[u8] = b"0";
    while headers.is_empty() || !rest.0.starts_with(b"\r\n") {
        let name = rest.take(|byte| byte.is_ascii_alphanumeric() || byte == b'-', b": ")?;
        let value = rest.take(|byte| matches!(byte, b' '..=b'~'), b"\r\n")?;
        let is_named = |other: &[u8]| name.eq_ignore_ascii_case(other);
        if headers.len() == headers_max
            || value.trim_ascii().len() < value.len()
            || headers.iter().any(|(earlier, _)| is_named(earlier))
            || FOR_THE_PARSER.iter().any(|one| is_named(one.as_bytes()))
            || (is_named(b"connection") && !value.eq_ignore_ascii_case(b"keep-alive"))
        {
            return None;
        }
        if is_named(b"content-length") {
            length = value;
        }
        headers.push((name, value));
    }
    let body = &data[head.len() - rest.0.len() + b"\r\n".len()..];
    let is_whole = matches!(method, b"GET" | b"POST")
        && target.starts_with(b"/")
        && length == body.len().to_string().as_bytes();
    is_whole.then_some(Whole {
        method,
        target: std::str::from_utf8(target).ok()?,
        headers,
        body,
    })
}
