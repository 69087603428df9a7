/** A session in which a Node.js program recurses without end in each way that QuickJS can, and so do three commands. */
import './jsc-globals.ts';
import { ConsoleLog } from '../../src/cli/console-log.ts';
import { replay } from '../../src/session/replay.ts';
import { nodeSession } from './node-session.ts';

const recursions = `
let depth;
const wrapped = (wrap, value) => { for (let i = 0; i < 2000; i++) value = wrap(value); return value; };
const list = wrapped((inner) => [inner], []);
const recursions = {
  call: function again() { depth++; again(); },
  constructor: function Again() { depth++; new Again(); },
  getter: () => ({ get again() { depth++; return this.again; } }).again,
  callback: function again() { depth++; [1].map(again); },
  generator: () => [...(function* again() { depth++; yield* again(); })()],
  async: async function again() { depth++; await again(); },
  eval: function again() { depth++; eval('again()'); },
  host: function again() { depth++; process.cpuUsage(); again(); },
  parse: () => JSON.parse('['.repeat(1e4)),
  stringify: () => JSON.stringify(list),
  join: () => String(list),
  flat: () => list.flat(Infinity),
  clone: () => structuredClone(list),
  proxy: () => wrapped((inner) => new Proxy(inner, {}), {}).a,
  bind: () => wrapped((inner) => Object.defineProperty(inner.bind(), 'name', { value: '' }), () => 1)(),
  regexp: () => new RegExp('(?:'.repeat(1e4)),
  parentheses: () => eval('('.repeat(3e3)),
  operators: () => eval('!'.repeat(1e4) + 1),
  functions: () => eval('()=>'.repeat(3e3) + 1),
};
for (const [name, recurse] of Object.entries(recursions)) {
  depth = 0;
  try { await recurse(); } catch (error) { console.log(name, 'throws at depth', depth, error.name); }
}
`;

/** The limit must leave room for a server with many layers. */
const server = `
const app = require('express')();
for (let i = 0; i < 20; i++) app.use((request, response, next) => next());
app.get('/', (request, response) => response.json({ layers: 20 }));
const server = app.listen(3000, async () => {
  console.log(await (await fetch('http://localhost:3000')).text());
  server.close();
});
`;

const commands = `
bash -c 'f() { if true; then f; fi; }; f'
jq -n 'def f: 1 + f; f'
awk 'function f() { return 1 + f() } BEGIN { f() }'
`;

// The frames change their size when the browser compiles the engine, so the program runs twice.
const line =
  'node deep.mjs; for v in 4 5; do npm i express@$v; node server.js; done; node deep.mjs; bash deep.sh';

/** Returns the console's text and the history's hash. */
export function play(): string {
  const inputs = [
    { at: 121_000, input: { type: 'file', path: 'deep.mjs', text: recursions } },
    { at: 121_001, input: { type: 'file', path: 'server.js', text: server } },
    { at: 121_002, input: { type: 'file', path: 'deep.sh', text: commands } },
    { at: 122_000, input: { type: 'line', terminal: 'console', text: line } },
  ] as const;
  const log = new ConsoleLog();
  const session = { ...nodeSession, world: 'one-node@1.37', inputs };
  const world = replay(session, 135_000, { sink: (entry) => log.take(entry) });
  return `${log.text}\n${world?.hash}`;
}
