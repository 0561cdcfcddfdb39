//! The dashboard of an embed: the charts, a trial, and the author's choice of settings.

use raft_library::trials::Trial;
use raft_sim_scenario::settings::{Setting, TABLE};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::query::{MAX_QUOTED, names_in, suggestion};

/// The heights in pixels on a phone, where the dashboard is highest. An iframe has the same height at every width.
const CHARTS_HEIGHT: i32 = 250;
const TRIAL_HEIGHT: i32 = 440;
const SETTING_HEIGHT: i32 = 55;

/// The content of the dashboard in a snippet.
#[derive(Clone, Debug, Default)]
pub struct Dashboard {
    /// True if the embed has the charts.
    pub has_charts: bool,
    /// The trial that its link opens.
    pub trial: Option<&'static Trial>,
    /// The names of the settings that have a control.
    pub settings: Vec<&'static str>,
}

impl Dashboard {
    /// Returns the names and values of its options.
    pub fn options(&self) -> Vec<(&'static str, String)> {
        let mut options = Vec::new();
        // A trial with load has its charts by default.
        if self.has_charts != self.trial.is_some_and(Trial::has_load) {
            options.push(("charts", u8::from(self.has_charts).to_string()));
        }
        if !self.settings.is_empty() {
            options.push(("settings", self.settings.join(",")));
        }
        options
    }

    /// Returns the pixels that it adds to the height of an iframe.
    pub fn height(&self) -> i32 {
        let charts = if self.has_charts { CHARTS_HEIGHT } else { 0 };
        let trial = if self.trial.is_some() { TRIAL_HEIGHT } else { 0 };
        charts + trial + SETTING_HEIGHT * self.settings.len() as i32
    }
}

/// Returns the settings in a list such as `load,batch`, each once, or the error for its first unknown name.
pub fn parse_settings(list: &str) -> Result<Vec<&'static Setting>, Text> {
    let mut settings: Vec<&'static Setting> = Vec::new();
    for name in names_in(list) {
        let setting = Setting::find(name).ok_or_else(|| unknown_setting(name))?;
        if !settings.iter().any(|earlier| earlier.name == name) {
            settings.push(setting);
        }
    }
    Ok(settings)
}

fn unknown_setting(name: &str) -> Text {
    let found = Text::verbatim(crate::text::common::cut(name, MAX_QUOTED));
    let names: Vec<&str> = TABLE.iter().map(|setting| setting.name).collect();
    let hint = suggestion(&found, &names);
    Text::sentences([text!("“{found}” is not a setting.", found), hint])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(list: &str) -> Result<Vec<&'static str>, String> {
        let settings = parse_settings(list).map_err(|error| error.to_string())?;
        Ok(settings.iter().map(|setting| setting.name).collect())
    }

    #[test]
    fn a_list_keeps_its_order_and_an_unknown_name_is_an_error() {
        assert_eq!(names("window, load,window"), Ok(vec!["window", "load"]));
        assert_eq!(names("load,bacth"), Err("“bacth” is not a setting. Did you mean “batch”?".into()));
        assert!(names("throughput").is_err_and(|error| error.contains("Write one of: election-timeout, heartbeat")));
    }
}
