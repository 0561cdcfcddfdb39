//! Logs as courses print them.

use alloc::format;
use alloc::string::{String, ToString};

use crate::possible_logs::{LogTable, Logs, MOST_ENTRIES, PastedQuestion};

/// Returns the link of a table without its start, or the mistake.
fn read(texts: &[&str]) -> String {
    match LogTable::read(texts.iter().copied()) {
        Ok(table) => {
            assert_eq!(LogTable::from_link(&table.link()).map(|linked| linked.link()), Some(table.link()));
            table.link().replace("#logs=", "")
        }
        Err(error) => error.to_string(),
    }
}

#[test]
fn each_printed_form_is_read() {
    for (texts, expected) in [
        (&["S2: 1 2", "s1 = 1", "3: none"][..], "1_1.2_0"),
        (&["S2: 1", "S5:"], "S2:1_S5:none"),
        (&["\u{feff}S1: 2 2\r\nS2: 2\r\n\r\nS3: -\r\n"], "2.2_2_0"),
        (&["1 2 | 1 | none"], "1.2_1_0"),
        (&["1 1 2\n- - -\n-----\n1 - -"], "1.1.2_0_1"),
        (&["1", "- - -", "1"], "1_0_1"),
        (&["| index | 1 | 2 |\n| - | - | - |\n| 1 | 1 | 1 |\n| - | - | - |"], "1.1.1_0"),
        (&["S1: 1 2; S2: 1"], "1.2_1"),
        (&["17 18", "[17,18]", "[]"], "17.18_17.18_0"),
        (&["   index  1  2  3\n   S1    [1][2][2]\n   S2    [1]"], "1.2.2_1"),
        (&["|    | 1 | 2 |\n|---|---|---|\n| S1 | 1 | 3 |\n| S2 | 1 |   |"], "1.3_1"),
        (&["| Server | 1 | 2 |\n| Node a | 1 | 1 |\n| Node b | 1 |"], "Node.a:1.1_Node.b:1"),
        (&["\t1\t2\nP1\t1\t1\nP2\t1\t"], "P1:1.1_P2:1"),
        (&["S1\t\t1 1 2", "S2\t\t1"], "1.1.2_1"),
        (&["(1,x=3) (2, y ← 1)", "(x = 3, 1)", "1.1 2.2"], "1.2_1_1.2"),
        (&["leader 1 1", "(a) 1", "(b)"], "leader:1.1.leader_(a):1_(b):none"),
        (&["S0 (leader): 1", "S1: 1 (crashed)", "S2: term 1 vote S0"], "S0:1.leader_S1:1.down_S2:none.term.1.vote.S0"),
        (&["Log Index 1 2\nS1 1 1", "S2 1"], "1.1_1"),
        (&["log index 3 4", "2 2 commit 3", "none"], "1.1.2.2.commit.3_1.1"),
        (&["[1,1] [2,2] [3,2]", "[1,1]", "[]"], "1.2.2_1_0"),
        (&["index 2\n(1,2) (2,3)"], "1.1.2"),
        (&["S1: (1,t2) (2,t2)", "S2: (t2, 1)", "S3: (1, term 2)", "S4: 1:t2:x 2@t3"], "2.2_2_2_2.3"),
        (&["(i3,t2) (i4,t2)"], "1.1.2.2"),
        (&["t1 t2", "t1", "[t1] [t3]", "t1 term 4", "t1:p t2:q"], "1.2_1_1.3_1.term.4_1.2"),
        (&["1:x=1 2 2:y=1", "S2 1:x=1", "S3:1:x=1", "4:none", "5:1 2"], "1.2.2_1_1_0_1.2"),
        (&["1:100 1:101 2:102", "S2 1:100", "S3: 1:100 1:101", "| S4 | 1:100 |"], "1.1.2_1_1.1_1"),
        (&["1:5 1:7", "S2 1:5 1:7", "S3: 1:5"], "1.1_1.1_1"),
        (&["S1: t1:2 t2:2"], "1.2"),
        (&["a,t1,t2,t3\nb,t1,,"], "a:1.2.3_b:1"),
        (&["Node 1 [t1,t2]\nNode 2 [t1]"], "Node.1:1.2_Node.2:1"),
        (&["T1 t1 t2", "T2: t1"], "T1:1.2_T2:1"),
        (&["t1 1 2", "t2: 1 term 2 vote t1", "t3 none", "t4 []"], "t1:1.2_t2:1.term.2.vote.t1_t3:none_t4:none"),
        (&["(1,s=1) (1,t=2)"], "1.1"),
        (&["[1,1] | [1,2]"], "1.1_1.2"),
        (&["(1,put,x,5) (2,get,x)"], "1.2"),
        (&["[[1, 1, 2], [1, 1], []]"], "1.1.2_1.1_0"),
        (&["$ ./raft dump\nNode 1 [1,2]\nNode 2 []\n$"], "Node.1:1.2_Node.2:none"),
        (&["Server logs\nS1 1  2\n*S2*: 1"], "1.2_1"),
        (&["Leader,1,2.0\nFollower 1,1,"], "leader:1.2.leader_Follower.1:1"),
        (&["map[S1:[1 2] S2:[1]]"], "1.2_1"),
        (&["[S1] [{0 <nil>} {2 x}]", "S2 -> [{0 <nil>}]"], "2_0"),
        (&["id=1 currentTerm=3 votedFor=2 log=[1]", "id=2 term=3 votedFor=-1 log=[]"], "1.term.3.vote.S2_none.term.3"),
        (&["Leader: 1\nFollower: 1\nFollower: -"], "leader:1.leader_Follower.1:1_Follower.2:none"),
        (&["Old leader: 1\nS2 [leader of term 2]: 1"], "Old.leader:1_S2:1.term.2.leader"),
        (&["a: 1", "b_: 1"], "1_1&names=a,b%5F"),
        (&["a-: 1", "b: 1 term 2 vote a-"], "1_1.term.2.vote.S1&names=a%2D,b"),
        (&["a_b: 1 term 2 vote é", "é: 1"], "1.term.2.vote.S2_1&names=a_b,%C3%A9"),
    ] {
        assert_eq!(read(texts), expected, "{texts:?}");
    }
}

#[test]
fn nothing_is_dropped_in_silence() {
    let long = "1 ".repeat(MOST_ENTRIES + 1);
    for (texts, expected) in [
        (&["1", "1 1 - 2"][..], "log 2: entry 3 is missing, and a log has no holes"),
        (&["| S1 | 1 |  | 2 |"], "log 1: entry 2 is missing"),
        (&["| S1 |  | 2 |"], "log 1: entry 1 is missing"),
        (&["S1\t1\t\t2"], "log 1: entry 2 is missing"),
        (&["1 2 | 1", "1"], "log 1: \"|\" separates entries or logs"),
        (&["S1:", "2", "2", "4"], "log 1: \"S1:\" has no log"),
        (&["(1,2)"], "log 1: either number of \"(1,2)\" can be the index"),
        (&["[1,1] [2,1]", "[1,1] [3,1]"], "log 2: \"(3,1)\" is not the next index"),
        (&["[1,1] [2,2] [3]"], "log 1: only some entries have an index"),
        (&["[{1 100} {1 101}]"], "log 1: \"(1,100)\" is not the next index"),
        (&["[[1,1],[1,2],[1,3]]"], "log 1: each pair can be one entry or a whole log"),
        (&["S1: (term 1) (term 2)"], "log 1: a server has one current term"),
        (&["S1 length=2 log=[1 1]"], "log 1: \"log=\" is not a term"),
        (&["- 1 2\n- 1"], "log 1: entry 1 is missing"),
        (&["Follower 1 1 2\nFollower 2 1"], "log 2: Follower has two logs"),
        (&["Server,Port,Log\nS1,80,1\nS2,81,1"], "log 1: the heading has the unknown column \"Port\""),
        (&["| Knoten | Platz 3 | Platz 4 |\n| a | 2 | 2 |"], "log 1: the heading has the unknown column \"Platz 3\""),
        (&["Server  Term  Log\nS1  1 1 2"], "log 1: \"S1  1 1 2\" does not fit the heading"),
        (&["Rechner,1,2,3\nAnn,1,1,2\nBob,1,,"], "log 1: \"Rechner\" does not look like a server"),
        (&["Host Term Port Log\nS1 3 80 1"], "log 1: the heading has the unknown column \"Port\""),
        (&["Knoten  Platz 3  Platz 4\nS1  2  2"], "log 1: the heading has the unknown column \"Platz 3\""),
        (&["Week 3\nS1: 1\nS2: 1"], "log 1: \"Week\" does not look like a server"),
        (&["**Raft**\nAnn: 1\nBob: 1"], "log 1: \"Raft\" does not look like a server"),
        (&["S1: 1\nS2: 1\nNumber of servers: 3"], "log 3: \"Number of servers\" does not look like a server"),
        (&["S1 1 2 S2: 1"], "log 1: \"S1 1 2 S2\" is not the name of a server"),
        (&["1.1 1.3"], "log 1: \"1.3\" is not a term"),
        (&["S1: 1 1 t3"], "log 1: only some terms are written like \"t3\""),
        (&["T1 1 1\nT2 1\nT3"], "log 3: only some terms are written like \"T3\""),
        (&["(1,t=2) (2,t=2)"], "log 1: \"t=2\" can be a term or a write"),
        (&["(1,t1) (1,t2)"], "log 1: \"(1,t2)\" is not the next index"),
        (&["S1: 1:2 2:2"], "log 1: \"1:2\" can be an index and its term, or a term and its command"),
        (&["S1: 1:x= 2"], "log 1: \"1:x=\" is not a term"),
        (&["1:100", "1:101"], "log 2: S1 has another command in entry 1 of term 1"),
        (&["t1:p", "t1:q"], "log 2: S1 has another command in entry 1 of term 1"),
        (&["1 x"], "log 1: \"x\" is not a term"),
        (&["(1,x=1)", "(1,x=2)"], "log 2: S1 has another command in entry 1 of term 1"),
        (&["index 0 1", "1 1"], "log 1: \"0\" is not the next index"),
        (&["index 1 3", "1 1"], "log 1: \"3\" is not the next index"),
        (&["1 1", "index 1 2"], "log 2: \"index\" starts the line with the indexes"),
        (&["index 1 2"], "log 1: the text has no log"),
        (&["a: 1", "(A): 1"], "log 2: (A) has two logs"),
        (&["a<b 1"], "log 1: \"a<b\" is not the name of a server"),
        (&["1 leader", "1 leader"], "log 2: S1 is the leader already"),
        (&["1 term 2 vote b"], "log 1: S1 cannot vote for b"),
        (&["1 commit 2"], "log 1: the commit index of S1 is 2"),
        (&[&long], "log 1: a log can have at most 40 entries"),
    ] {
        assert!(read(texts).starts_with(expected), "{texts:?}: {}", read(texts));
    }
    assert!(Logs::read(["1 down"]).is_err());
}

#[test]
#[ignore = "long: all short texts"]
fn no_short_text_stops_the_reader() {
    let pieces = ["", "1", " ", "|", "\t", "\n", ":", "(", ")", "é", "a", "index", "term", "-", "[", "leader"];
    for n in 0..pieces.len().pow(4) {
        let text: String = (0..4).map(|place| pieces[n / pieces.len().pow(place) % pieces.len()]).collect();
        read(&[&text]);
        if n % 7 == 0 {
            pasted(&format!("Look here.\n{text}"));
        }
    }
}

#[test]
fn a_reason_names_the_servers_that_could_not_vote_and_a_larger_cluster() {
    for (texts, part) in [
        (&["2 2", "2 3", "2 5"][..], "needed 2 of 3 votes. Entries that were newer than its log are in S1 and S2."),
        (&["(a) 1 leader term 2", "(b) 1 2"], "(a) cannot be the leader of term 2: it lacks entry 2"),
        (&["1 2 2", "1 3"], "A cluster of 3 servers can have these logs"),
        (&["S0 1 leader", "S1 1 2", "S2 1 2"], "No run to these logs ends with S0 as the leader of term 3."),
        (&["1 leader term 1", "1 2", "none"], "S1 does not lead the newest term: S2 has term 2."),
    ] {
        let table = LogTable::read(texts.iter().copied()).expect("logs");
        let reason = table.with_names(&table.answer().expect_err("a contradiction").text);
        assert!(reason.contains(part), "{texts:?}: {reason}");
    }
}

#[test]
fn the_longest_logs_have_a_run() {
    let table = LogTable::read([&*format!("index {}\n3 4 leader\n3\nnone down", MOST_ENTRIES - 1)]).expect("logs");
    super::check_run(&table.answer().expect("possible logs").origin.scenario);
    super::check_run(&table.start());
}

/// Returns the link of a question's table with the number of its unread lines, or the mistake.
fn pasted(text: &str) -> String {
    match PastedQuestion::read(&[text]) {
        Ok(question) => format!("{} +{}", question.table.link().replace("#logs=", ""), question.unread.len()),
        Err(error) => error.to_string(),
    }
}

#[test]
fn the_table_is_found_between_the_sentences_of_a_question() {
    for (text, expected) in [
        ("S1: 1 2\nS2: 1", "1.2_1 +0"),
        ("## Raft\n```\nS1: 1 2\nS2: 1\n```\nCurrent term: 3\nnextIndex: 3 2", "1.2_1 +3"),
        ("三台服务器的日志如下：\nS1：1 2\nS2：1", "1.2_1 +1"),
        (" node | log\n------+------\n a    | {1,2}\n b    | {1}\n(2 rows)", "a:1.2_b:1 +1"),
        ("Look at the term, log, and role\nS1,1,1\nS2,1,", "1.1_1 +1"),
        ("left: 1\nright:", "left:1_right:none +0"),
        ("Question 3\nS1 1 2\nS2 1\nPage 4", "1.2_1 +2"),
        ("S1 led term 2; it has\ncrashed.\nLog index 1 2\nS1 1 2\nS2 1\nS3\nS2 is down.\n7", "1.2_1_0 +4"),
        ("3 servers have logs\nas follows:\n(a) 1 2\n(b) 1\n(a) [4 points] Who wins\n(b) Why?", "(a):1.2_(b):1 +4"),
        ("Look here:\n\n| | 1 | 2 |\n|---|---|---|\n| S1 | 1 | 3 |\n| S2 | 1 | |\n\nWho wins?", "1.3_1 +2"),
        ("Look here.\r\nS1: none\r\nS2: (1,put x) (1,put y) down\r\nCS 45 Final Exam", "0_1.1.down +2"),
        ("Entry 2 is new.\n1\n1 2\nnone\n谁能当选？", "1_1.2_0 +2"),
        ("Who wins?\nSpring 2025\nindex 2\na 2\nb 2", "a:1.2_b:1.2 +2"),
    ] {
        assert_eq!(pasted(text), expected, "{text}");
    }
}

#[test]
fn a_broken_row_of_a_question_is_an_error_in_each_place() {
    for broken in ["S7 1 x 2", "S7 l 1 2", "S7 1 - 2", "S7 1 2.", "S7 100", "S7 1 (has a slow disk)", "S7 one", "S7 ?"]
    {
        for place in 0..3 {
            let mut rows = ["S1 1 2", "S2 1"].to_vec();
            rows.insert(place, broken);
            let found = pasted(&format!("Look at these logs.\n{}\nWho wins?", rows.join("\n")));
            assert!(found.starts_with(&format!("log {}: ", place + 1)), "{broken}: {found}");
        }
    }
    for (text, expected) in [
        ("S1 1 2\nAnd some time later:\nS1 1 2 2", "log 2: \"And some time later:\" is between two logs"),
        ("Who wins?\nS1 1 2\nS2 1\n4", "log 3: \"4\" has no name"),
        ("Who wins?\nSay why.", "log 1: the text has no log"),
    ] {
        assert!(pasted(text).starts_with(expected), "{text}: {}", pasted(text));
    }
}

#[test]
fn a_row_of_a_table_is_never_taken_for_prose() {
    let name = "a-server-with-a-very-long-name";
    for table in [
        format!("Server,Term,Log\n{name},2,1 2\nb,2,1 2"),
        format!("| Server | Role | Log |\n| {name} | leader | 1 2 |\n| b | follower | 1 2 |"),
        format!("Server  Term  Log\n{name}  2  1 2\nb  2  1 2"),
        format!("{name}: term 2 1 2\nb: 1 2"),
        format!("{name}: none\nb: 1 2"),
    ] {
        assert!(pasted(&table).contains("is too long"), "{table}: {}", pasted(&table));
    }
    assert!(pasted("| S1 | 1 2 |\n| S2 | has a slow disk |").starts_with("log 2: "));
    assert_eq!(pasted("task-1: 1 2\nb: 1"), "task-1:1.2_b:1 +0");
}

#[test]
fn a_link_has_each_name_of_the_whiteboard_and_no_other() {
    let link = "#logs=1_1_0&names=Leader,a%2C%20b:%20%7C,%26ask&no-op";
    let setup = crate::whiteboard::Setup::of_table(&LogTable::from_link(link).expect("a table"));
    assert_eq!(setup.table().names, ["Leader", "a, b: |", "&ask"]);
    assert_eq!(setup.table().link(), link);
    for names in ["a", "a,b,c", "a,a", "a,", "a,%FF", "a,twenty-one-characters"] {
        assert_eq!(LogTable::from_link(&format!("#logs=1_1&names={names}")), None, "{names}");
    }
}
