/** Builds the record that a session keeps of its history, and compares a later replay with it. */
import type { ApiObject } from '../../api/object.ts';
import type { RecordedChoices } from '../../kernel/index.ts';
import { homeOf } from '../../host/home.ts';
import type { HistoryMark, RecordedObject, SessionRecord } from '../session-file.ts';
import type { SessionDifference } from '../../lib/session-difference.ts';
import { inputsOf, type TimelineEntry } from '../timeline-entry.ts';
import { describeInput } from '../../world/inputs/input.ts';
import type { CommandOutcomes } from './command-outcomes.ts';
import { typedWords } from './typed-words.ts';
import type { ObservedWorld } from './replay-engine.ts';

/** Increase it in a release that adds entries to `corrections.ts`. */
export const simulationRevision = 5;

/** The maximum number of recorded choices that were never typed. */
const maxChoices = 400;
/** The maximum total length of the recorded files, in characters. */
const maxFileChars = 200_000;

/** Returns the record of an engine's current state. */
export function buildSessionRecord(
  engine: ObservedWorld,
  inputs: readonly TimelineEntry[],
  mark: HistoryMark,
): SessionRecord {
  return {
    mark,
    revision: simulationRevision,
    book: bookOf(engine, inputs),
    failed: failedIn(engine.outcomes, inputs),
    end: { objects: usersManifests(engine), files: usersFiles(engine) },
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
  const isPlain = (key: string) => !/^(?:id |\w+ \w+ (?:kube-|\/))/.test(key);
  const untyped = made.filter(([key]) => isPlain(key)).slice(-maxChoices);
  return Object.fromEntries([...made.filter(([key, value]) => isTyped(key, value)), ...untyped]);
}

function failedIn(
  { failed, failedRuns }: CommandOutcomes,
  inputs: readonly TimelineEntry[],
): number[] {
  return inputsOf(inputs)
    .filter(({ at, input }) =>
      input.type === 'script' ? failedRuns.has(input.run) : failed.has(at),
    )
    .map(({ at }) => at);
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

export const usersManifests = (engine: ObservedWorld): RecordedObject[] =>
  usersObjects(engine).map((object) => {
    const cluster = engine.observer.cluster.clusterOf(object);
    return { ...manifestOf(object), ...(cluster && { cluster }) };
  });

/** Returns an object as a manifest, without status and server-managed metadata. */
function manifestOf(object: ApiObject): ApiObject {
  const { status: _status, ...rest } = object as ApiObject & { readonly status?: unknown };
  const { name, namespace, labels, annotations } = object.metadata;
  const metadata = { name, namespace, labels, annotations };
  return JSON.parse(JSON.stringify({ ...rest, metadata })) as ApiObject;
}

function usersFiles({
  definition,
  epoch,
  machines,
}: Pick<ObservedWorld, 'definition' | 'epoch' | 'machines'>) {
  const laptop = definition.machines.find(({ role }) => role === 'workstation')?.name ?? '';
  const files = machines.get(laptop)?.files;
  const home = homeOf('workstation');
  const kept: Record<string, string> = {};
  let room = maxFileChars;
  for (const name of files?.list(home) ?? []) {
    const path = `${home}/${name}`;
    if (name.startsWith('.') || (files?.writtenAt(path) ?? 0) < epoch + definition.openAt) continue;
    const text = files?.read(path);
    room -= text?.length ?? 0;
    if (text !== undefined && room >= 0) kept[path] = text;
  }
  return kept;
}

/** Returns the differences between an engine's state and the saved record. */
export function differencesFrom(
  kept: SessionRecord,
  engine: ObservedWorld,
  inputs: readonly TimelineEntry[],
): SessionDifference[] {
  const now = buildSessionRecord(engine, inputs, kept.mark);
  const failedBefore = new Set(kept.failed);
  const failed = now.failed.filter((at) => !failedBefore.has(at));
  const fails = inputsOf(inputs)
    .filter(({ at }) => failed.includes(at))
    .map(
      ({ input }) =>
        ({
          what: 'fails',
          command:
            input.type === 'script'
              ? (input.script.trim().split('\n').at(-1)?.slice(0, 200) ?? '')
              : describeInput(input),
        }) as const,
    );
  if (kept.end === undefined || now.end === undefined) return fails;
  const summaries = (objects: readonly ApiObject[]) =>
    new Map(objects.map((object) => [nameOf(object), summaryOf(object)]));
  const [before, after] = [summaries(kept.end.objects), summaries(now.end.objects)];
  const { objects, files } = now.end;
  const differs = (name: string) => before.get(name) !== after.get(name);
  return [
    ...fails,
    ...[...before.keys()]
      .filter(differs)
      .map((object) => ({ what: after.has(object) ? 'changed' : 'missing', object }) as const),
    ...objects
      // This release may create more objects by itself, for example as part of an add-on.
      .filter((object) => !before.has(nameOf(object)) && isTyped(object.metadata.name, inputs))
      .map((object) => ({ what: 'extra', object: nameOf(object) }) as const),
    ...Object.entries(kept.end.files)
      .filter(([path, text]) => files[path] !== text)
      .map(([path]) => ({ what: 'file', object: path }) as const),
  ];
}

/** Whether a name occurs as a word in a command or a saved file. */
const isTyped = (name: string, inputs: readonly TimelineEntry[]): boolean =>
  inputsOf(inputs).some(({ input }) =>
    JSON.stringify(input)
      .split(/\\[nt]|[^\w.:-]|:(?![\w])/)
      .includes(name),
  );

/** Returns an object's kind and name: `Deployment default/web`, or `Node a (member2)`. */
export const nameOf = ({ kind, metadata: { name, namespace }, cluster }: RecordedObject): string =>
  `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}${cluster ? ` (${cluster})` : ''}`;

/**
 * Returns the fields to compare: replicas, images and data. Later releases may add other defaults.
 */
export function summaryOf(object: ApiObject): string {
  const { spec = {}, data, type } = object as ApiObject & Summarized;
  // Helm's record contains the chart's source, to which a later release may add values.
  if (type === 'helm.sh/release.v1') return object.metadata.labels?.['status'] ?? '';
  const containers = spec.template?.spec?.containers ?? spec.containers ?? [];
  return JSON.stringify([spec.replicas, containers.map(({ image }) => image), data]).replace(
    minikubeHosts,
    '',
  );
}

/** The block that `minikube start` adds to CoreDNS's ConfigMap, in JSON. Older records lack it. */
const minikubeHosts = /hosts \{\\n +[\d.]+ host\.minikube\.internal\\n +fallthrough\\n +\}\\n +/;

interface Summarized {
  readonly spec?: Pods & { readonly replicas?: number; readonly template?: { spec?: Pods } };
  readonly data?: unknown;
  readonly type?: string;
}

interface Pods {
  readonly containers?: readonly { readonly image: string }[];
}
