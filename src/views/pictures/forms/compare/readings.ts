/** Reads each value of a comparison from the running world. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Pod, Secret } from '../../../../api/types.gen.ts';
import { secretData } from '../../../../k8s/kubelet/environment.ts';
import { yamlDocuments } from '../../../../lesson/goals/functions/text.ts';
import type { ComparedValue } from '../../../../lesson/subject/forms/compare.ts';
import { asManifestPath } from '../../../../lesson/subject/manifest-path.ts';
import { isObject } from '../../../../lib/json.ts';
import type { Comparison } from '../../form.ts';
import { runtimeUidOf } from '../../pod-history.ts';
import { readFields } from '../objects/field-values.ts';
import { type Evaluator, evaluatorOf } from './expressions.ts';
import { type Holder, holderOf } from './holders.ts';
import { type EarlierValue, earlierValueOf } from './value-log.ts';

export interface Reading {
  readonly value: ComparedValue;
  readonly holder: Holder;
  /** Undefined if there is none. */
  readonly text: string | undefined;
  readonly earlier: EarlierValue | undefined;
  /** Whether it is compared, but not drawn. */
  readonly isSecret: boolean;
  /** Whether it is in a container that does not run. */
  readonly isStopped: boolean;
}

type Found = Pick<Reading, 'text'> &
  Partial<Pick<Reading, 'isSecret' | 'isStopped'>> & { readonly atStart?: string | undefined };

export async function readComparison(comparison: Comparison): Promise<Reading[][]> {
  const evaluator = await evaluatorOf(comparison);
  const secrets = secretValues(comparison);
  const holdsSecret = (text = ''): boolean =>
    /PRIVATE KEY/.test(text) ||
    secrets.some((secret) => (secret.length < 8 ? text === secret : text.includes(secret)));
  const read = async (value: ComparedValue): Promise<Reading> => {
    const holder = holderOf(value, comparison, evaluator.lookUp);
    const found = await find(value, holder, comparison, evaluator);
    const [text, atStart] = [found.text, found.atStart].map((each) => excerptOf(each, value));
    const isSecret = found.isSecret === true || holdsSecret(text);
    // A measurement changes all the time.
    const isMeasured = value.usage !== undefined || /\b(visitors|now)\b/.test(value.cel ?? '');
    const earlier = isMeasured
      ? undefined
      : earlierValueOf(value, comparison, { text, atStart, isSecret });
    return { value, holder, text, earlier, isSecret, isStopped: found.isStopped === true };
  };
  return Promise.all(comparison.rows.map((row) => Promise.all(row.map(read))));
}

async function find(
  { field, file, env, usage, cel }: ComparedValue,
  { object, machine, container }: Holder,
  { whole, since }: Comparison,
  evaluator: Evaluator,
): Promise<Found> {
  if (cel !== undefined)
    return { text: textOf(evaluator.valueOf(cel)), atStart: textOf(evaluator.startValueOf(cel)) };
  if ((file ?? env ?? usage) === undefined) {
    const before = object && whole.observer.changeLog.since(since).before(object);
    return { ...fieldOf([object], field), atStart: fieldOf([before], field).text };
  }
  const node = machine ?? (object as Partial<Pod> | undefined)?.spec?.nodeName ?? '';
  const uid = object && runtimeUidOf(object as Pod);
  const isWanted = (name: string): boolean => (container ?? name) === name;
  if (usage !== undefined) {
    const details = node ? await whole.queryMachine(node, { type: 'usage' }) : undefined;
    const samples = (details?.usage?.containers ?? []).filter(
      ({ podUid, name }) => (uid ?? podUid) === podUid && isWanted(name),
    );
    if (samples.length === 0) return { text: undefined, isStopped: true };
    const sum = samples.reduce((total, sample) => total + sample[usage], 0);
    return { text: usage === 'cpu' ? `${Math.round(sum)}m` : `${Math.round(sum / 2 ** 20)}Mi` };
  }
  const snapshot = evaluator.snapshots.get(node);
  const places = object
    ? snapshot?.containers.filter((each) => each.uid === uid && isWanted(each.name))
    : container
      ? snapshot?.dockerContainers.filter(({ name }) => name === container)
      : snapshot && [{ files: snapshot.files, env: {} }];
  if (!places?.length) return { text: undefined, isStopped: true };
  const text = places
    .flatMap((place) => Object.entries<string>(file === undefined ? place.env : place.files))
    .find(([name]) => name === (file ?? env))?.[1];
  return field === undefined || text === undefined ? { text } : fieldOf(yamlDocuments(text), field);
}

/** Returns a field of the first document that has it. Several values are joined. */
function fieldOf(documents: readonly unknown[], path = ''): Found {
  const fields = documents
    .map((document) =>
      isObject(document) ? readFields(decoded(document), [asManifestPath(path)]) : [],
    )
    .find(({ length }) => length > 0);
  return {
    // A label's value has its key, which the path already names.
    text: fields
      ?.map(({ type, value, keys }) =>
        type === 'label' && path.replace(/]$/, '').endsWith(String(keys.at(-1)))
          ? value.slice(value.indexOf('=') + 1)
          : value,
      )
      .join(', '),
    isSecret: fields?.some(({ type }) => type === 'secret') === true,
  };
}

/** A Secret's value must equal that of a file or a variable, which is not in base64. */
const decoded = (document: { readonly kind?: unknown }): { readonly kind?: unknown } =>
  document.kind === 'Secret'
    ? ({ ...document, data: secretData(document as Secret) } as Secret)
    : document;

function textOf(value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  if (Array.isArray(value)) return value.map(textOf).join(', ');
  if (!isObject(value)) return String(value);
  const { metadata } = value as Partial<ApiObject>;
  return (
    metadata?.name ??
    Object.entries(value)
      .map(([key, each]) => `${key}=${textOf(each)}`)
      .join(', ')
  );
}

function excerptOf(text: string | undefined, { match }: ComparedValue): string | undefined {
  if (text === undefined || match === undefined) return text?.trim();
  try {
    const found = new RegExp(match, 'm').exec(text);
    return (found?.[1] ?? found?.[0])?.trim();
  } catch {
    // Nobody has checked the pattern in a figure's link.
    return undefined;
  }
}

/** Returns the values of the Secrets outside the system's namespaces, plain and encoded. */
function secretValues({ whole }: Comparison): string[] {
  return [...whole.observer.cluster.of<Secret>('Secret').values()]
    .filter(({ metadata }) => !metadata.namespace?.startsWith('kube-'))
    .flatMap((secret) => [secretData(secret), secret.data ?? {}].flatMap(Object.values))
    .map((value) => String(value).trim())
    .filter((value) => value.length > 3);
}
