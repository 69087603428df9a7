/** Arranges each directory that was applied with Kustomize above the namespace that it filled. */
import { yamlDocuments } from '../../../../lesson/goals/functions/text.ts';
import { isObject } from '../../../../lib/json.ts';
import { box, foldable, grid, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import { readFileAt } from '../../../queries/console-queries.ts';
import type { FormContext } from '../../form.ts';
import { shorten } from '../../object-items.ts';
import { namespaceFrames } from './arrange-namespaces.ts';
import type { Card } from './cards.ts';

interface Directory {
  readonly name: string;
  readonly isApplied: boolean;
  /** The kustomization's keys, as the file has them now. */
  readonly keys: readonly string[];
  /** The directories that it lists under `resources`. */
  readonly bases: readonly string[];
}

const plainName = (path: string): string => path.replaceAll(/^([.~]+\/)+|\/$/g, '');

function readDirectory(name: string, isApplied: boolean, { world }: FormContext): Directory {
  const [file] = yamlDocuments(readFileAt(world, `${name}/kustomization.yaml`) ?? '');
  const content = isObject(file) ? file : {};
  return {
    name,
    isApplied,
    keys: Object.keys(content).filter((key) => !/^(apiVersion|kind|resources)$/.test(key)),
    bases: [content['resources'] ?? []].flat().map((each) => plainName(String(each))),
  };
}

/** Returns the directory that last wrote an object of a namespace, or else one of the namespace's name. */
function directoryOf(
  namespace: string | undefined,
  cards: readonly Card[],
  context: FormContext,
): Directory | undefined {
  const uids = cards.flatMap(({ object: { metadata } }) =>
    metadata.namespace === namespace ? metadata.uid : [],
  );
  const applied = context.observer.actions
    .since(0)
    .filter(({ written }) => written.some((uid) => uids.includes(uid)))
    .flatMap((action) => [...action.text.matchAll(/(?:-k|kustomize)[ =]+([\w./~-]+)/g)])
    .at(-1)?.[1];
  if (applied !== undefined) return readDirectory(plainName(applied), true, context);
  const hasOwn = readFileAt(context.world, `${namespace}/kustomization.yaml`) !== undefined;
  return hasOwn && namespace ? readDirectory(namespace, false, context) : undefined;
}

export function arrangeKustomize(cards: readonly Card[], context: FormContext): Group {
  const frames = [...namespaceFrames(cards, context)];
  const directories = frames.map(([namespace]) => directoryOf(namespace, cards, context));
  const links: Link[] = [];
  const boxes = frames.map(([, { id: to }], index): Item => {
    const [directory, previous] = [directories[index], directories[index - 1]];
    if (directory === undefined || to === undefined) return space();
    const { name, isApplied, keys, bases } = directory;
    const id = `directory/${index}`;
    const label = text('caption', 'apply -k');
    links.push({ from: id, to, axis: 'y', style: isApplied ? 'path' : 'possible', label });
    if (previous && bases.includes(previous.name)) links.push(linkToBase(index));
    const title = row([
      text('caption', say('directory'), { priority: 'medium' }),
      text('name', `${shorten(name)}/`),
    ]);
    const added = keys.filter((key) => key !== 'namespace').join(', ');
    return box(
      'card',
      [
        title,
        added !== '' &&
          foldable(
            'low',
            text('caption', shorten(added, 36)),
            text('caption', shorten(added), { priority: 'high' }),
          ),
      ],
      {
        id,
        names: [name],
        keepsSize: true,
        padding: 'slim',
      },
    );
  });
  return grid(frames.length, [...boxes, ...frames.map(([, frame]) => frame)], {
    gap: [14, 24],
    links,
  });
}

const linkToBase = (index: number): Link => ({
  from: `directory/${index}`,
  to: `directory/${index - 1}`,
  axis: 'x',
  style: 'dashed',
  tone: 'plain',
  label: text('caption', say('uses')),
});
