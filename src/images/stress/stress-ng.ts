/**
 * Colin King's `stress-ng`.
 *
 * Simplified (CPU and memory): `stress-ng` has only the stressors `--cpu` and `--vm`, and prints no
 * metrics.
 */
import type { Process, Program } from '../../host/index.ts';
import { programWithOptions, refuseNotSimulated } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { OptionSpec, ParsedArgs } from '../../lib/flags/getopt.ts';
import { catchStartError, StartError } from '../entry-point.ts';
import { applyLoad, sizeUnits, timeUnits } from './load.ts';

const options: OptionSpec = {
  simulated: 'c,cpu= l,cpu-load= m,vm= vm-bytes= vm-hang= t,timeout= q,quiet',
  noEffect: 'vm-keep vm-populate',
  noted: 'cpu-method= M,metrics metrics-brief times v,verbose vm-method=',
};

export const stressNg: Program = {
  ...programWithOptions('stress-ng', options, (process, words) =>
    catchStartError(process, run(process, words)),
  ),
  onSigterm: { exitCode: 0 },
};

function parseNumber(word: string, units: Readonly<Record<string, number>> = {}): number {
  const [, digits, suffix] = /^(\d+)(\D)?$/.exec(word) ?? [];
  const factor = suffix === undefined ? 1 : units[suffix.toUpperCase()];
  if (digits === undefined || factor === undefined) throw new StartError(`Invalid number ${word}`);
  return Number(digits) * factor;
}

function* run(process: Process, { has, value }: ParsedArgs): Coroutine<number> {
  const countWorkers = (name: string): number =>
    has(name) ? parseNumber(value(name) ?? '') || process.machine.description.cpus : 0;
  const [cpu, vm] = [countWorkers('c'), countWorkers('m')];
  const percent = parseNumber(value('l') ?? '100');
  if (percent > 100)
    throw new StartError(`Value ${percent} is out of range for cpu-load, allowed: 0 .. 100`);
  const size = value('vm-bytes') ?? '256M';
  if (size.endsWith('%')) return refuseNotSimulated(process, '--vm-bytes with a percentage');
  // The workers share this amount. In `stress`, each of them allocates it.
  const bytes = parseNumber(size, { ...sizeUnits, B: 1 });
  const seconds = parseNumber(value('t') ?? '1d', { ...timeUnits, S: 1 }) || Infinity;
  if (cpu + vm === 0) throw new StartError('stress-ng: error: [1] No stress workers invoked');
  const log = (text: string): void => {
    if (!has('q')) process.printError(`stress-ng: info:  [1] ${text}\n`);
  };
  log(`dispatching hogs: ${[cpu && `${cpu} cpu`, vm && `${vm} vm`].filter(Boolean).join(', ')}`);
  const threads = (cpu * percent) / 100 + (has('vm-hang') ? 0 : vm);
  yield* applyLoad(process, { threads, bytes: vm > 0 ? bytes : 0, seconds });
  log(`successful run completed in ${seconds.toFixed(2)}s`);
  return 0;
}
