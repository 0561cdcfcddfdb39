//! The results of an exam: the points of each student, and the misconceptions of the class.

use raft_sim_classroom::class_list::Count;
use raft_sim_classroom::exam_files;

use super::{Assignment, Class, text as says};
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::widgets::{save_file, table, text_button};

/// Returns both tables; `None` if the class has an exercise.
pub fn results(class: &Class) -> Option<El> {
    let Assignment::Exam(exam) = class.assignment else { return None };
    let results = &class.results;
    let line = |name: &str| html("tr").child(html("th").attr("scope", "row").verbatim(name));
    let students = results.rows().iter().enumerate().map(|(n, row)| {
        let name = class.name(n);
        let report = row.marks.as_ref().map(|marks| {
            let sheet = marks.sheet.clone();
            let save = move || {
                save_file(&format!("report-{}.html", n + 1), &exam_files::key(&exam, &sheet, &browser::published()))
            };
            text_button(says::REPORT, save).class("small").attr("aria-label", says::report(&name))
        });
        let points = row.marks.as_ref().map_or(says::result(row.word()).into(), |marks| marks.points.to_string());
        line(&name)
            .child(html("td").class("result").text(points))
            .child(html("td").class("reason").verbatim(&row.reason()))
            .child(html("td").class("same").verbatim(&results.same_run(n).join(", ")))
            .child(html("td").maybe(report))
    });
    let counts = results.misconceptions().into_iter().map(|Count { misconception, students, chosen, offered }| {
        line(misconception.name())
            .children([students, chosen, offered].map(|count| html("td").verbatim(&count.to_string())))
            .child(html("td").class("reason").verbatim(misconception.belief()))
    });
    let is_other = results.rows().iter().all(|row| row.marks.is_none());
    let tables = html("div")
        .class("compare")
        .maybe(is_other.then(|| html("p").class("warm").text(says::OTHER_EXAM)))
        .maybe(filled(says::MISCONCEPTIONS, &says::COUNTS, counts.collect()))
        .maybe(filled(says::RESULTS, &says::EXAM_COLUMNS, students.collect()));
    Some(tables)
}

/// Returns a table, if it has rows. It takes the focus, so that keys can scroll it on a narrow screen.
fn filled(name: &str, heads: &[&str], rows: Vec<El>) -> Option<El> {
    let count = rows.len() as u64;
    (count > 0).then(|| table(name, heads, move || count, move |n| rows[n].clone()).class("wide").attr("tabindex", "0"))
}
