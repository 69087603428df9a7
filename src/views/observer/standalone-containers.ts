/** Tracks the running containers that belong to no Pod: those of Docker and Podman on a server. */
import type { TraceEntry } from '../../kernel/index.ts';
import type { MachineFacts } from './machine-view.ts';

/** Applies a `standalone-container` record. Returns the machine if it changed. */
export function trackContainer(
  { record }: TraceEntry,
  facts: MachineFacts | undefined,
): MachineFacts[] {
  if (facts === undefined || facts.description.role === 'workstation') return [];
  const { id, name, image, state } = record as unknown as Readonly<
    Record<'id' | 'name' | 'image' | 'state', string>
  >;
  const known = facts.containers ?? [];
  const isRunning = state === 'running' || state === 'stopping';
  if (isRunning === known.some((each) => each.id === id)) return [];
  facts.containers = isRunning
    ? [...known, { id, name, image }]
    : known.filter((each) => each.id !== id);
  return [facts];
}
