// Drives a language server as editors do, with Microsoft's client side of the protocol.
//
//   node language_client.js COMMAND ARGUMENT...    (NODE_PATH says where the packages are)
//
// Standard input is an array of steps: ["request", METHOD, PARAMETERS], ["notify", METHOD, PARAMETERS], and
// ["await", METHOD] for the next notification of the server. Prints what requests and `await` gave, and how the server ended.
'use strict';

const { spawn } = require('node:child_process');
const { readFileSync } = require('node:fs');
const protocol = require('vscode-languageserver-protocol/node');

const [command, ...args] = process.argv.slice(2);
const server = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
const ended = new Promise((resolve) => server.on('exit', resolve));
const connection = protocol.createProtocolConnection(
  new protocol.StreamMessageReader(server.stdout), new protocol.StreamMessageWriter(server.stdin));

const arrived = [];
const waiting = [];
connection.onNotification((method, parameters) => {
  const at = waiting.findIndex((one) => one.method === method);
  if (at < 0) arrived.push({ method, parameters });
  else waiting.splice(at, 1)[0].resolve(parameters);
});
connection.listen();

const steps = {
  request: (method, parameters) => connection.sendRequest(method, parameters).catch((error) => ({ error: error.message, code: error.code })),
  notify: (method, parameters) => connection.sendNotification(method, parameters),
  await: (method) => {
    const at = arrived.findIndex((one) => one.method === method);
    if (at >= 0) return arrived.splice(at, 1)[0].parameters;
    return new Promise((resolve) => { waiting.push({ method, resolve }); });
  },
};

(async () => {
  const results = [];
  for (const [kind, method, parameters] of JSON.parse(readFileSync(0, 'utf8'))) {
    const result = await steps[kind](method, parameters);
    if (kind !== 'notify') results.push(result);
  }
  process.stdout.write(JSON.stringify({ results, exit: await ended }));
})();
