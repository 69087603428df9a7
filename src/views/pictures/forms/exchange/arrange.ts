/** Draws calls as a sequence diagram. Where room is short, it leaves out the oldest calls. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Deployment, Pod } from '../../../../api/types.gen.ts';
import { box, column, foldable, grid, row, shrinking } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import { objectCard } from '../../cards.ts';
import type { FormContext } from '../../form.ts';
import { isDeleted, podState } from '../../object-items.ts';
import { type RequestMessage, caption, type Message, type Party } from './messages.ts';

const maxMessages = 10;
const maxObjects = 4;
const briefLength = 40;

/** A long reason ends early where room is shortest. */
const cutOff = (part: Text): Text =>
  typeof part.text === 'string' && part.text.length > briefLength
    ? foldable('high', part, { ...part, text: `${part.text.slice(0, briefLength - 1)}…` })
    : part;

/** The server is between its clients, unless it has helpers on its right. */
function partiesOf(messages: readonly Message[], standing: readonly Party[]): Party[] {
  const all = [...standing, ...messages.flatMap(({ from, to }) => (to ? [from, to] : [from]))];
  const parties = all.filter(
    (party, index) => all.findIndex(({ id }) => id === party.id) === index,
  );
  const withRole = (wanted: Party['role']): Party[] =>
    parties.filter(({ role }) => role === wanted);
  const [users, clients, helpers] = [withRole('user'), withRole('client'), withRole('helper')];
  const left = helpers.length > 0 ? clients.length : Number(users.length === 0);
  return [
    ...users,
    ...clients.slice(0, left),
    ...withRole('server'),
    ...clients.slice(left),
    ...helpers,
  ];
}

function stateOf(object: ApiObject, context: FormContext): Text | undefined {
  if (object.kind === 'Pod') return podState(object as Pod, context).word;
  if (isDeleted(object, context)) return caption(common('deleted'));
  if (!/^(Deployment|ReplicaSet|StatefulSet)$/.test(object.kind)) return undefined;
  const { spec, status } = object as Deployment;
  const [ready, wanted] = [status?.readyReplicas ?? 0, spec?.replicas ?? 1];
  return caption(say('ready', ready, wanted), ready === wanted ? 'ready' : 'waiting');
}

/** Returns the subject's objects as they are now, except those that head a lifeline. */
function objectCards(parties: readonly Party[], context: FormContext): Group[] {
  if (!context.fields.has('objects')) return [];
  const keyOf = ({ kind, metadata }: ApiObject): string => `${kind}/${metadata.name}`;
  const existing = new Set(context.objects.filter((each) => !isDeleted(each, context)).map(keyOf));
  return context.objects
    .filter((each) => !/^(Namespace|Node)$/.test(each.kind))
    .filter((each) => !isDeleted(each, context) || !existing.has(keyOf(each)))
    .filter(({ metadata }) => !parties.some(({ key }) => key === metadata.uid))
    .slice(0, maxObjects)
    .map((object) =>
      objectCard(object, context, [], {
        beside: [stateOf(object, context)],
        frame: object.kind === 'Pod' ? 'pod' : 'card',
        padding: 'slim',
      }),
    );
}

/** Returns the index of the first call that is drawn. The last one always is. */
function firstOf(calls: readonly RequestMessage[], count: number): number {
  let used = 0;
  const first = calls.findLastIndex(({ messages }) => (used += messages.length) > count);
  return Math.max(0, Math.min(first + 1, calls.length - 1));
}

function sequence(
  calls: readonly RequestMessage[],
  first: number,
  standing: readonly Party[],
  context: FormContext,
): Group {
  const messages = calls
    .slice(first)
    .flatMap(({ messages: own, key }, index) =>
      own.map((message, place) => ({ ...message, key, id: `message/${first + index}/${place}` })),
    );
  const parties = partiesOf(
    messages,
    // That the scheduler takes no part is worth seeing.
    standing.filter(({ id }) => messages.length === 0 || id === 'scheduler'),
  );
  const indexOf = (party: Party): number => parties.findIndex(({ id }) => id === party.id);
  const heads = parties.map(({ id, key, lines, frame = 'card' }) =>
    box(frame, lines, { id: `party/${id}`, key, padding: 'slim', gap: 0 }),
  );
  const rows = messages.map(({ id, key, label, from, to = from, isDetail }) =>
    row(
      label.map((part) => part && cutOff(part)),
      {
        id,
        key,
        wraps: 'lines',
        between: [indexOf(from), indexOf(to)],
        priority: isDetail ? 'high' : undefined,
      },
    ),
  );
  const links = messages.map(({ id, from, to = from, tone, isReply, isLost, isDetail }): Link => ({
    id: `${id}.arrow`,
    from: `party/${from.id}`,
    to: `party/${to.id}`,
    below: id,
    style: isReply ? 'dashed' : 'path',
    tone: isLost ? 'failed' : (tone ?? (isReply ? 'quiet' : 'plain')),
    isBroken: isLost,
    priority: isDetail ? 'high' : undefined,
  }));
  const idle = column([caption(say('none'))], {
    between: [0, Math.min(1, parties.length - 1)],
    minHeight: 80,
  });
  const cards = objectCards(parties, context);
  return column([
    grid(heads.length, [...heads, ...(rows.length > 0 ? rows : [idle])], {
      id: 'sequence',
      isSequence: true,
      keepsSize: true,
      links,
    }),
    first > 0 && caption(say('earlier', first), 'quiet'),
    cards.length > 0 && row(cards, { wraps: 'rows', keepsSize: true, priority: 'high' }),
  ]);
}

/** @param standing the parties that are drawn until there is a message. */
export function arrangeCalls(
  calls: readonly RequestMessage[],
  standing: readonly Party[],
  context: FormContext,
): Arrangement {
  const most = Math.min(maxMessages, calls.flatMap(({ messages }) => messages).length);
  const root = shrinking([1, 0.75, 0.45, 0], (share) =>
    sequence(calls, firstOf(calls, Math.ceil(most * share)), standing, context),
  );
  return { root, links: [] };
}
