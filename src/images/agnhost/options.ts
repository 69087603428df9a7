/** What agnhost's commands have in common: their flags, their log, their way to end. */
import type { Process } from '../../host/index.ts';
import { klogHeader } from '../../k8s/client/klog.ts';

/** The value of `--name=value` or `--name value`. */
export function option({ args }: Process, name: string, otherwise: string): string {
  const at = args.findIndex((word) => word.split('=')[0] === `--${name}`);
  if (at < 0) return otherwise;
  const word = args[at] ?? '';
  return (word.includes('=') ? word.slice(word.indexOf('=') + 1) : args[at + 1]) ?? otherwise;
}

/** Whether a switch is on: `--tcp`, `--http=false`. */
export function isOn({ args }: Process, name: string, byDefault = false): boolean {
  const word = args.find((one) => one.split('=')[0] === `--${name}`);
  return word === undefined ? byDefault : !word.endsWith('=false');
}

export const hostname = (process: Process): string => process.env['HOSTNAME'] ?? 'localhost';

/** A line of the log, as its library writes them. */
export const log = (process: Process, text: string): void =>
  process.printError(`${klogHeader('I', process.site.clock, 1)} log.go:195] ${text}\n`);
