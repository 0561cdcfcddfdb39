#!/usr/bin/env node
// Serves the playground on this machine. No other machine can reach it.

import { createReadStream } from "node:fs";
import { createServer } from "node:http";
import { parseArgs } from "node:util";

const USAGE = `Serve the Raft Playground on 127.0.0.1

Usage: raft-playground [--port PORT]

  --port PORT  The port on this machine. The browser keeps saved work for each port; 0 chooses a free one [default: 7248]
  --help       Print this help`;

const PAGE = new URL("playground.htm", import.meta.url);

function fail(text) {
  console.error(`raft-playground: ${text}`);
  process.exit(2);
}

function options() {
  try {
    return parseArgs({ options: { port: { type: "string", default: "7248" }, help: { type: "boolean" } } }).values;
  } catch (error) {
    return fail(`${error.message}\n\n${USAGE}`);
  }
}

const { port, help } = options();
if (help) {
  console.log(USAGE);
  process.exit();
}
if (!/^\d+$/.test(port) || Number(port) > 65535) fail(`--port ${port}: write a number from 0 to 65535`);

const server = createServer((request, response) => {
  if (request.url.split("?")[0] !== "/") return response.writeHead(404).end();
  response.writeHead(200, { "Content-Type": "text/html; charset=utf-8" });
  createReadStream(PAGE).pipe(response);
});
server.on("error", (error) => fail(`--port ${port}: ${error.message}; --port 0 chooses a free port`));
server.listen(Number(port), "127.0.0.1", () => {
  console.log(`http://127.0.0.1:${server.address().port}/`);
  console.error("the page is available until you press Ctrl+C");
});
