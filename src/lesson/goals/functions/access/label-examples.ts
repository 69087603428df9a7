/** Finds the few sets of labels that decide whether selectors match too much or too little. */
import { type Labels, matches, type Requirement } from '../../../../api/selectors.ts';

export type LabelSet = NonNullable<Labels>;

/** Stands for a value that no selector names. It is not a valid label value. */
export const otherValue = '*';

/**
 * Returns the sets of labels that a selector matches and that share the least with `known`. If all
 * of them have some of the known labels, so has everything else that the selector matches.
 */
export function loosestMatches(
  selector: readonly Requirement[],
  known: readonly LabelSet[],
): LabelSet[] {
  let examples: LabelSet[] = [{}];
  for (const key of new Set(selector.map((one) => one.key))) {
    const own = selector.filter((one) => one.key === key);
    if (matches(own, {})) continue;
    const values = valuesOf(own, key).filter((value) => matches(own, { [key]: value }));
    const unknown = values.find((value) => known.every((labels) => labels[key] !== value));
    const chosen = unknown === undefined ? values : [unknown];
    examples = examples.flatMap((labels) => chosen.map((value) => ({ ...labels, [key]: value })));
  }
  return examples;
}

/** Returns whether a Pod with these labels matches one of the selectors, whatever else it has. */
export function alwaysMatches(
  selectors: readonly (readonly Requirement[])[],
  labels: LabelSet,
): boolean {
  const [open] = selectors
    .filter((selector) => matches(selector, labels))
    .map((selector) => selector.filter(({ key }) => !Object.hasOwn(labels, key)))
    .toSorted((a, b) => a.length - b.length);
  // Try each further label that would end the match.
  return (
    open?.every(({ key }) =>
      valuesOf(selectors.flat(), key)
        .map((value) => ({ ...labels, [key]: value }))
        .every((more) => matches(open, more) || alwaysMatches(selectors, more)),
    ) ?? false
  );
}

const valuesOf = (requirements: readonly Requirement[], key: string): string[] => [
  otherValue,
  ...new Set(requirements.flatMap((one) => (one.key === key ? one.values : []))),
];
