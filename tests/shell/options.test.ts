/** No program of a machine or of a common image ignores an option. New programs are covered as well. */
import { beforeAll, describe, expect, test } from 'vitest';
import { type Machine, type Program, type SpawnOptions } from '../../src/host/index.ts';
import { runningContainers } from '../../src/host/runtime/index.ts';
import { declaredOptions, withDashes } from '../../src/lib/flags/getopt.ts';
import { parseSettingList } from '../../src/lib/settings.ts';
import { Player } from '../../src/session/player.ts';
import { Collector } from '../../src/shell/streams/streams.ts';
import { commandSettings } from '../../src/world/settings.ts';

/** The real programs take any word as an operand; printf does so in BusyBox. */
const haveNoOptions = ['echo', 'expr', 'false', 'printf', 'test', 'true'];
const images = ['busybox', 'alpine', 'nicolaka/netshoot', 'ubuntu'];

let player: Player;
let worker: Machine;

beforeAll(() => {
  player = new Player({ world: 'three-nodes', seed: 1, epoch: 0 });
  worker = player.world.machines.get('worker-1') as Machine;
  const overrides = `--overrides='{"spec":{"nodeName":"worker-1"}}'`;
  player.command(
    'console',
    `for i in ${images.join(' ')}; do kubectl run \${i##*/} --image=$i ${overrides} -- sleep 9999; done; ` +
      'kubectl wait --for=condition=Ready pod --all --timeout=5m',
  );
});

type Attempt = readonly [program: Program, option: string];

const optionNamesOf = ({ options }: Program): string[] =>
  options === undefined
    ? []
    : declaredOptions(options).flatMap(({ names }) => names.map(withDashes));

/** Runs all attempts at once. Returns those that do not fail with a matching message. */
function unrefused(
  attempts: readonly Attempt[],
  isExpected: (text: string, program: Program, option: string) => boolean,
  context: Partial<SpawnOptions> = {},
): string[] {
  const runs = attempts.map(([program, option]) => {
    const stdout = new Collector();
    const process = worker.spawn({ ...context, program, args: [program.name, option], stdout });
    return { program, option, stdout, process };
  });
  player.advance(1000);
  return runs
    .filter(
      ({ program, option, stdout, process }) =>
        !process.exitCode || !isExpected(stdout.text, program, option),
    )
    .map(
      ({ program, option, stdout, process }) =>
        `${program.name} ${option}: ${process.exitCode} ${stdout.text.split('\n')[0]}`,
    );
}

function acceptedNonsense(programs: Iterable<Program>, context?: Partial<SpawnOptions>): string[] {
  const commands = [...new Set(programs)].filter(
    ({ name, main }) => main !== undefined && !haveNoOptions.includes(name),
  );
  expect(commands.length).toBeGreaterThan(60);
  return unrefused(
    commands.flatMap((program): Attempt[] => [
      [program, '--nonsense'],
      [program, '-%'],
    ]),
    (text, { options }) =>
      options?.unknown !== undefined || /nonsense|%|^Usage: |not simulate|is simulated/.test(text),
    context,
  );
}

describe('an invalid option is an error', () => {
  test("in a server's programs, which include the laptop's", () => {
    expect(acceptedNonsense(new Map(worker.programs).values())).toEqual([]);
  });

  test.each(images)('in the image %s', (image) => {
    const parent = runningContainers(worker).find(({ config }) => config.image === image)?.process;
    if (parent === undefined) throw new Error(`${image} is not running`);
    expect(acceptedNonsense(Object.values(parent.programs ?? {}), { parent })).toEqual([]);
  });
});

test('a real option that a command does not declare is refused as not simulated', () => {
  const attempts = commandSettings.flatMap(({ program: name, notSimulated }) => {
    const program = worker.programs.get(name) as Program;
    const declared = optionNamesOf(program);
    return [...parseSettingList(notSimulated).keys()]
      .filter((option) => !declared.includes(option))
      .map((option): Attempt => [program, option]);
  });
  expect(attempts.length).toBeGreaterThan(2000);
  const isRefusal = (text: string, _: Program, option: string) =>
    text.replace(': is not', ' is not').includes(`${option} is not simulated in Kubarium`);
  expect(unrefused(attempts, isRefusal)).toEqual([]);
});

test('no command declares a name twice', () => {
  const twice = [...new Map(worker.programs).values()].flatMap((program) => {
    const names = optionNamesOf(program);
    return names
      .filter((one, at) => names.indexOf(one) !== at)
      .map((one) => `${program.name} ${one}`);
  });
  expect(twice).toEqual([]);
});

test.each([
  ['obase=2;5', 'an obase other than 10 is not simulated'],
  ['4*a(1)', 'a(...) is not simulated'],
  ['obase=10;sqrt(144)', '12\n'],
])('bc ignores no base and no function: %s', (line, expected) => {
  const stdout = new Collector();
  const program = worker.programs.get('bash') as Program;
  worker.spawn({ program, args: ['bash', '-c', `echo '${line}' | bc`], stdout });
  player.advance(1000);
  expect(stdout.text).toContain(expected);
});

test.each([
  ['sed s/1/date/e', "the flag `e' of `s' is not simulated"],
  ['sed "s/1/2/w out"', "the flag `w' of `s' is not simulated"],
  ['sed "1e date"', "the command `e' is not simulated"],
  ['sed k', "unknown command: `k'"],
  ['jq tostream', 'tostream/0 is not simulated'],
  ['jq "try mktime"', 'mktime/0 is not simulated'],
  ['jq lenght', 'lenght/0 is not defined'],
])('%s fails with: %s', (line, expected) => {
  const stdout = new Collector();
  const program = worker.programs.get('bash') as Program;
  const process = worker.spawn({ program, args: ['bash', '-c', `echo 1 | ${line}`], stdout });
  player.advance(1000);
  expect(stdout.text).toContain(expected);
  expect(process.exitCode).toBeGreaterThan(0);
});
