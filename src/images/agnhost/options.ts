/** Helpers that agnhost's commands share: flags, host name and logging. */
import type { Process } from '../../host/index.ts';
import { klogHeader } from '../../k8s/client/klog.ts';

/** The value of `--name=value` or `--name value`. */
export function flagValue({ args }: Process, name: string, fallback: string): string {
  const at = args.findIndex((word) => word.split('=')[0] === `--${name}`);
  if (at < 0) return fallback;
  const word = args[at] ?? '';
  return (word.includes('=') ? word.slice(word.indexOf('=') + 1) : args[at + 1]) ?? fallback;
}

/** Whether a boolean flag is set: `--tcp`, `--http=false`. */
export function isFlagSet({ args }: Process, name: string, byDefault = false): boolean {
  const word = args.find((one) => one.split('=')[0] === `--${name}`);
  return word === undefined ? byDefault : !word.endsWith('=false');
}

export const hostname = (process: Process): string => process.env['HOSTNAME'] ?? 'localhost';

/** Writes a log line in klog's format. */
export const log = (process: Process, text: string): void =>
  process.printError(`${klogHeader('I', process.site.clock, 1)} log.go:195] ${text}\n`);
