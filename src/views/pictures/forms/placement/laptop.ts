/** Draws the laptop, with kubectl or the browser, and its arrows into the cluster. */
import { box, type Items, text } from '../../../../lib/picture/items.ts';
import type { Group, Link } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/placement.ts';
import { partOf, shorten } from '../../object-items.ts';
import type { Facts } from './facts.ts';
import { type Density, hasAnswered, paddingOf } from './folding.ts';

export function laptopBox(facts: Facts, density: Density): Group {
  const padding = paddingOf(density);
  return box('machine', [text('title', say('laptop')), ...programCards(facts, padding)], {
    id: 'machine/laptop',
    key: 'machine/laptop',
    names: ['laptop'],
    keepsSize: true,
    padding,
    minWidth: density.detail === 'full' ? 136 : 0,
  });
}

function programCards({ context, command, page }: Facts, padding: Group['padding']): Items {
  if (context.path === 'request') {
    const isLoaded = page?.status !== undefined && page.status < 400;
    const result =
      page &&
      text('caption', say(isLoaded ? 'webPage' : 'noPage'), {
        tone: isLoaded ? 'ready' : 'failed',
        addedIn: 'requested',
      });
    return [
      box('card', [text('title', say('browser')), result], {
        id: 'browser',
        names: page ? [page.url] : [],
        padding,
      }),
    ];
  }
  return [
    box(
      'card',
      [
        text('name', 'kubectl'),
        command && text('value', shortCommand(command.words), { tone: 'accent', addedIn: 'asked' }),
      ],
      { id: 'kubectl', names: ['kubectl'], padding },
    ),
    context.path === 'command' &&
      command?.list &&
      box(
        'card',
        [text('caption', say('list')), text('value', shorten(command.list.resource, 14))],
        { id: 'answer', addedIn: 'answered', padding },
      ),
  ];
}

/** Returns a command's verb, and its argument if that fits. */
function shortCommand(words: readonly string[]): string {
  const whole = words.join(' ');
  return whole.length <= 14 ? whole : `${shorten(words[0] ?? '', 12)} …`;
}

export function laptopLinks(facts: Facts, { detail }: Density): Link[] {
  const { context, command, page, pods } = facts;
  const arrow = (from: string, to: string, moment: string, word?: 'command' | 'answer'): Link => ({
    from,
    to,
    axis: 'x',
    style: 'path',
    badge: moment,
    addedIn: moment,
    label: word && detail === 'full' ? text('caption', say(word), { tone: 'accent' }) : undefined,
  });
  if (page) {
    const server = pods.find((each) => hasAnswered(each, facts));
    return [
      {
        ...arrow('browser', server ? partOf(server.pod, context).id : 'cluster', 'requested'),
        isBroken: page.status === undefined,
      },
    ];
  }
  if (command === undefined)
    return [
      {
        from: context.path === 'request' ? 'browser' : 'kubectl',
        to: 'cluster',
        axis: 'x',
        style: 'possible',
      },
    ];
  return [
    arrow('kubectl', 'cluster', 'asked', 'command'),
    ...(command.list ? [arrow('cluster', 'answer', 'answered', 'answer')] : []),
  ];
}
