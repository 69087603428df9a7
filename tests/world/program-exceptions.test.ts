/** The editor finds the line of a program's last exception, wherever a copy of its file ran. */
import { expect, test } from 'vitest';
import { replay } from '../../src/session/replay.ts';
import { ProgramExceptions } from '../../src/views/observer/program-exceptions.ts';
import { nodeSession } from '../workers/node-session.ts';

const server = `const name = 'a';
require('http').createServer((request, response) => {
  response.end(nmae);
}).listen(3000);
`;
const logging = `const site = {};
try {
  site.spec.size;
} catch (error) {
  console.log('failed:', error);
}
setInterval(() => {}, 1e6);
`;
const needsPort = 'const { env } = process;\nenv.PORT.trim();\n';
const files = {
  'app/server.js': server,
  'app/Dockerfile': 'FROM node:24-alpine\nCOPY server.js /\nCMD ["node", "/server.js"]\n',
  'logging.mjs': logging,
  'my port.mjs': needsPort,
  'broken.js': 'f({\n  a: 1\n  b: 2,\n});\n',
};
const volume = `{"spec":{"volumes":[{"name":"c","configMap":{"name":"code"}}],"containers":[{"name":"log","volumeMounts":[{"name":"c","mountPath":"/c"}]}]}}`;
const lines = [
  'docker build -t app app && kubectl run app --image=app --image-pull-policy=IfNotPresent',
  `kubectl create cm code --from-file=main.mjs=logging.mjs; kubectl run log --image=node:24-alpine --override-type=strategic --overrides='${volume}' -- node /c/main.mjs`,
  'kubectl exec app -- wget -qO- 127.0.0.1:3000; node broken.js; node my*.mjs',
  'PORT=1 node my*.mjs; sed -i s/nmae/name/ app/server.js; timeout 1 node app/server.js',
];

const start = 121_000;
const exceptions = new ProgramExceptions();
const world = replay(
  {
    ...nodeSession,
    world: 'desktop@1.37',
    inputs: Object.entries(files).map(([path, text], index) => ({
      at: start + index,
      input: { type: 'file', path, text },
    })),
  },
  start + 100,
  {
    sink({ at, record }) {
      if (record.type === 'program-source') exceptions.addSource(record as never);
      if (record.type === 'program-exception') exceptions.addException(at, record as never);
    },
  },
)!;

function run(index: number): void {
  const at = start + 1_000 + index * 20_000;
  world.enter({ at, input: { type: 'line', terminal: 'console', text: lines[index]! } });
  world.runUntil(at + 19_000);
}

function markIn(path: string, text: string): string | undefined {
  const found = exceptions.inFile(path, text);
  return found && `${found.line} ${found.error}`;
}

test('the mark follows a file into images and ConfigMaps, and through edits', () => {
  for (const index of [0, 1, 2]) run(index);
  const undefinedName = 'ReferenceError: nmae is not defined';
  // The container has restarted since.
  expect(markIn('app/server.js', server)).toBe(`3 ${undefinedName}`);
  expect(markIn('app/server.js', `// One.\n// Two.\n${server}`)).toBe(`5 ${undefinedName}`);
  expect(markIn('app/server.js', server.replace('nmae', 'name'))).toBeUndefined();
  expect(markIn('other/server.js', 'a();\nb();\n  response.end(nmae);')).toBeUndefined();
  expect(markIn('logging.mjs', logging)).toMatch(/^3 TypeError: Cannot read/);
  expect(markIn('logging.mjs', `\n${logging}`)).toMatch(/^4 TypeError/);
  expect(markIn('my port.mjs', `\n${needsPort}`)).toMatch(/^3 TypeError/);
  expect(markIn('broken.js', files['broken.js'])).toMatch(/^3 SyntaxError/);
  expect(markIn('broken.js', files['broken.js'].replace('1', '1,'))).toBeUndefined();
  expect(exceptions.latestSince(0)).toMatchObject({ name: 'my port.mjs', line: 2 });

  run(3);
  expect(markIn('my port.mjs', needsPort)).toBeUndefined();
  expect(exceptions.latestSince(0)).toMatchObject({ name: 'broken.js' });
});
