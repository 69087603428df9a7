/** Tracks the running containers that belong to no Pod: those of Docker and Podman on a server. */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { MachineFacts } from './machine-view.ts';

export interface ContainerRunFacts {
  readonly id: string;
  readonly name: string;
  readonly startedAt: Ms;
  endedAt?: Ms;
}

const maxRuns = 20;

/** Applies a `standalone-container` record. Returns the machine if it changed. */
export function trackContainer(
  { at, record }: TraceEntry,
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
  const runs = facts.containerRuns ?? [];
  if (isRunning) {
    const others = runs.filter((run) => run.name !== name).slice(-maxRuns);
    facts.containerRuns = [...others, { id, name, startedAt: at }];
  } else for (const run of runs) if (run.id === id) run.endedAt ??= at;
  return [facts];
}
