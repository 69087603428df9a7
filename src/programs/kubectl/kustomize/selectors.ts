/** Turns selectors into tests of items. The rules are those of kustomize api/types/selector.go. */
import { type Labels, matches, parseSelector } from '../../../api/selectors.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { memoize } from '../../../lib/memoize.ts';
import { type Item, hasId, originalIdOf } from './item.ts';
import type { Selector } from './kustomization.ts';
import { effectiveNamespace, isSelected } from './resource.ts';
import { annotationsOf, labelsOf } from './values.ts';

type Test = (item: Item) => boolean;

/** Selects by labels and annotations. */
export function byMetadata({ labelSelector, annotationSelector }: Selector): Test {
  const labels = parseSelector(labelSelector ?? '');
  const annotations = parseSelector(annotationSelector ?? '');
  return ({ object }) =>
    matches(labels, labelsOf(object) as Labels) &&
    matches(annotations, annotationsOf(object) as Labels);
}

/** Selects the items of which one id, present or former, has all the given parts. */
export const byId =
  ({ name, namespace, ...gvk }: Selector): Test =>
  (item) =>
    hasId(
      item,
      (id) =>
        (!name || name === id.name) &&
        (!namespace || id.isClusterScoped || namespace === effectiveNamespace(id)) &&
        isSelected(id, gvk),
    );

/** The texts of which a pattern must match one. */
const patternSubjects: readonly (readonly [keyof Selector, (item: Item) => string[]])[] = [
  ['namespace', (item) => [originalIdOf(item), item.id].map(effectiveNamespace)],
  ['name', (item) => [originalIdOf(item).name, item.id.name]],
  ['group', ({ id }) => [id.group]],
  ['version', ({ id }) => [id.version]],
  ['kind', ({ id }) => [id.kind]],
];

/** Selects by the `target` of a patch, in which the parts of an id are regular expressions. */
export function byTarget(target: Selector): Test {
  const fitsMetadata = byMetadata(target);
  const given = patternSubjects.filter(([key]) => target[key]);
  return (item) =>
    given.every(([key, textsOf]) =>
      textsOf(item).some((text) => wholeText(target[key] ?? '').test(text)),
    ) && fitsMetadata(item);
}

const wholeText = memoize((pattern) => linearRegExp(`^(?:${pattern})$`), 20);
