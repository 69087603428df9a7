/**
 * Amos Waterland's `stress`.
 *
 * Simplified (CPU and memory): `stress` also accepts `-c2` and `--cpu=2`. Each `--io` worker keeps
 * one CPU busy, and so does each `--vm` worker without `--vm-hang`.
 */
import type { Process, Program } from '../../host/index.ts';
import { noteOption, readOptions } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { startedWith, hasCorrection } from '../../lib/corrections.ts';
import type { OptionSpec } from '../../lib/flags/getopt.ts';
import { catchStartError, StartError } from '../entry-point.ts';
import { applyLoad, sizeUnits, timeUnits } from './load.ts';

/** @param line the line of stress.c that reports the problem in version 1.0.4. */
const failure = (line: number, problem: string): string => `stress: FAIL: [1] (${line}) ${problem}`;
const unknown = (written: string): string => failure(244, `unrecognized option: ${written}`);

const options: OptionSpec = {
  simulated: 'c,cpu= i,io= m,vm= vm-bytes= vm-hang= t,timeout= q,quiet version',
  noEffect: 'vm-keep',
  noted: 'backoff= d,hdd= hdd-bytes= v,verbose vm-stride=',
  unknown,
};

export const stress: Program = {
  name: 'stress',
  options,
  main: (process) => catchStartError(process, run(process)),
};

function parseNumber(word = '0', units = sizeUnits): number {
  const suffix = word.slice(-1);
  if (suffix === '') throw new StartError(failure(622, 'invalid string'));
  if (!(units === sizeUnits ? /[bkmg\d]/i : /[smhdy\d]/i).test(suffix))
    throw new StartError(failure(647, `unrecognized suffix: ${suffix}`));
  const digits = /^\s*[-+]?\d+/.exec(word)?.[0];
  if (digits === undefined) throw new StartError(failure(654, `invalid number: ${word}`));
  return Number(digits) * (units[suffix.toUpperCase()] ?? 1);
}

/** Returns the arguments that count in histories without the correction `stressOptions`. */
function earlierArgs(args: readonly string[]): string[] {
  const pick = (name: RegExp): string[] => {
    const at = args.findIndex((word) => name.test(word));
    return at < 0 ? [] : [args[at] ?? '', args[at + 1] ?? ''];
  };
  const [, timeout = ''] = pick(/^(-t|--timeout)$/);
  return [
    ...[/^(-m|--vm)$/, /^(-c|--cpu)$/, /^--vm-bytes$/].flatMap(pick),
    `--timeout=${/^\d+[smh]?$/.test(timeout) ? timeout : 1e6}`,
  ];
}

function* run(process: Process): Coroutine<number> {
  const isStrict = hasCorrection(process.machine, 'stressOptions');
  const args = isStrict ? process.args.slice(1) : earlierArgs(process.args);
  const words = readOptions(process, options, args);
  if (typeof words === 'number') return words;
  const { has, value, operands } = words;
  if (operands[0] !== undefined) throw new StartError(unknown(operands[0]));
  if (has('version')) {
    process.print('stress 1.0.4\n');
    return 0;
  }
  const [cpu = 0, io = 0, vm = 0, hdd = 0] = [...'cimd'].map((name) => parseNumber(value(name)));
  const bytes = vm * parseNumber(value('vm-bytes') ?? '256M');
  const seconds = has('t') ? parseNumber(value('t'), timeUnits) : Infinity;
  if (isStrict && cpu + io + vm + hdd <= 0) {
    readOptions(process, options, ['--help']);
    return 0;
  }
  for (const written of words.noted) noteOption(process, written);
  const log = (text: string): void => {
    if (!has('q')) process.print(`stress: info: [1] ${text}\n`);
  };
  log(`dispatching hogs: ${cpu} cpu, ${io} io, ${vm} vm, ${hdd} hdd`);
  const isVmBusy = !has('vm-hang') && startedWith(process.machine, 'resourceModel');
  yield* applyLoad(process, { threads: cpu + io + (isVmBusy ? vm : 0), bytes, seconds });
  log(`successful run completed in ${seconds}s`);
  return 0;
}
