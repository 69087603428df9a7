/** Editors in a whole world: what the page learns about them, and what its requests do. */
import { expect, it, vi } from 'vitest';
import type { EditRequest } from '../../host/terminals/editing.ts';
import { InlineEngine, unlimited } from '../../worker/engine.ts';
import type { Input, OpenFile, TimedInput } from '../../worker/protocol.ts';
import { worldByName } from '../../world/index.ts';

vi.setConfig({ testTimeout: 60_000 });

const definition = worldByName('three-nodes')!;
const inputs: TimedInput[] = [];
const engine = new InlineEngine({ definition, seed: 1, epoch: Date.UTC(2026, 0, 5), inputs });
engine.advance(definition.openAt, unlimited);
let files: readonly OpenFile[] = [];

/** Sends an input, and returns what the terminals print. */
function act(input: Input, ms = 3000): string {
  const at = engine.world.now + 1;
  inputs.push({ at, input });
  engine.advance(at + ms, unlimited);
  const update = engine.observer.update(engine.world.now, false);
  files = update.openFiles ?? files;
  return update.terminals.map(({ text }) => text).join('');
}

const type = (text: string, terminal = 'console', ms?: number): string =>
  act({ type: 'line', terminal, text }, ms);

function ask(request: EditRequest, { machine, path, pid } = files[0]!): string {
  return act({ type: 'edited', machine, path, pid, ...request });
}

const quit = (): string => ask({ action: 'quit' });

it('writes without closing, opens the next file, and exits with a status', () => {
  type('echo set et > .vimrc; vim +3 a b; echo status $?; cat a copy');
  expect(files).toMatchObject([
    { program: 'vim', terminal: 'console', rc: 'set et\n', names: ['a', 'b'], isNew: true },
  ]);
  ask({ action: 'write', text: 'one\n' });
  ask({ action: 'write', target: '~/copy', text: 'two\n', id: 2 });
  expect(files).toMatchObject([{ name: 'a', text: 'one\n', reply: { id: 2 } }]);
  ask({ action: 'open', target: 'b' });
  expect(files).toMatchObject([{ path: '/home/learner/b', text: '' }]);
  expect(ask({ action: 'quit', status: 1 })).toContain('status 1\none\ntwo\n');
  expect(files).toEqual([]);
});

it.each([
  ['vim /tmp', 'directory', 'Is a directory'],
  ['nano no/such', 'no-directory', 'No such file or directory'],
  ['vi', undefined, 'No file name'],
])('%s stays open when it cannot write', (line, problem, error) => {
  type(line);
  ask({ action: 'write', text: 'x' });
  expect(files).toMatchObject([{ problem, reply: { error } }]);
  quit();
});

it('keeps apart two terminals that edit one file over ssh', () => {
  type('ssh -t worker-1 nano same', 'console-2');
  type('ssh -t worker-1 view same');
  expect(files.map(({ terminal }) => terminal)).toEqual(['console-2', 'console']);
  quit();
  expect(files).toMatchObject([{ terminal: 'console', isViewOnly: true }]);
  quit();
});

it('edits a file in a container', () => {
  type('kubectl run box --image=busybox -- sleep 999', 'console', 20_000);
  type('kubectl exec -it box -- vi /tmp/f; kubectl exec box -- cat /tmp/f');
  expect(files).toMatchObject([{ program: 'vim', terminal: 'console' }]);
  ask({ action: 'write', text: 'inside\n' });
  expect(quit()).toContain('inside\n');
});

it('opens the editor that the environment names, and again after an invalid edit', () => {
  for (const [variables, program] of [
    ['', 'default'],
    ['EDITOR=vi', 'vim'],
    ['EDITOR=vi KUBE_EDITOR=nano', 'nano'],
  ]) {
    type(`${variables} kubectl edit namespace default`);
    ask({ action: 'write', text: 'a: [\n' });
    quit();
    expect(files).toMatchObject([{ program, text: expect.stringContaining('not valid') }]);
    expect(ask({ action: 'quit', status: 1 })).toContain('there was a problem with the editor');
  }
});

it('shows the result of an ex line, and interrupts a command', () => {
  type('echo old > ex; vi ex');
  type(':%s/old/new/');
  expect(files).toMatchObject([{ text: 'new\n' }]);
  ask({ action: 'run', target: 'echo started; sleep 999', id: 1 });
  ask({ action: 'interrupt' });
  expect(files).toMatchObject([{ reply: { id: 1, text: 'started\n' } }]);
  quit();
});

it("needs sudo for root's files", () => {
  type(
    `ssh worker-1 'useradd -m -G sudo ada; echo root > .vimrc; echo secret > /etc/s; chmod 600 /etc/s'`,
  );
  for (const line of ['ssh worker-1', 'su - ada', 'echo own > ~/.vimrc; vim /etc/s']) type(line);
  ask({ action: 'write', text: 'x' });
  expect(files).toMatchObject([
    { text: '', problem: 'unreadable', reply: { error: 'Permission denied' } },
  ]);
  ask({ action: 'run', target: 'sudo tee /etc/s', stdin: 'tee\n' });
  quit();
  type('EDITOR=vim sudo -e /etc/s');
  expect(files).toMatchObject([{ text: 'tee\n', rc: 'own\n', problem: undefined }]);
  ask({ action: 'write', text: 'sudoedit\n' });
  quit();
  type('sudo vim /etc/s');
  expect(files).toMatchObject([{ text: 'sudoedit\n', rc: 'root\n' }]);
  act({ type: 'fault', fault: { do: 'power-off', machine: 'worker-1' } });
  expect(files).toEqual([]);
});
