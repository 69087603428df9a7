/** A session whose programs use everything that could differ between engines, time zones and threads. */
import { currentRevision } from '../../src/lib/corrections.ts';
import type { SessionFile } from '../../src/worker/protocol.ts';

const facts = `
const crypto = require('crypto');
console.log(String(new Date()), new Date(2026, 6, 1).getTime(), new Date().toLocaleString(), performance.now());
console.log(Math.random(), crypto.randomUUID(), crypto.createHash('sha256').update('a').digest('hex'));
console.log(['sin', 'tan', 'exp', 'log', 'cbrt', 'sinh'].map((name) => Math[name](12.345)).join(), 1.1 ** 77.7);
let zero = 0;
console.log(new Uint8Array(Float64Array.of(zero / zero, Math.sqrt(zero - 1)).buffer).join());
let depth;
const recursions = {
  call: function again() { depth++; again(); },
  eval: function again() { depth++; eval('again()'); },
  getter: () => ({ get again() { depth++; return this.again; } }).again,
  generator: () => [...(function* again() { depth++; yield* again(); })()],
  sort: function again() { depth++; [1, 2].sort(again); },
  toJSON: function again() { depth++; JSON.stringify({ toJSON: again }); },
  json: () => { for (depth = 64; ; depth *= 2) JSON.parse('['.repeat(depth) + ']'.repeat(depth)); },
  parser: () => { for (depth = 64; ; depth *= 2) eval('('.repeat(depth) + 1 + ')'.repeat(depth)); },
};
for (const [name, recurse] of Object.entries(recursions)) {
  depth = 0;
  try { recurse(); } catch (error) { console.log(name, 'throws at depth', depth, error.name); }
}
setTimeout(async () => console.log(await (await fetch('http://web:3000')).text()), 5000);
`;

const server = `require('express')().get('/', (_, out) => out.send('express says ' + Math.random())).listen(3000)`;

const script = `
pod() { kubectl run "$1" --image=node:22-alpine --restart=Never "\${@:3}" --command -- sh -c "$2"; }
pod web 'cd /tmp && npm install express && node -e "$CODE"' --env "CODE=$(cat server.js)" --port 3000 --expose
pod leak 'node -e "const all = []; setInterval(() => all.push(new Uint8Array(4e6)), 100)"' \\
  --override-type strategic --overrides '{"spec":{"containers":[{"name":"leak","resources":{"limits":{"memory":"80Mi"}}}]}}'
pod loop 'node -e "for (;;);"'
pod many 'for i in $(seq 18); do node -e "setTimeout(() => console.log($i, Math.random()), 5000)" & done; wait'
sleep 20
pod facts 'node -e "$CODE"' --env "CODE=$(cat facts.js)"
sleep 20
kubectl logs facts
echo "$(kubectl logs many | wc -l) processes: $(kubectl logs many | sha256sum)"
kubectl get pods
`;

const files = { 'facts.js': facts, 'server.js': server, 'pods.sh': script };

/** The console's output if every program has done its part. */
export const nodeSessionOutput =
  /(throws at depth \d+[^]*?){8}express says 0\.\d+[^]*18 processes[^]*leak +0\/1 +OOMKilled[^]*loop +1\/1 +Running/;

export const nodeSession: SessionFile = {
  format: 'kubarium-session',
  version: 1,
  revision: currentRevision,
  world: 'three-nodes@1.37',
  seed: 3,
  epoch: Date.UTC(2026, 0, 1),
  inputs: [
    ...Object.entries(files).map(([path, text], index) => ({
      at: 121_000 + index,
      input: { type: 'file' as const, path, text },
    })),
    { at: 122_000, input: { type: 'line', terminal: 'console', text: 'bash pods.sh' } },
  ],
  until: 170_000,
};
