import { expect, it } from 'vitest';
import { createCluster } from '../../src/library/index.ts';
import type { TraceEntry } from '../../src/kernel/index.ts';
import { Terminals } from '../../src/views/observer/terminals.ts';
import { ConsoleNotes } from '../../src/trace/console-notes.ts';
import type { Lesson } from '../../src/lesson/lesson.ts';
import { HistoryRecorder } from '../../src/worker/engine.ts';
import { worldByName } from '../../src/world/index.ts';
import { messages as zh } from '../../src/app/locales/zh/notes.ts';
import { noteTexts, type NoteId } from '../../src/lib/notes/catalogue.ts';
import { formatNote, translateNotes, withoutSimplifications } from '../../src/lib/notes/format.ts';
import { noteTranslationFor } from '../../src/cli/note-language.ts';
import { isNoteShown } from '../../src/worker/shown-notes.ts';

const note = (text: string): TraceEntry => ({
  at: 0,
  site: 0,
  record: { type: 'console-note', text },
});

it("prints a daemon's note once on a script's stderr, and does not repeat a command's own", async () => {
  const cluster = await createCluster({ world: 'one-node' });
  const script = `ssh control-plane 'echo podPidsLimit: 9 >> /var/lib/kubelet/config.yaml'
    for i in 1 2; do ssh control-plane systemctl restart kubelet; sleep 3; echo $i; done
    ssh control-plane timeout 2 kubelet --max-open-files 9`;
  const output = await cluster.run(script);
  expect(output.stdout).toBe('1\n2\n');
  expect(output.stderr.match(/simulate the \w+ \S+/g)).toEqual([
    'simulate the setting podPidsLimit',
    'simulate the flag --max-open-files',
  ]);
});

it('shows a note in the terminal that was used last, on a line of its own', () => {
  const terminals = new Terminals();
  terminals.note(note('from the setup'));
  terminals.enter({ type: 'input', what: 'true', on: { terminal: 'a' } });
  terminals.print({ terminal: 'a', text: '$ ' }, 0);
  terminals.note(note('no effect'));
  terminals.print({ terminal: 'b', text: 'log\n' }, 500);
  for (const text of ['ls\n', 'file\n']) terminals.print({ terminal: 'a', text }, 500);
  expect(terminals.find('a')?.text).toBe('$ ls\nkubarium: no effect\nfile\n');
});

it('shows a note in the sandbox, but not in a lesson', () => {
  const consoleText = (lesson?: Lesson): string | undefined => {
    const definition = worldByName('one-node')!;
    const recorder = new HistoryRecorder({ definition, seed: 1, epoch: 0, inputs: [], lesson });
    const { terminals } = recorder.observer;
    terminals.enter({ type: 'input', what: 'true', on: { terminal: 'a' } });
    recorder.take(note('no effect'));
    for (const text of ['ls\n', 'file\n']) terminals.print({ terminal: 'a', text }, 500);
    return terminals.find('a')?.text;
  };
  expect(consoleText()).toContain('no effect');
  expect(
    consoleText({
      world: { name: 'one-node' },
      setup: {},
      names: [],
      steps: [],
    } as unknown as Lesson),
  ).toBe('ls\nfile\n');
});

it('counts the notes that would fill the console', () => {
  const notes = new ConsoleNotes();
  for (const text of 'abcdefghij') notes.take(note(text));
  expect(notes.drain()).toMatch(/h\n.* 2 more of these notes\.\n$/);
});

it('does not repeat the prefix of a note', () => {
  const notes = new ConsoleNotes();
  notes.take(note('kubarium: no effect'));
  expect(notes.drain()).toBe('kubarium: no effect\n');
});

it('names an image that Kubarium lacks once, and not one that does not exist', async () => {
  const cluster = await createCluster({ world: 'three-nodes' });
  const script = `kubectl create deployment shop --image=jane/shop:1 --replicas=2
    kubectl run typo --image=ngnix; sleep 5`;
  const { stderr: output } = await cluster.run(script);
  expect(output.match(/standin [^"]+/g)).toEqual([
    'standin --all-tags jane/shop:1',
    'standin --auto',
  ]);
});

it("names an add-on's built-in release, and the limits that stop a container", async () => {
  const cluster = await createCluster({ world: 'three-nodes' });
  const script = `kubectl run old --image=metallb/speaker:v0.9.3
    kubectl run cron --image=alpine -- /usr/sbin/crond -f
    kubectl run git --image=alpine -- sh -c 'apk add git && git clone https://github.com/jane/shop'
    sleep 10`;
  const { stderr: output } = await cluster.run(script);
  expect(output).toMatch(/simulates MetalLB.*metallb-native\.yaml/);
  expect(output).not.toContain('standin');
  expect(output).toMatch(/default\/cron met a limit.*crond/);
  expect(output).toMatch(/default\/git met a limit.*github\.com/);
});

it('names missing downloads, and a host that only the simulated internet answers', async () => {
  const cluster = await createCluster({ world: 'three-nodes' });
  const script = `curl -sI shop.jane.dev example.com; docker pull -q busybox
    ssh worker-1 kubectl kustomize github.com/jane/shop/base
    kubectl run fetch --image=busybox -- wget https://jane.dev/site.zip; sleep 10`;
  const { stderr: output } = await cluster.run(script);
  expect(output.match(/^kubarium: .*?(?= is )/gm)).toEqual([
    'kubarium: the answer from shop.jane.dev',
    'kubarium: a kustomization at a git URL',
    'kubarium: https://jane.dev/site.zip',
  ]);
});

it('explains how to bring an outside repository', async () => {
  const cluster = await createCluster({ world: 'one-node' });
  const script = `git clone https://git.example.com/team/missing.git
    git clone https://jane:secret@github.com/a/one.git
    git clone --depth 1 -b v2 git@github.com:a/two.js.git
    ssh control-plane git clone ssh://git@github.com:22/a/three
    ssh control-plane sudo git clone https://gitee.com/a/four; sleep 1
    wget -q https://github.com/a/five/archive/refs/heads/main.zip`;
  const { stderr: output } = await cluster.run(script);
  const notes = translateNotes(output, zh).match(/^kubarium: .*拖到本页面/gm);
  expect(notes?.map((line) => /https:\S+/.exec(line)?.[0])).toEqual([
    'https://github.com/a/one/archive/HEAD.zip',
    'https://github.com/a/two.js/archive/v2.zip',
    'https://github.com/a/three/archive/HEAD.zip',
    undefined,
    'https://github.com/a/five/archive/refs/heads/main.zip',
  ]);
});

it('translates every note with all its values, and no other line', () => {
  const names = (text: string) => new Set(text.match(/\{\w+\}/g));
  for (const [id, text] of Object.entries(noteTexts)) {
    const chinese = zh.notes[id as NoteId];
    expect(names(chinese), id).toEqual(names(text));
    expect(translateNotes(`$ echo ${text}\nkubarium: ${text}\n`, zh)).toBe(
      `$ echo ${text}\nkubarium: ${chinese}\n`,
    );
  }
  const gate = formatNote('noEffect', {
    kind: 'feature gate',
    setting: 'A=b c',
    program: 'kubelet',
  });
  expect(translateNotes(`${gate}\n`, zh)).toContain('kubelet 的特性门控 A=b c，');
  const mount = formatNote('missingMount', {
    path: '/a',
    reason: formatNote('realSystemHas', { name: '/a' }),
  });
  expect(translateNotes(`kubarium: ${mount}\n`, zh)).toContain('不存在。真实系统中有 /a');
});

it.each([
  [
    'This simulated Python runs small scripts only: it does not know the module numpy.',
    '没有 numpy 模块',
  ],
  ['find: -ls is not simulated in Kubarium', 'find: -ls：Kubarium 没有模拟'],
  ["awk: exceeds Kubarium's limit of 32,000,000 characters in one value", '32,000,000 个字符'],
])('translates the quoted message %s', (message, chinese) => {
  const note = formatNote('podLimit', { container: 'c', pod: 'default/a', message });
  expect(translateNotes(`kubarium: ${note}\n`, zh)).toContain(chinese);
});

it('takes the language of a script from --lang, or else from the locale', () => {
  expect(noteTranslationFor(undefined, { LANG: 'zh_CN.UTF-8' })).toEqual(zh);
  expect(noteTranslationFor(undefined, { LANG: 'zh_CN.UTF-8', LC_ALL: 'C' })).not.toEqual(zh);
  expect(noteTranslationFor('zh', {})).toEqual(zh);
  expect(() => noteTranslationFor('xx', {})).toThrow('--lang must be en or zh');
});

it('shows limits everywhere, and simplifications except in a test of the learner', () => {
  const kindsWith = (fields: { id: NoteId; quote?: string }) =>
    (['sandbox', 'lesson', 'challenge', 'task'] as const).filter((kind) =>
      isNoteShown({ type: 'console-note', text: '', ...fields }, kind),
    );
  expect(kindsWith({ id: 'podLimit', quote: 'a' })).toHaveLength(4);
  expect(kindsWith({ id: 'hardLink' })).toEqual(['sandbox', 'lesson']);
  expect(kindsWith({ id: 'lackingImage' })).toEqual(['sandbox']);
});

it("does not count a simplification as a command's output", () => {
  expect(withoutSimplifications(`kubarium: ${noteTexts.ulimit}\nkubarium: own\n`)).toBe(
    'kubarium: own\n',
  );
});
