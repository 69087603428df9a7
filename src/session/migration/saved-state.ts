/** Builds the saved state that a session keeps of its history. */
import type { ApiObject } from '../../api/object.ts';
import type { RecordedChoices } from '../../kernel/index.ts';
import type { HistoryFingerprint, RecordedObject, SavedState } from '../session-file.ts';
import { currentRevision } from '../../lib/corrections.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import { typedWords } from './typed-words.ts';
import type { ObservedWorld } from './replay-engine.ts';
import { selectFiles } from './recorded-files.ts';
import { digestsOf } from './work-digests.ts';
import { recordWorkloads, workloadsOf } from './workloads.ts';
import { manifestOf } from './recorded-object.ts';

/** The maximum number of recorded choices that were never typed. */
const maxChoices = 400;
/** The maximum number of recorded seeds of one JavaScript program. */
const maxStarts = 20;

/** Returns an engine's current state, for saving. */
export function buildSavedState(
  engine: ObservedWorld,
  inputs: readonly TimelineEntry[],
  fingerprint: HistoryFingerprint,
): SavedState {
  const commands = engine.outcomes.of(inputs, fingerprint.at);
  const running = commands.flatMap(({ at, isRunning }) => (isRunning ? at : []));
  return {
    mark: fingerprint,
    revision: currentRevision,
    book: bookOf(engine, inputs),
    failed: commands.flatMap(({ at, hasFailed }) => (hasFailed ? at : [])),
    ...(running.length > 0 && { running }),
    outputs: commands.map(({ output }) => output),
    ready: recordWorkloads(workloadsOf(engine)),
    end: usersState(engine),
  };
}

/** Returns the choices that were typed, and the others for the user's own objects. */
function bookOf(
  { machines }: Pick<ObservedWorld, 'machines'>,
  inputs: readonly TimelineEntry[],
): RecordedChoices {
  const [machine] = machines.values();
  const made = [...(machine?.site.choices.made ?? [])];
  const typed = new Set(inputsOf(inputs).flatMap(({ input }) => typedWords(input)));
  const isTyped = (key: string, value: string) =>
    typed.has(value) ||
    (key.startsWith('id ') && [...typed].some((word) => value.startsWith(word)));
  // Skip ids, which are long and seldom typed, and the names of system objects.
  const isPlain = (key: string) => !/^(?:id |seed |\w+ \w+ (?:kube-|\/))/.test(key);
  const untyped = made.filter(([key]) => isPlain(key)).slice(-maxChoices);
  return Object.fromEntries([
    ...made.filter(([key, value]) => isTyped(key, value)),
    ...untyped,
    ...latestSeeds(made),
  ]);
}

/** Returns the seeds of each JavaScript program's latest starts, so that a probe displaces no server's. */
function latestSeeds(made: readonly [string, string][]): [string, string][] {
  const byProgram = new Map<string, [string, string][]>();
  for (const choice of made.filter(([key]) => key.startsWith('seed '))) {
    const program = choice[0].replace(/ \d+$/, '');
    byProgram.set(program, [...(byProgram.get(program) ?? []), choice].slice(-maxStarts));
  }
  return [...byProgram.values()].flat().slice(-maxChoices);
}

/** Objects that the cluster creates in each namespace, and kinds derived from other objects. */
const ownNames = new Set(['ServiceAccount/default', 'ConfigMap/kube-root-ca.crt']);
const ownKinds =
  /^(?:Event|Lease|Endpoints|EndpointSlice|ControllerRevision|IPAddress|PodMetrics|CSINode)$/;

/** Returns the objects created since the world opened that no controller would recreate. */
function usersObjects({
  definition,
  epoch,
  observer,
}: Pick<ObservedWorld, 'definition' | 'epoch' | 'observer'>) {
  const opened = Math.floor((epoch + definition.openAt) / 1000) * 1000;
  return [...observer.cluster.objects.values()].filter((object) => {
    const { creationTimestamp = '', deletionTimestamp } = object.metadata;
    return (
      Date.parse(creationTimestamp) >= opened &&
      deletionTimestamp === undefined &&
      !isDerived(object)
    );
  });
}

/** Whether the cluster creates an object by itself, from other objects. */
export const isDerived = ({ apiVersion, kind, metadata }: ApiObject): boolean =>
  metadata.ownerReferences?.some(({ controller }) => controller === true) === true ||
  ownKinds.test(kind) ||
  // Karmada's bindings and copies follow from their templates and policies.
  apiVersion.startsWith('work.karmada.io/') ||
  metadata.labels?.['karmada.io/managed'] === 'true' ||
  ownNames.has(`${kind}/${metadata.name}`);

export type UsersState = NonNullable<SavedState['end']>;

export const usersState = (engine: ObservedWorld): UsersState => ({
  objects: usersManifests(engine),
  ...selectFiles(engine),
  digests: digestsOf(engine),
});

export const usersManifests = (engine: ObservedWorld): RecordedObject[] =>
  usersObjects(engine).map((object) => {
    const cluster = engine.observer.cluster.clusterOf(object);
    return { ...manifestOf(object), ...(cluster && { cluster }) };
  });
