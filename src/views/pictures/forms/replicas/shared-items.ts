/** The items that the picture of a count shares with that of revisions. */
import type { Pod } from '../../../../api/types.gen.ts';
import { foldable, row, text } from '../../../../lib/picture/items.ts';
import {
  afterReplay,
  type Group,
  type Item,
  type ItemPart,
  type Text,
  type Tone,
} from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { FormContext } from '../../form.ts';
import { deletionOf, type History } from '../../object-histories.ts';
import { podState, shortImage } from '../../object-items.ts';
import type { Actor } from './actors.ts';
import { imagesOf, refusalOf, templateChangeOf } from './facts.ts';
import { isStuck } from './moments.ts';
import { isServing, type Tally, type Workload } from './tally.ts';

export const imagePair = (image: string, part?: ItemPart, label = shortImage(image)): Text =>
  text('pair', label, { names: [image], ...part });

export const arrow = (addedIn: string | undefined): Text =>
  text('value', '→', { tone: 'accent', addedIn });

/** Returns the image of one container in a template, after the one that it replaced. */
export function templateImage(
  workload: History<Workload>,
  container: number,
  labelOf = shortImage,
): Item[] {
  const change = templateChangeOf(workload);
  const [now = '', before = now] = [workload.object, change?.before].map(
    (each) => imagesOf(each?.spec.template?.spec)[container],
  );
  const part = {
    field: { path: `spec.template.spec.containers.${container}.image` },
    badge: change && 'template',
  };
  if (before === now) return [imagePair(now, part, labelOf(now))];
  return [
    imagePair(before, { removedIn: 'template' }, labelOf(before)),
    arrow('template'),
    imagePair(now, { ...part, addedIn: 'template' }, labelOf(now)),
  ];
}

/** Returns a Pod's state. The usual long words are replaced, so that a box keeps its width. */
export function stateOf(
  pod: History<Pod>,
  context: FormContext,
): { readonly tone: Tone; readonly word: Text } {
  const { tone, word } = podState(pod.object, context);
  if (word.text === 'ContainerCreating') return { tone, word: { ...word, text: say('starting') } };
  if (pod.first || deletionOf(pod)) return { tone, word };
  const moment = isStuck(pod.object) ? 'stuck' : isServing(pod.object) ? 'started' : undefined;
  return { tone, word: { ...word, badge: moment, addedIn: moment } };
}

/** Orders Pods for folding: failing, deleted, starting, new, changed, and the rest. */
export function sortOfPod(pod: History<Pod>): number {
  if (isStuck(pod.object)) return 0;
  if (deletionOf(pod)) return 1;
  if (!isServing(pod.object)) return 2;
  if (!pod.first) return 3;
  return pod.writes.length > 0 ? 4 : 5;
}

export function refusalText(
  { sets, wanted, found }: Tally,
  { hidesCauses }: FormContext,
): Text | undefined {
  const [message] = sets.flatMap(({ object }) => refusalOf(object) ?? []);
  if (message === undefined || found >= wanted || hidesCauses) return undefined;
  return text(
    'caption',
    say(/(exceeded|failed) quota/.test(message) ? 'refusedByQuota' : 'refusedByServer'),
    { tone: 'failed', addedIn: 'refused' },
  );
}

const failedStates: ReadonlySet<string> = new Set([
  'down',
  'unreachable',
  'backoff',
  'unschedulable',
]);

export function actorsItem(actors: readonly Actor[]): Group | false {
  const boxes = actors.map(({ name, state, isNext }, index) => {
    const tone = failedStates.has(state) ? 'failed' : isNext ? 'accent' : 'quiet';
    const line = row(
      [
        isNext && text('caption', say('next')),
        text('title', say(name)),
        text('caption', say('state', state), { tone }),
      ],
      { id: name, names: [name.endsWith('Controller') ? 'controller' : name] },
    );
    return foldable(
      'low',
      { ...line, frame: 'card', padding: 'slim', tone },
      index === actors.length - 1 && line,
    );
  });
  return boxes.length > 0 && row(boxes, { addedIn: afterReplay });
}
