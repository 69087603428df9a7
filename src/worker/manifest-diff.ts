/**
 * Computes what applying a manifest would change. It runs a server-side dry run in a spare engine
 * at the same time and then discards that engine, so the real history is unchanged.
 */
import type { ApiObject } from '../api/object.ts';
import type { Json, JsonObject } from '../lib/json.ts';
import { minute } from '../kernel/index.ts';
import { yamlText } from '../lib/yaml/print.ts';
import { worldByName } from '../world/index.ts';
import type { SessionFile } from '../session/session-file.ts';
import { InlineEngine } from './engine.ts';
import { nextInputTime, type TimelineEntry } from '../session/timeline-entry.ts';
import type { DiffView } from './protocol.ts';
import { observerOfContext } from '../views/queries/current-context.ts';
import { revisionInputs } from '../session/revision-input.ts';

/** A script number that no script of the session has. */
const run = -1;
/** The timeout for kubectl, in simulated time. */
const timeout = minute;

/** Replays the session up to `now` in a new engine, and computes the diff there. */
export function diffOf(session: SessionFile, now: number, manifest: string): DiffView {
  const definition = worldByName(session.world);
  if (definition === undefined) {
    return { error: `unknown world ${session.world}`, objects: [] };
  }
  const { seed, epoch, inputs, book } = session;
  const engine = new InlineEngine({ definition, seed, epoch, inputs, book });
  engine.advance(now, { stopsAtInterest: false, isOver: () => false });
  return diffIn(engine, inputs, manifest);
}

/** @param engine a spare engine. It cannot be used afterwards. */
export function diffIn(
  engine: InlineEngine,
  inputs: readonly TimelineEntry[],
  manifest: string,
): DiffView {
  if (manifest.trim() === '') return { objects: [] };
  const output = new DryRunOutput(observerOfContext(engine).objects.values());
  engine.sink = ({ record }) => {
    output.take(record);
    if (output.code !== undefined) engine.halt();
  };
  const script = 'kubectl apply --dry-run=server -o json -f -';
  const input = { type: 'script', run, script, stdin: manifest } as const;
  const past = inputs.filter(({ at }) => at <= engine.now);
  const added = [...revisionInputs({ book: engine.world.plan.book, inputs: past }), input];
  engine.setInputs([
    ...past,
    ...added.map((each) => ({ at: nextInputTime(engine.now), input: each })),
  ]);
  engine.advance(engine.now + timeout, { stopsAtInterest: false, isOver: () => false });
  return output.view();
}

/** Collects kubectl's output from the spare engine's trace. */
class DryRunOutput {
  code: number | undefined;
  private readonly objects = new Map<string, ApiObject>();
  private stdout = '';
  private stderr = '';

  /** @param before the objects in etcd before the dry run. */
  constructor(before: Iterable<ApiObject>) {
    for (const object of before) this.objects.set(keyOf(object), object);
  }

  take(record: Readonly<Record<string, unknown>>): void {
    if (record['run'] !== run) return;
    if (record['type'] === 'ran') this.code = Number(record['code']);
    else if (record['type'] === 'output') {
      if (record['stream'] === 'stdout') this.stdout += String(record['text']);
      else this.stderr += String(record['text']);
    }
  }

  view(): DiffView {
    const objects = this.resultObjects().map((after) => {
      const before = this.objects.get(keyOf(after));
      const { kind, metadata } = after;
      const place = metadata.namespace === undefined ? '' : `${metadata.namespace}/`;
      return {
        name: `${kind} ${place}${metadata.name}`,
        before: before === undefined ? '' : yaml(before),
        after: yaml(after),
      };
    });
    const error = this.error();
    return { ...(error === undefined ? {} : { error }), objects };
  }

  private error(): string | undefined {
    if (this.code === 0) return undefined;
    const message = this.stderr.trim();
    if (message !== '') return message;
    return this.code === undefined ? 'kubectl: no answer within a minute' : `exit ${this.code}`;
  }

  /** kubectl prints one object, or a List of them. */
  private resultObjects(): readonly ApiObject[] {
    if (this.code !== 0 || this.stdout.trim() === '') return [];
    const printed = JSON.parse(this.stdout) as JsonObject;
    return printed['kind'] === 'List'
      ? (printed['items'] as unknown as readonly ApiObject[])
      : [printed as unknown as ApiObject];
  }
}

/** Returns a key for an object that does not depend on its API version. */
const keyOf = ({ apiVersion, kind, metadata }: ApiObject): string =>
  `${apiVersion.replace(/\/?v[^/]*$/, '')} ${kind} ${metadata.namespace ?? ''}/${metadata.name}`;

/** Left out of the diff, like managedFields, because users do not edit it. */
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

function yaml(object: ApiObject): string {
  const {
    managedFields: _,
    annotations,
    ...metadata
  } = object.metadata as unknown as Record<string, Json>;
  const { [lastApplied]: __, ...others } = (annotations ?? {}) as JsonObject;
  const kept = Object.keys(others).length === 0 ? {} : { annotations: others };
  return yamlText({ ...object, metadata: { ...metadata, ...kept } } as unknown as Json);
}
