//! The files that hold no list and no solution: binary files, mails, and those of an operating system.

/// The first bytes of formats that cannot be read, each with the reason.
const BINARY_FORMATS: [(&[u8], &str); 7] = [
    (b"%PDF", "it is a PDF document"),
    (b"\x89PNG", "it is a picture"),
    (b"\xFF\xD8\xFF", "it is a picture"),
    (b"GIF8", "it is a picture"),
    (b"\x1F\x8B", "it is a packed file: unpack it first"),
    (b"7z\xBC\xAF", "it is a packed file: unpack it first"),
    (b"Rar!", "it is a packed file: unpack it first"),
];

/// Returns the reason why a file cannot be read, if its first bytes show that it is no text.
pub fn binary_format(bytes: &[u8]) -> Option<&'static str> {
    BINARY_FORMATS.iter().find(|(start, _)| bytes.starts_with(start)).map(|(_, reason)| *reason)
}

/// Returns true if a file is a spreadsheet or another document of an office program.
pub fn is_workbook(bytes: &[u8]) -> bool {
    // The signatures of ZIP (`.xlsx`, `.ods`) and of the older compound files (`.xls`).
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xD0\xCF\x11\xE0")
}

/// Returns true for the name of a file or folder that an operating system has made.
pub fn is_system_file(name: &str) -> bool {
    name.starts_with("._") || [".DS_Store", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}

/// Returns true if a decoded file has too many control characters for a text.
pub(super) fn looks_binary(text: &str) -> bool {
    const SAMPLE_LENGTH: usize = 4_096;
    const MAX_CONTROL_CHARACTERS: usize = 10;
    const ESCAPE: char = '\u{1b}';

    let sample = text.chars().take(SAMPLE_LENGTH);
    sample.filter(|c| c.is_control() && !c.is_whitespace() && *c != ESCAPE).count() > MAX_CONTROL_CHARACTERS
}

/// Returns true if a text starts with the header of a mail, also in a mailbox.
pub(super) fn is_mail(text: &str) -> bool {
    let mut header = text.trim_start().lines().take_while(|line| !line.is_empty()).peekable();
    let starts_with_field = header.peek().is_some_and(|line| line.starts_with("From ") || field(line).is_some());

    let is_of_mail = |(name, value): (&str, &str)| match &*name.to_ascii_lowercase() {
        "mime-version" | "message-id" => true,
        "from" => value.contains('@'),
        _ => false,
    };
    starts_with_field && header.filter_map(field).any(is_of_mail)
}

/// Splits a line such as `Reply-To: ada@example.org` into its name and its value.
fn field(line: &str) -> Option<(&str, &str)> {
    line.split_once(':').filter(|(name, _)| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'))
}
