/** What the console and the editor ask of the moment that is shown, wherever the machines run. */
import { machineOf, namesObjects } from './complete.ts';
import type { Engine } from '../engine.ts';
import type { Completion } from '../protocol.ts';

export async function completeAt(
  engine: Engine | undefined,
  terminal: string,
  line: string,
  cursor: number,
): Promise<Completion> {
  if (engine === undefined) return { from: cursor, candidates: [] };
  const machine = machineOf(engine.definition.machines, terminal);
  const objects = namesObjects(line) ? [...engine.observer.objects.values()] : [];
  const request = { type: 'complete', line, cursor, objects } as const;
  const looked = await engine.queryMachine(machine, request);
  return looked?.completion ?? { from: cursor, candidates: [] };
}

/** Manifests and scripts in the learner's home directory. */
export function filesAt(engine: Engine | undefined): readonly string[] {
  const names = laptop(engine)?.files.list('/home/learner') ?? [];
  return names.filter((name) => /\.(ya?ml|json|sh|txt)$/.test(name));
}

export function readFileAt(engine: Engine | undefined, path: string): string | undefined {
  return laptop(engine)?.files.read(path.startsWith('/') ? path : `/home/learner/${path}`);
}

function laptop(engine: Engine | undefined) {
  const machines = [...(engine?.machines.values() ?? [])];
  return machines.find(({ description }) => description.role === 'workstation');
}
