// Installs the tools of `recipes.mjs` from their registries, and runs them.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

/** The folder of the installed tools. */
const INSTALLED = fileURLToPath(new URL("../../target/embeds", import.meta.url));

/** Runs a program, and shows its output only after a failure. */
function execute(program, words, options) {
  try {
    return execFileSync(program, words, { encoding: "utf8", stdio: ["ignore", "pipe", "pipe"], ...options });
  } catch (error) {
    if (error.code === "ENOENT") throw new Error(`the program ${program} is missing: install it first`);
    throw new Error(`${program} ${words.join(" ")} failed\n${error.stdout}${error.stderr}`);
  }
}

/** Installs the packages of a tool once, and returns their folder. */
export function install(name, { npm, pip, conda, debian }) {
  const packages = join(INSTALLED, name);
  const done = join(packages, "installed");
  if (existsSync(done)) return packages;
  rmSync(packages, { recursive: true, force: true });
  mkdirSync(packages, { recursive: true });
  if (npm) execute("npm", ["install", "--prefix", packages, "--no-audit", "--no-fund", ...npm]);
  if (pip) execute("python3", ["-m", "pip", "install", "--no-compile", "--target", packages, ...pip]);
  if (conda) execute("micromamba", ["create", "--yes", "--prefix", packages, "--channel", "conda-forge", ...conda]);
  if (debian) {
    execute("apt-get", ["download", debian], { cwd: packages });
    const file = readdirSync(packages).find((file) => file.endsWith(".deb"));
    execute("dpkg", ["--extract", file, "."], { cwd: packages });
  }
  mkdirSync(done);
  return packages;
}

/** Runs a program of a tool in a folder. */
export function runner(packages, { pip, conda }, folder) {
  const programs = join(packages, "node_modules/.bin");
  const env = { ...process.env, PATH: [programs, process.env.PATH].join(delimiter), ...(pip && { PYTHONPATH: packages }) };
  // An environment of conda also sets variables for its programs.
  const before = conda ? ["micromamba", "run", "--prefix", packages] : [];
  return (...words) => {
    const [program, ...rest] = [...before, ...words];
    execute(program, rest, { cwd: folder, env });
  };
}
