//! The saved runs that are stories of the whiteboard or the sandbox. Each has an id, under which every edit replaces
//! it.

use raft_sim_classroom::whiteboard::StoredStory;
use raft_sim_scenario::hasher::Digest;
use raft_sim_traces::value::Value;

use super::{Full, MAX_RUNS, SavedRun, SavedRunList};
use crate::state::raw_json::{read_string, write_string};
use crate::state::run::stored_extras::clean;

const MAX_ID_LENGTH: usize = 32;

impl SavedRun {
    /// Returns the link that opens it for further work.
    pub fn own_link(&self) -> String {
        match &self.id {
            Some(id) => format!("{}&story={id}", self.link),
            None => self.link.clone(),
        }
    }

    /// Returns its story, if it is one.
    pub fn story(&self) -> Option<StoredStory> {
        self.id.is_some().then(|| StoredStory::new(self.link.clone(), self.draft.clone()))
    }

    /// Renames it. The name of a story is also its title.
    pub fn rename(&mut self, name: &str) {
        self.name = clean(name);

        let Some(link) = self.story().and_then(|story| story.link_with_title(&self.name)) else { return };
        let retitled = StoredStory::new(link, Vec::new());
        // A longer title can exceed the limit of a link.
        if retitled.is_readable() {
            self.link = retitled.link;
        }
    }

    /// Returns true if it is the same run under the same name, and has all branches of the other with their names.
    pub(super) fn has_content_of(&self, other: &SavedRun) -> bool {
        let is_same_run = (&self.link, &self.name, &self.draft, &self.unread)
            == (&other.link, &other.name, &other.draft, &other.unread);
        let (ours, theirs) = (&self.extras, &other.extras);
        let has_branch = |branch| ours.branches.iter().any(|known| known.has_content_of(branch));
        let texts = [(&ours.name, &theirs.name), (&ours.servers, &theirs.servers), (&ours.role, &theirs.role)];
        let has_texts = texts.iter().all(|(ours, theirs)| theirs.is_empty() || ours == theirs);
        let has_drafts = theirs.work.drafts.iter().all(|draft| ours.work.drafts.contains(draft));
        is_same_run && has_texts && has_drafts && theirs.branches.iter().all(has_branch)
    }

    /// Adds the JSON fields of a story.
    pub(super) fn write_story(&self, out: &mut String) {
        let Some(id) = &self.id else { return };
        out.push_str(", \"id\": ");
        write_string(out, id);

        out.push_str(", \"draft\": [");
        for (n, line) in self.draft.iter().enumerate() {
            out.push_str(if n == 0 { "" } else { ", " });
            write_string(out, line);
        }
        out.push(']');
    }

    /// Reads the JSON fields of a story, if `item` has them. Returns `None` if they are damaged.
    pub(super) fn with_story_of(self, item: &Value<'_>) -> Option<SavedRun> {
        let (id, lines) = match (item.field("id"), item.field("draft")) {
            (None, None) => return Some(self),
            (Some(Value::Text(id)), Some(Value::List(lines))) if is_valid_id(id) => (id, lines),
            _ => return None,
        };
        // Releases up to 0.2.0 stored the drafts of notes apart.
        let notes = match item.field("noteDrafts") {
            None => &[][..],
            Some(Value::List(notes)) => notes,
            Some(_) => return None,
        };

        let mut draft = Vec::new();
        for line in lines.iter().chain(notes) {
            draft.push(read_string(line)?.to_owned());
        }

        let run = SavedRun { id: Some(id.to_string()), draft, ..self };
        run.story()?.is_readable().then_some(run)
    }
}

fn is_valid_id(id: &str) -> bool {
    (1..=MAX_ID_LENGTH).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

impl SavedRunList {
    /// Returns the story with an id.
    pub fn story(&self, id: &str) -> Option<&SavedRun> {
        self.runs.iter().find(|run| run.id.as_deref() == Some(id))
    }

    /// Saves a story in place of its earlier version. A full list refuses a new story, and never evicts another run.
    pub fn save_story(&mut self, mut story: SavedRun) -> Result<(), Full> {
        if let Some(earlier) = story.id.as_ref().and_then(|id| self.story(id)) {
            story.other_fields.clone_from(&earlier.other_fields);
        }

        self.runs.retain(|run| run.id.is_none() || run.id != story.id);
        self.add(story)
    }

    /// Adds a run, even if an equal one is there.
    pub fn add(&mut self, run: SavedRun) -> Result<(), Full> {
        if self.runs.len() >= MAX_RUNS {
            return Err(Full);
        }

        self.runs.insert(0, self.with_free_id(run));
        Ok(())
    }

    /// Gives a copy or another version of a saved story an id of its own.
    pub(super) fn with_free_id(&self, mut run: SavedRun) -> SavedRun {
        while run.id.as_ref().is_some_and(|id| self.story(id).is_some()) {
            run.id = Some(format!("{:x}", Digest::of(&(&run.id, run.at))));
        }
        run
    }
}
