//! The law of mail filters: behind any of them, in any order, each kind of link is found as it was written.

use raft_sim::explore::Chance;
use raft_sim::formats::share_link::{View, all_links, encode, encode_text};
use raft_sim::scenario::parse;

const MAX_LAYERS: u64 = 3;

/// Percent-encodes all signs but those that stay.
fn encoded(url: &str, staying: &str, code: fn(u8) -> String) -> String {
    let stays = |byte: u8| byte.is_ascii_alphanumeric() || staying.as_bytes().contains(&byte);
    url.bytes().map(|byte| if stays(byte) { char::from(byte).to_string() } else { code(byte) }).collect()
}

const FILTERS: [fn(&str) -> String; 5] = [
    |url| format!("https://a.example/?url={}&data=05%7C02&reserved=0", encoded(url, "-_.", |it| format!("%{it:02X}"))),
    |url| format!("https://b.example/query?id=7&url={}&auth=0", encoded(url, ".", |it| format!("%{it:02x}"))),
    |url| format!("https://c.example/url?q={}&sa=D", encoded(url, "-_.:/", |it| format!("%{it:02X}"))),
    |url| {
        let inner = encoded(url, "./", |it| format!("-{it:02X}")).replace('/', "_");
        format!("https://urldefense.proofpoint.com/v2/url?u={inner}&d=DwM&c=x")
    },
    |url| format!("https://urldefense.com/v3/__{}__;Iw!!AbC$", url.replace(['#', '%'], "*")),
];

#[test]
fn a_link_behind_random_filters_is_found_unchanged() {
    let text = "raft 1\ntitle 5%41 & more\nat 1ms timeout S1\n";
    let run = parse(text).expect("a scenario").scenario;
    let links = [
        encode(&run, &View { seed: Some(7), ..View::default() }),
        encode_text(text, &View::default()),
        "#demo=two-leaders".into(),
        "#level=first-write&moves=t1s12".into(),
        "#solved=first-write.t1s12w11s12.end".into(),
        "#sheet=2.mixed.medium.10.1.0009020202010f050706.4aecd8ef".into(),
    ];

    for seed in 0..effort::runs(20_000) {
        let chance = &mut Chance::new(seed);
        let link = chance.pick(&links);
        let mut url = format!("https://example.org/raft/{link}");
        let mut filters = Vec::from(FILTERS);
        for _ in 0..chance.below(MAX_LAYERS + 1) {
            url = filters.swap_remove(chance.below(filters.len() as u64) as usize)(&url);
        }
        assert_eq!(all_links(&format!("Mine: <{url}>, thanks")), [link.as_str()], "seed {seed}: {url}");
    }
}
