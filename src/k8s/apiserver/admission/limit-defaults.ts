/** Gives a Pod's containers the default requests and limits of a LimitRange. */
import { mapField } from '../../../api/kinds/path-copy.ts';
import { type ResourceTexts, namesOf } from '../../../api/quota/resource-lists.ts';
import type { Container, LimitRange, Pod } from '../../../api/types.gen.ts';

const containerLists = [
  ['containers', 'container'],
  ['initContainers', 'init container'],
] as const;
const sides = [
  { side: 'requests', source: 'defaultRequest', noun: 'request' },
  { side: 'limits', source: 'default', noun: 'limit' },
] as const;

/** The defaults that one container's requests or limits lack. */
interface Addition {
  readonly container: Container;
  readonly side: 'requests' | 'limits';
  readonly amounts: ResourceTexts;
  /** The text for the annotation. */
  readonly phrase: string;
}

export function withLimitDefaults(pod: Pod, range: LimitRange): Pod {
  const additions = listAdditions(pod, range);
  if (additions.length === 0) return pod;
  const complete = (list: readonly Container[] = []): Container[] =>
    list.map((container) => withAdditions(container, additions));
  const note = `LimitRanger plugin set: ${additions.map(({ phrase }) => phrase).join('; ')}`;
  const annotations = { ...pod.metadata.annotations, 'kubernetes.io/limit-ranger': note };
  const spec = {
    ...mapField(pod.spec, 'initContainers', complete),
    containers: complete(pod.spec.containers),
  };
  return { ...pod, metadata: { ...pod.metadata, annotations }, spec };
}

function listAdditions({ spec }: Pod, range: LimitRange): Addition[] {
  const items = (range.spec?.limits ?? []).filter(({ type }) => type === 'Container');
  return containerLists.flatMap(([list, role]) =>
    (spec?.[list] ?? []).flatMap((container) =>
      sides.flatMap(({ side, source, noun }) => {
        const offered: ResourceTexts = Object.assign({}, ...items.map((item) => item[source]));
        const names = namesOf(offered).filter(
          (name) => container.resources?.[side]?.[name] === undefined,
        );
        const amounts = Object.fromEntries(names.map((name) => [name, offered[name] as string]));
        const phrase = `${names.join(', ')} ${noun} for ${role} ${container.name}`;
        return names.length === 0 ? [] : [{ container, side, amounts, phrase }];
      }),
    ),
  );
}

function withAdditions(container: Container, additions: readonly Addition[]): Container {
  const resources = { ...container.resources };
  for (const { side, amounts } of additions.filter((one) => one.container === container)) {
    resources[side] = { ...resources[side], ...amounts };
  }
  return { ...container, resources };
}
