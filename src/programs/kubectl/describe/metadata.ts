/** Labels, annotations, tolerations and taints over several lines. */
import type { Taint, Toleration } from '../../../api/types.gen.ts';
import type { ObjectMeta, OwnerReference } from '../../../api/object.ts';
import { lastAppliedKey } from '../three-way.ts';
import { type Fields, stacked } from './rows.ts';
import type { DescribeWriter } from './writer.ts';

type Pairs = Readonly<Record<string, string>> | undefined;

/** The number of characters after which an annotation or a volume attribute is cut. */
const maxWidth = 140;

export const truncate = (line: string): string =>
  line.length > maxWidth ? `${line.slice(0, maxWidth)}...` : line;

export const labelsText = (labels: Pairs): string =>
  stacked(sortedEntries(labels).map(([key, value]) => `${key}=${value ?? ''}`));

export function annotationsText(annotations: Pairs): string {
  const shown = sortedEntries(annotations).filter(([key]) => key !== lastAppliedKey);
  return stacked(
    shown.flatMap(([key, value]) => {
      const lines = (value ?? '').replace(/\n$/, '').split('\n');
      const inline = `${key}: ${lines[0]}`;
      const fits = lines.length === 1 && inline.length <= maxWidth;
      return fits ? inline : [`${key}:`, ...lines.map((line) => truncate(`  ${line}`))];
    }),
  );
}

export const nameAndNamespace = ({ name, namespace }: ObjectMeta): Fields => ({
  Name: name ?? '',
  Namespace: namespace ?? '',
});

export const labelsAndAnnotations = ({ labels, annotations }: ObjectMeta): Fields => ({
  Labels: labelsText(labels),
  Annotations: annotationsText(annotations),
});

/** Writes `Title:  a=b`, one pair per line, sorted by key. */
export function writeLabels(w: DescribeWriter, title: string, labels: Pairs): void {
  w.field(0, title, labelsText(labels));
}

/** Writes lines under one title, aligned with the first. */
export function writeLines(w: DescribeWriter, title: string, lines: readonly string[]): void {
  w.field(0, title, stacked(lines));
}

export function writeAnnotations(w: DescribeWriter, title: string, annotations: Pairs): void {
  w.field(0, title, annotationsText(annotations));
}

export function writeTolerations(
  w: DescribeWriter,
  title: string,
  tolerations: readonly Toleration[] = [],
): void {
  writeLines(w, title, sortByText(tolerations, ({ key }) => key ?? '').map(tolerationText));
}

function tolerationText({ key, value, effect, operator, tolerationSeconds }: Toleration): string {
  const taint = [key, value && `=${value}`, effect && `:${effect}`].join('');
  const match = [taint, operator === 'Exists' && !value && 'op=Exists'].filter(Boolean).join(' ');
  return tolerationSeconds === undefined ? match : `${match} for ${tolerationSeconds}s`;
}

export function writeTaints(w: DescribeWriter, title: string, taints: readonly Taint[] = []): void {
  writeLines(w, title, sortByText(taints, ({ effect, key }) => `${effect},${key}`).map(taintText));
}

/** `key=value:Effect`. */
export function taintText({ key, value = '', effect }: Taint): string {
  if (value) return `${key}=${value}:${effect}`;
  return effect === '' ? key : `${key}:${effect}`;
}

export const sortByText = <T>(items: readonly T[], textOf: (item: T) => string): readonly T[] =>
  items.toSorted((a, b) => (textOf(a) < textOf(b) ? -1 : textOf(a) > textOf(b) ? 1 : 0));

export const sortedEntries = <T>(
  map: Readonly<Record<string, T>> | undefined,
): readonly [string, T][] => sortByText(Object.entries(map ?? {}), ([key]) => key);

/** Joins the distinct, non-empty texts by commas, sorted. */
export const distinctText = (texts: readonly (string | undefined)[] = []): string =>
  [...new Set(texts)].filter(Boolean).sort().join(',');

/** Formats an object's controller like `ReplicaSet/web-5d4`, or returns undefined. */
export function controllerText(metadata: {
  readonly ownerReferences?: readonly OwnerReference[];
}): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  return owner === undefined ? undefined : `${owner.kind}/${owner.name}`;
}
