/** Holds Kubarium's notes from API responses until kubectl has printed its own output and errors. */
import type { Process } from '../../host/index.ts';
import type { ApiResponse } from '../../k8s/client/wire.ts';

const held = new WeakMap<Process, readonly string[]>();

export function holdServerNotes(process: Process, { notes }: Pick<ApiResponse, 'notes'>): void {
  if (notes !== undefined) held.set(process, [...(held.get(process) ?? []), ...notes]);
}

export function printServerNotes(process: Process): void {
  for (const note of new Set(held.get(process))) process.printError(`kubarium: ${note}\n`);
}
