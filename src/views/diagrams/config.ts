/** Draws a ConfigMap or Secret: its stored values, and those in each container. */
import type { ApiObject } from '../../api/object.ts';
import type { ConfigMap, Pod, Secret } from '../../api/types.gen.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { box, chain, row, text } from '../../lib/picture/items.ts';
import { list, moreText } from '../../lib/picture/list.ts';
import type { Group, Text } from '../../lib/picture/picture.ts';
import { say } from '../../lib/picture/words/diagrams.ts';
import type { Observer } from '../observer/observer.ts';
import { objectCard, podCard } from '../pictures/cards.ts';
import { byName, type DiagramForm, type DiagramSource, latestOf, podsOf } from './builder.ts';
import { bindingsOf, type ConfigBinding } from './config-bindings.ts';
import { ageText, cut, line } from './items.ts';

type Config = ConfigMap | Secret;
type Values = ReadonlyMap<string, string>;

const maxKeys = 3;
/** Only this many Pods are read, since each needs a query to its machine. */
const maxReadPods = 20;
/** The length of an excerpt, and how much of it comes before the first difference. */
const excerptLength = 48;
const leadLength = 16;

const tones = {
  current: 'ready',
  outdated: 'warning',
  unset: 'warning',
  stopped: 'quiet',
} as const;

/** One key as one container sees it, with its whole value. */
interface SeenValue extends ConfigBinding {
  readonly state: keyof typeof tones;
  readonly value: string | undefined;
}

type ValueText = (key: string, value: string | undefined) => Text;

export const config: DiagramForm = {
  appliesTo: ({ object }, { observer }) => configOf(object, observer) !== undefined,

  async draw(context) {
    const { subject, observer, world } = context;
    const isUsers = ({ metadata }: ApiObject) => metadata.name !== 'kube-root-ca.crt';
    const object = subject ? subject.object : latestOf('ConfigMap', observer, isUsers);
    const stored = configOf(object, observer);
    if (stored === undefined) return undefined;
    const candidates =
      object === stored
        ? [...observer.cluster.of<Pod>('Pod').values()].toSorted(byName)
        : podsOf(object, observer);
    const pods = candidates.filter((pod) => bindingsTo(stored, pod, observer).length > 0);
    const seen = await Promise.all(
      pods.slice(0, maxReadPods).map((pod) => readValues(stored, pod, world)),
    );
    const [current = new Map<string, string>(), ...earlier] = versionsOf(stored, observer);
    const all = seen.flat();
    const keys = keysToShow(current, earlier[0], all);
    const valueText: ValueText = (key, value) => {
      if (value === undefined || stored.kind === 'Secret') return text('value', '••••••');
      const inContainers = all.filter((each) => each.key === key).map((each) => each.value);
      const others = [...inContainers, ...earlier.map((version) => version.get(key))];
      return cut(
        'value',
        excerpt(value, current.get(key) ?? '', others) || '""',
        excerptLength + 4,
      );
    };
    const entries = keys
      .filter((key) => current.has(key))
      .map((key) => line([cut('name', key, 28), valueText(key, current.get(key))]));
    const change = observer.causes
      .get(stored.metadata.uid)
      ?.findLast(({ what }) => what === 'update');
    const source = objectCard(
      stored,
      context,
      [
        ...entries,
        current.size === 0
          ? text('caption', say('noKeys'))
          : moreText(current.size - entries.length),
        change &&
          row([text('caption', say('changed')), ageText(world.now - change.at)], {
            priority: 'low',
          }),
      ],
      { id: 'stored', keepsSize: true },
    );
    const uses = seen.map((values) => values.filter(({ key }) => keys.includes(key)));
    const cards = list(
      groupConsumers(pods, uses),
      ({ pod, values, same }) =>
        podCard(pod, context, [
          ...useRows(values, valueText),
          same > 0 && text('caption', say('samePods', same)),
        ]),
      { id: 'pods', columns: 1, places: 3, after: [moreText(pods.length - seen.length)] },
    );
    const unused = box('outline', [text('caption', say('unused'))], {
      id: 'pods',
      keepsSize: true,
    });
    const old = uses.flat().filter(({ state }) => state === 'outdated');
    return {
      root: chain(
        pods.length > 0
          ? [source, { style: 'path' }, cards]
          : [source, { style: 'possible' }, unused],
      ),
      notes: [...new Set(old.map(({ via }) => via))].map((via) => say(`update-${via}`)),
    };
  },
};

function useRows(values: readonly SeenValue[], valueText: ValueText): Group[] {
  const hasSeveral = new Set(values.map(({ container }) => container)).size > 1;
  return values.map(({ container, via, name, key, value, state }) =>
    line([
      row([
        hasSeveral && cut('caption', `${container} ·`, 20),
        text('caption', say(`via-${via}`), { priority: 'high' }),
        cut('name', name, 40),
      ]),
      row([
        (state === 'current' || state === 'outdated') && valueText(key, value),
        text('caption', say(state), { tone: tones[state] }),
      ]),
    ]),
  );
}

/** Returns a ConfigMap or Secret itself, or the last written one that an object's Pods use. */
function configOf(object: ApiObject | undefined, observer: Observer): Config | undefined {
  if (object?.kind === 'ConfigMap' || object?.kind === 'Secret') return object as Config;
  const [pod] = podsOf(object, observer);
  if (pod === undefined) return undefined;
  const sources = new Set(allBindingsOf(pod, observer).map(({ source }) => source));
  const version = ({ metadata }: Config): number => Number(metadata.resourceVersion);
  return [...sources]
    .flatMap((source) => findSource(source, pod, observer) ?? [])
    .toSorted((a, b) => version(b) - version(a))[0];
}

function findSource(source: string, { metadata }: Pod, { cluster }: Observer): Config | undefined {
  const [kind = '', name = ''] = source.split('/');
  return cluster.find<Config>(kind, name, metadata.namespace);
}

/** Includes the keys of earlier versions, which a container may still have. */
const allBindingsOf = (pod: Pod, observer: Observer): ConfigBinding[] =>
  bindingsOf(pod, (source) => {
    const object = findSource(source, pod, observer);
    const versions = object === undefined ? [] : versionsOf(object, observer);
    return [...new Set(versions.flatMap((version) => [...version.keys()]))];
  });

function bindingsTo({ kind, metadata }: Config, pod: Pod, observer: Observer): ConfigBinding[] {
  if (pod.metadata.namespace !== metadata.namespace) return [];
  return allBindingsOf(pod, observer).filter(({ source }) => source === `${kind}/${metadata.name}`);
}

/** Returns the values of an object's recent versions, newest first. */
function versionsOf(object: Config, { history }: Observer): Values[] {
  const written = history.byObject.get(object.metadata.uid) ?? [];
  const earlier = written.slice(-10, -1).map(({ record }) => record['object'] as Config);
  return [object, ...earlier.toReversed()].map(
    ({ kind, data = {} }) =>
      new Map(
        Object.entries(data).map(([key, value]) => [
          key,
          kind === 'Secret' ? (decodeBase64(value) ?? '') : value,
        ]),
      ),
  );
}

async function readValues(stored: Config, pod: Pod, source: DiagramSource): Promise<SeenValue[]> {
  const { observer } = source;
  const bindings = bindingsTo(stored, pod, observer);
  const request = { type: 'config-values', uid: pod.metadata.uid, bindings } as const;
  const read = (await source.queryMachine(observer.machineOf(pod), request))?.configValues;
  const versions = versionsOf(stored, observer);
  // A deleted Secret may have set a variable or file of the same name.
  const hasSecrets = /"secret(Ref)?"/.test(JSON.stringify(pod.spec));
  return bindings.flatMap((binding, i): SeenValue[] => {
    const { isRunning = false, value } = read?.[i] ?? {};
    const wanted = versions[0]?.get(binding.key);
    if (value === undefined) {
      const state = isRunning ? 'unset' : 'stopped';
      const isRemoved = wanted === undefined && versions.some((each) => each.has(binding.key));
      return isRemoved ? [] : [{ ...binding, value, state }];
    }
    const isSafe = !hasSecrets || versions.some((each) => each.get(binding.key) === value);
    const state = value === wanted ? 'current' : 'outdated';
    return [{ ...binding, value: isSafe ? value : undefined, state }];
  });
}

/** Chooses the keys to draw: outdated ones first, then the last changed, then those in use. */
function keysToShow(current: Values, previous: Values | undefined, seen: readonly SeenValue[]) {
  const stored = [...current.keys()];
  const used = seen.map(({ key }) => key);
  const ranked = new Set([
    ...seen.filter(({ state }) => state === 'outdated').map(({ key }) => key),
    ...stored.filter((key) => previous !== undefined && previous.get(key) !== current.get(key)),
    ...used,
    ...stored,
  ]);
  return [...ranked].slice(0, maxKeys).toSorted();
}

/** Returns one line of a value: the line in which the stored value differs from another version. */
function excerpt(value: string, stored: string, others: readonly (string | undefined)[]): string {
  const other = others.find((each) => each !== undefined && each !== stored) ?? stored;
  let same = 0;
  if (other !== stored) while (stored[same] === other[same]) same += 1;
  const before = stored.slice(0, same).split('\n');
  const column = before.at(-1)?.length ?? 0;
  const lines = value.trimEnd().split('\n');
  const row = Math.min(before.length, lines.length) - 1;
  const line = lines[row] ?? '';
  const start = column > 2 * leadLength ? column - leadLength : 0;
  const hasMore = row < lines.length - 1 || line.length > start + excerptLength;
  const text = line.slice(start, start + excerptLength).trim();
  return `${row > 0 || start > 0 ? '… ' : ''}${text}${hasMore ? ' …' : ''}`;
}

/** Merges the Pods of one owner that see the same values. */
function groupConsumers(pods: readonly Pod[], seen: readonly (readonly SeenValue[])[]) {
  const groups = new Map<string, { pod: Pod; values: readonly SeenValue[]; same: number }>();
  for (const [index, values] of seen.entries()) {
    const pod = pods[index] as Pod;
    const key = JSON.stringify([(pod.metadata.ownerReferences?.[0] ?? pod.metadata).uid, values]);
    const group = groups.get(key) ?? { pod, values, same: -1 };
    groups.set(key, { ...group, same: group.same + 1 });
  }
  return [...groups.values()];
}
