//! The JSON of `raftlab why` in 0.1.7 to 0.1.9. Its sentences and figures may improve, but its keys and types stay.

use serde_json::{Value, json};

use super::raftlab;

#[test]
fn the_answer_about_slow_writes_keeps_its_keys_and_their_types() {
    let printed = raftlab(["why", "tests/stored/files/slow-writes.raft", "Why are writes slow?", "--json"]);
    let answer: Value = serde_json::from_str(&printed).expect("JSON");
    for released in [include_str!("files/slow-writes.json"), include_str!("files/slow-writes-with-causes.json")] {
        check_shape(&answer, &serde_json::from_str(released).expect("JSON"), "answer");
    }
    assert_eq!(answer["causes"], json!(["limits"]));
    assert_eq!(answer["load"], 200);
    assert_eq!(answer["keeps_up"], false);
}

#[test]
fn the_flags_of_the_answer_keep_their_values_of_version_0_1_8() {
    for (at, keeps_up, is_recovering, causes) in [
        ("1s", true, false, json!([])),
        ("7900ms", false, false, json!(["limits"])),
        ("8s", false, true, json!(["limits"])),
    ] {
        let printed = raftlab(["why", "tests/stored/files/backlog.raft", "Why are writes slow?", "--json", "--at", at]);
        let answer: Value = serde_json::from_str(&printed).expect("JSON");
        let flags = json!({
            "load": 200, "keeps_up": keeps_up, "causes": causes, "continues_run": true, "seeds": 1, "cut_short": false,
        });
        for (key, value) in flags.as_object().expect("an object") {
            assert_eq!(answer[key], *value, "{key} at {at}");
        }
        assert_eq!(answer["recovering"].is_string(), is_recovering, "at {at}");
        assert_eq!(answer["changes"][0]["replayed"], false, "at {at}");
    }
}

#[test]
fn a_reason_and_its_history_keep_their_keys_and_their_types() {
    for (question, released) in [
        ("Why does C1 wait?", include_str!("files/why-client-waits.json")),
        ("Why is entry 1 committed?", include_str!("files/why-committed.json")),
    ] {
        let printed = raftlab(["why", "tests/stored/files/story-ends-at-stop.raft", question, "--json"]);
        let answer: Value = serde_json::from_str(&printed).expect("JSON");

        check_shape(&answer, &serde_json::from_str(released).expect("JSON"), question);
        assert_eq!(answer["so"], true, "{question}");
    }
}

/// Checks that a value has all keys of the released one, with the same types. Of a list, the first item counts.
fn check_shape(value: &Value, released: &Value, path: &str) {
    match released {
        Value::Object(fields) => {
            for (key, field) in fields {
                let path = format!("{path}.{key}");
                check_shape(value.get(key).unwrap_or_else(|| panic!("{path} is missing")), field, &path);
            }
        }
        Value::Array(items) if items.is_empty() => assert!(value.is_array(), "{path} is {value}"),
        Value::Array(items) => check_shape(&value[0], &items[0], &format!("{path}[0]")),
        // The key is optional, and the sample does not show its type.
        Value::Null => {}
        Value::Bool(_) => assert!(value.is_boolean(), "{path} is {value}"),
        Value::Number(number) if number.is_u64() => assert!(value.is_u64(), "{path} is {value}"),
        Value::Number(_) => assert!(value.is_number(), "{path} is {value}"),
        Value::String(_) => assert!(value.is_string(), "{path} is {value}"),
    }
}
