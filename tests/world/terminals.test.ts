import { afterEach, beforeAll, expect, it } from 'vitest';
import { terminalTitle } from '../../src/app/workspace/console/terminal-title.ts';
import { ConsoleLog } from '../../src/cli/console-log.ts';
import type { TraceEntry } from '../../src/kernel/index.ts';
import { lastChange } from '../../src/lesson/exam/last-change.ts';
import { type CommandMeaning, normalizeCommand } from '../../src/lesson/goals/command-meaning.ts';
import { UsedCommands } from '../../src/lesson/goals/used-commands.ts';
import { EffortMeter } from '../../src/lesson/progress/effort-meter.ts';
import { terminalName } from '../../src/lib/terminal/terminal-name.ts';
import { CommandOutcomes } from '../../src/session/migration/command-outcomes.ts';
import { lastCommandOf } from '../../src/views/command-help/last-command.ts';
import { observedPlayer } from '../../src/views/diagnosis/testing.ts';
import { completeAt } from '../../src/views/queries/console-queries.ts';
import type { Input } from '../../src/world/index.ts';
import { CommandHistory } from '../../src/trace/command-history.ts';

const { player, world } = observedPlayer();
const { terminals } = world.observer;
let onEntry: ((entry: TraceEntry) => void) | undefined;

function enter(input: Input): void {
  player.plan({ at: player.world.now, input });
  player.advance(1000);
}

function type(number: number, ...lines: string[]): void {
  const terminal = terminalName(number);
  if (!terminals.find(terminal)) enter({ type: 'resize', terminal, columns: 120 });
  for (const text of lines) enter({ type: 'line', terminal, text });
}

const close = (number: number): void =>
  enter({ type: 'interrupt', terminal: terminalName(number), hangsUp: true });
const shown = (number: number) => terminals.find(terminalName(number));
const sleepsOn = (machine: string): string[] =>
  [...world.machines.get(machine)!.processes.values()].flatMap(({ args }) =>
    args[0] === 'sleep' ? args.slice(1) : [],
  );

beforeAll(() => {
  const take = world.observer.take.bind(world.observer);
  world.observer.take = (entry) => {
    take(entry);
    onEntry?.(entry);
  };
});
afterEach(() => {
  onEntry = undefined;
  [2, 3].forEach(close);
});

it('exit and Ctrl-D close an extra terminal, and start the first one again', () => {
  type(1, 'exit');
  type(2, 'exit');
  type(3);
  enter({ type: 'end-of-file', terminal: 'console-3' });
  enter({ type: 'end-of-file', terminal: 'console-3' });
  expect([1, 2, 3].map((number) => shown(number)?.isAtPrompt)).toEqual([
    true,
    undefined,
    undefined,
  ]);
});

it('closing hangs up the command and the jobs, except after nohup and disown', () => {
  type(2, 'sleep 901 &', 'nohup sleep 902 &', 'sleep 903 & disown', 'bash', 'sleep 904 | cat');
  type(3, 'ssh worker-1', 'sleep 905');
  expect([...sleepsOn('laptop'), ...sleepsOn('worker-1')]).toHaveLength(5);
  [2, 3].forEach(close);
  expect([...sleepsOn('laptop'), ...sleepsOn('worker-1')]).toEqual(['902', '903']);
});

it('a dropped ssh connection leaves the background jobs running, as stored sessions expect', () => {
  type(2, 'ssh control-plane', 'sleep 907 &');
  type(3, 'pkill -HUP -x ssh');
  expect(shown(2)?.isAtPrompt).toBe(true);
  expect(sleepsOn('control-plane')).toEqual(['907']);
});

it.each([
  'sudo sleep 906',
  'x=$(sleep 906)',
  'while true; do sleep 906; done',
  '(sleep 906; sleep 906)',
])('closing ends %s', (line) => {
  type(2, line);
  expect(sleepsOn('laptop')).toContain('906');
  close(2);
  expect(sleepsOn('laptop')).not.toContain('906');
});

it('a terminal that is opened again shows nothing of the earlier one', () => {
  terminals.update(false);
  type(2, '(sleep 4; echo late) &', 'exit');
  type(2);
  player.advance(5000);
  expect(terminals.update(false)).toMatchObject([
    { isClosed: true },
    { text: 'learner@laptop:~$ ' },
  ]);
});

it.each(['true', 'ssh worker-1'])(
  'completes and explains in each terminal, after %s',
  async (login) => {
    type(2, login, 'mkdir -p /tmp/a/one; cd /tmp/a', 'cat missing');
    type(3, login, 'mkdir -p /tmp/b/other; cd /tmp/b', '');
    expect((await completeAt(world, 'console-2', 'ls o', 4)).candidates).toEqual(['one/']);
    expect((await completeAt(world, 'console-3', 'ls o', 4)).candidates).toEqual(['other/']);
    enter({ type: 'interrupt', terminal: 'console-3' });
    expect(await lastCommandOf(world, 'console-2')).toMatchObject({
      line: 'cat missing',
      status: 1,
    });
  },
);

it("a line's width holds for that line only", () => {
  type(2, 'mkdir -p /tmp/w/{aaaaaaaa,bbbbbbbb}');
  enter({ type: 'line', terminal: 'console-2', text: 'ls /tmp/w', columns: 12 });
  type(2, 'ls /tmp/w');
  expect(shown(2)?.text).toMatch(/aaaaaaaa\nbbbbbbbb\n.*\naaaaaaaa +bbbbbbbb/);
});

it('a failure and a change belong to their own command, not to one typed meanwhile', () => {
  const outcomes = new CommandOutcomes();
  const effort = new EffortMeter(player.world.now, world.observer.cluster);
  onEntry = (entry) => [outcomes, effort].forEach((each) => each.handleEntry(entry));
  type(2);
  const at = player.world.now;
  type(1, 'kubectl create cm a; sleep 4; kubectl create cm b; false');
  type(2, 'true', 'kubectl get pods -w');
  player.advance(5000);
  expect([...outcomes.failed]).toEqual([at]);
  expect(effort.judgedActions).toBe(1);
});

it('a watch counts as tried while it runs, and as used when its terminal closes', () => {
  const used = new UsedCommands();
  onEntry = (entry) => used.handleEntry(entry);
  player.world.watch({
    paths: [],
    hasContainers: false,
    hasHttp: false,
    hasSsh: true,
    hasPrograms: true,
  });
  const watch = normalizeCommand(['kubectl', 'get', 'pods', '-w']) as CommandMeaning;
  type(2, 'kubectl get pods -w');
  type(1, 'true');
  expect(used.wasTried(watch)).toBe(true);
  close(2);
  expect(used.hasWorked(watch)).toBe(true);
});

it("a here-document does not take another terminal's line", () => {
  const commands = new CommandHistory();
  onEntry = (entry) => commands.handleEntry(entry);
  type(2, 'cat <<END');
  type(1, 'kubectl create cm c');
  expect(lastChange(commands, Infinity)?.text).toBe('kubectl create cm c');
});

it('a replay prints each terminal under a heading', () => {
  const log = new ConsoleLog();
  onEntry = (entry) => log.take(entry);
  type(2, 'echo two', 'exit');
  type(1, 'echo one');
  expect(log.text).toMatch(
    /^==> terminal 1 <==\necho one\n.*==> terminal 2 <==.*two\n.*\[closed]/s,
  );
});

it('a tab names the host or the running command', () => {
  const titleAfter = (number: number, line: string): string => {
    type(number, line);
    return terminalTitle(shown(number)!);
  };
  expect(titleAfter(2, 'true')).toBe('laptop');
  expect(titleAfter(2, 'sleep 9')).toBe('sleep 9');
  expect(titleAfter(3, 'ssh worker-1')).toBe('worker-1');
  expect(titleAfter(3, 'sleep 9')).toBe('worker-1: sleep 9');
});

it.each([
  'tmux new',
  'screen',
  'sudo apt-get update; sudo apt-get install -y tmux',
  'ssh worker-1 "apt-get update; apt-get install -y screen"',
])('%s points to a second terminal', (line) => {
  type(2);
  expect(player.command('console-2', line)).toContain('Alt+Shift+Enter');
});
