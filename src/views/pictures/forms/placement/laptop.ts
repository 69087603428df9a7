/** Draws the laptop, with kubectl or the browser, and its arrows into the cluster. */
import { box, foldable, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import type { Group, Item, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { partOf, shorten } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { hasAnswered } from './lists.ts';
import { during } from './node-items.ts';

export const clusterArea = (items: Items): Group =>
  box('area', items, { id: 'cluster', names: ['cluster'], tone: 'network', gap: 6 });

/** Puts the laptop beside the cluster. */
export function withLaptop(cluster: Item, facts: Facts, links = laptopLinks(facts)): Group {
  const laptop = box('machine', [text('title', say('laptop')), ...programCards(facts)], {
    id: 'machine/laptop',
    key: 'machine/laptop',
    names: ['laptop'],
    keepsSize: true,
    minWidth: 136,
  });
  const between = foldable(
    'spacing',
    space({ width: links[0]?.label ? 100 : 44 }),
    space({ axis: 'x' }),
  );
  return row([laptop, between, cluster], { gap: 0, links });
}

function programCards({ context, command, page }: Facts): Items {
  if (context.path === 'request') {
    const isLoaded = page?.status !== undefined && page.status < 400;
    const tone = isLoaded ? 'ready' : 'failed';
    const result =
      page && text('caption', say(isLoaded ? 'webPage' : 'noPage'), { tone, addedIn: 'requested' });
    const names = page ? [page.url] : [];
    return [box('card', [text('title', say('browser')), result], { id: 'browser', names })];
  }
  const words =
    command && text('value', shortCommand(command.words), { tone: 'accent', addedIn: 'asked' });
  const answer = context.path === 'command' && command?.list;
  return [
    box('card', [text('name', 'kubectl'), words], { id: 'kubectl', names: ['kubectl'] }),
    answer &&
      box('card', [text('caption', say('list')), text('value', shorten(answer.resource, 14))], {
        id: 'answer',
        addedIn: 'answered',
      }),
  ];
}

/** Returns a command's verb, and its argument if that fits. */
function shortCommand(words: readonly string[]): string {
  const whole = words.join(' ');
  return whole.length <= 14 ? whole : `${shorten(words[0] ?? '', 12)} …`;
}

function laptopLinks(facts: Facts): Link[] {
  const { context, command, page, pods } = facts;
  const arrow = (from: string, to: string, moment: string, word?: 'command' | 'answer'): Link => ({
    ...{ from, to, axis: 'x', style: 'path' },
    ...during(moment, true),
    label: word && text('caption', say(word), { tone: 'accent', priority: 'spacing' }),
  });
  if (page) {
    const server = pods.find((each) => hasAnswered(each, facts));
    const to = server ? partOf(server.pod, context).id : 'cluster';
    return [{ ...arrow('browser', to, 'requested'), isBroken: page.status === undefined }];
  }
  const from = context.path === 'request' ? 'browser' : 'kubectl';
  if (command === undefined) return [{ from, to: 'cluster', axis: 'x', style: 'possible' }];
  return [
    arrow(from, 'cluster', 'asked', 'command'),
    ...(command.list ? [arrow('cluster', 'answer', 'answered', 'answer')] : []),
  ];
}
