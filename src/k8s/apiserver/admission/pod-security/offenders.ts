/** Searches the parts of a Pod for offences, and names the offenders in messages. */
import type {
  Container,
  PodSecurityContext,
  PodSpec,
  SecurityContext,
  Volume,
} from '../../../../api/types.gen.ts';
import { goQuote } from '../../../../lib/go/text.ts';
import type { PodLike } from './check.ts';

/** A Pod with all its containers in one list, and the minor version of the standards. */
export interface JudgedPod extends PodLike {
  readonly containers: readonly Container[];
  readonly minor: number;
}

const parts = ['pod', 'container', 'volume', 'annotation'] as const;

export interface Offender {
  readonly part: (typeof parts)[number];
  readonly name: string;
  readonly values: readonly string[];
}

export type Search = (pod: JudgedPod) => readonly Offender[];

/** Tests one part. Returns its offending values, or only whether it offends. */
type Test<T> = (subject: T, pod: JudgedPod) => readonly string[] | boolean | undefined;

const searchIn =
  <T>(
    part: Offender['part'],
    list: (pod: JudgedPod) => readonly T[],
    nameOf: (subject: T) => string,
  ) =>
  (test: Test<T>): Search =>
  (pod) => {
    const offenders: Offender[] = [];
    for (const subject of list(pod)) {
      const result = test(subject, pod);
      if (result === true) offenders.push({ part, name: nameOf(subject), values: [] });
      else if (result && result.length > 0)
        offenders.push({ part, name: nameOf(subject), values: result });
    }
    return offenders;
  };

export const inSpec = searchIn<PodSpec>(
  'pod',
  ({ spec }) => [spec],
  () => '',
);
export const inContainers = searchIn<Container>(
  'container',
  ({ containers }) => containers,
  ({ name }) => name,
);
export const inVolumes = searchIn<Volume>(
  'volume',
  ({ spec }) => spec.volumes ?? [],
  ({ name }) => name,
);
export const inAnnotations = searchIn<[string, string]>(
  'annotation',
  ({ annotations }) => Object.entries(annotations),
  ([key, value]) => `${key}=${goQuote(value)}`,
);

export const inBoth =
  (first: Search, second: Search): Search =>
  (pod) => [...first(pod), ...second(pod)];

/** Searches the security contexts of the Pod and of its containers. */
export function inContexts(test: Test<SecurityContext | PodSecurityContext>): Search {
  const testOwner: Test<PodSpec | Container> = ({ securityContext }, pod) =>
    securityContext && test(securityContext, pod);
  return inBoth(inSpec(testOwner), inContainers(testOwner));
}

export const plural = (noun: string, list: readonly unknown[]): string =>
  list.length === 1 ? noun : `${noun}s`;
export const quoted = (list: readonly string[]): string => `"${list.join('", "')}"`;
/** `containers "a", "b"`. */
export const named = (noun: string, list: readonly string[]): string =>
  `${plural(noun, list)} ${quoted(list)}`;

/** The pieces of a message about a list of offenders. */
export interface Summary {
  /** `pod and containers "a", "b"`. */
  readonly who: string;
  readonly uses: 'uses' | 'use';
  /** The offending values in the order found. The other lists are distinct and sorted. */
  readonly found: readonly string[];
  readonly values: readonly string[];
  readonly containers: readonly string[];
  /** The annotations, as `key="value"`. */
  readonly annotations: readonly string[];
}

const sortedSet = (list: readonly string[]): string[] => [...new Set(list)].sort();

export function summarize(offenders: readonly Offender[]): Summary {
  const names: Record<Offender['part'], string[]> = {
    pod: [],
    container: [],
    volume: [],
    annotation: [],
  };
  for (const { part, name } of offenders) names[part].push(name);
  const found = offenders.flatMap(({ values }) => values);
  return {
    who: parts
      .filter((part) => names[part].length > 0)
      .map((part) =>
        (part === 'container' || part === 'volume' ? named : plural)(part, names[part]),
      )
      .join(' and '),
    uses: offenders.length === 1 ? 'uses' : 'use',
    found,
    values: sortedSet(found),
    containers: sortedSet(names.container),
    annotations: names.annotation.sort(),
  };
}
