//! `raftlab completions` and `raftlab man`: files that a shell and `man` read.

use std::error::Error;
use std::io::Write;
use std::process::ExitCode;

use clap::{Args, Command};
use clap_complete::Shell;

use crate::outcome::Outcome;
use crate::output::Output;

/// Print a completion script for a shell
#[derive(Args)]
pub struct Completions {
    /// The shell that reads the script
    shell: Shell,
}

impl Completions {
    /// Prints the script.
    pub fn run(self, mut program: Command, out: &mut Output) -> Outcome {
        let mut script = Vec::new();
        clap_complete::generate(self.shell, &mut program, "raftlab", &mut script);
        out.write_all(&script)?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Print the man page
#[derive(Args)]
pub struct Man {}

impl Man {
    /// Prints one page with all commands.
    pub fn run(self, program: Command, out: &mut Output) -> Outcome {
        let mut program = program.disable_help_subcommand(true);
        program.build();

        let mut page = Vec::new();
        let whole = clap_mangen::Man::new(program.clone());
        whole.render_title(&mut page)?;
        whole.render_name_section(&mut page)?;
        whole.render_synopsis_section(&mut page)?;
        for command in program.get_subcommands() {
            render_command(command, &mut page)?;
        }
        render_after_help(&program, &mut page)?;

        out.write_all(&page)?;
        Ok(ExitCode::SUCCESS)
    }
}

fn render_command(command: &Command, page: &mut Vec<u8>) -> Result<(), Box<dyn Error>> {
    let mut sections = Vec::new();
    let man = clap_mangen::Man::new(command.clone());
    man.render_description_section(&mut sections)?;
    man.render_synopsis_section(&mut sections)?;
    man.render_options_section(&mut sections)?;
    render_after_help(command, &mut sections)?;

    // The command gets one section (`.SH`), so its own sections become subsections (`.SS`).
    let sections = String::from_utf8(sections)?.replace(".SH ", ".SS ");
    write!(page, ".SH \"RAFTLAB {}\"\n{sections}", command.get_name().to_uppercase())?;
    Ok(())
}

/// Writes the list below the options, such as the exit codes. Its first line becomes the title of the section.
fn render_after_help(command: &Command, page: &mut Vec<u8>) -> Result<(), Box<dyn Error>> {
    let list = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let Some((title, _)) = list.split_once(":\n") else { return Ok(()) };

    let mut section = Vec::new();
    clap_mangen::Man::new(command.clone()).render_extra_section(&mut section)?;

    // `clap_mangen` gives every such section the title EXTRA.
    let section = String::from_utf8(section)?.replacen(&format!("{title}:\n"), "", 1);
    page.write_all(section.replacen("EXTRA", &format!("\"{}\"", title.to_uppercase()), 1).as_bytes())?;
    Ok(())
}

/// Prints the help of the program.
pub fn print_help(mut program: Command, out: &mut Output) -> Outcome {
    write!(out, "{}", program.render_help())?;
    Ok(ExitCode::SUCCESS)
}
