/** The types and the table format that the commands of `ctr` share. */
import type { Process } from '../../host/index.ts';
import type { ContainerRuntime } from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { TabWriter } from '../../lib/go/tab-writer.ts';
import type { UrfaveArgs, UrfaveSpec } from '../../lib/flags/urfave-flags.ts';

/** A fatal error. The message is printed after `ctr:`. */
export class CtrError extends Error {}

export interface CtrCall {
  readonly process: Process;
  readonly runtime: ContainerRuntime;
  /** The containerd namespace. Kubernetes uses `k8s.io`, but the default is `default`. */
  readonly namespace: string;
  readonly words: UrfaveArgs;
}

export interface CtrCommand extends UrfaveSpec {
  /** Returns the text to print, at once or after waiting. */
  readonly run: (call: CtrCall) => string | Coroutine<string>;
}

/** Formats a table, or with `--quiet` only its first column. */
export function formatRows(
  { words }: CtrCall,
  [head = [], ...rows]: readonly (readonly string[])[],
  padding = 4,
): string {
  if (words.has('quiet')) return rows.map(([first]) => `${first}\n`).join('');
  const writer = new TabWriter({ minWidth: padding, padding });
  for (const row of [head, ...rows]) writer.write(`${row.join('\t')}\t\n`);
  return writer.flush();
}
