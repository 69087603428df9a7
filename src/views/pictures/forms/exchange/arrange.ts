/** Draws calls as a sequence diagram. Smaller arrangements wrap the labels, and leave out the oldest calls. */
import type { ApiObject } from '../../../../api/object.ts';
import type { Deployment, Pod } from '../../../../api/types.gen.ts';
import { box, column, grid, row } from '../../../../lib/picture/items.ts';
import type { Arrangement, Group, Link, Text } from '../../../../lib/picture/picture.ts';
import { textSize } from '../../../../lib/picture/text-size.ts';
import { say as common } from '../../../../lib/picture/words/all-forms.ts';
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { FormContext } from '../../form.ts';
import { heading, isDeleted, partOf, podState } from '../../object-items.ts';
import { type RequestMessage, caption, type Message, type Party } from './messages.ts';

/** The heights in pixels that the rows may take, and the widths at which a label wraps. */
const heights = [300, 265, 225, 185, 140];
const widths = [520, 360, 270, 200, 150, 110];
const maxObjects = 4;
const maxBareLines = 4;

/** A word is translated later, so its width is a guess. */
const widthOf = ({ style, text }: Text): number =>
  typeof text === 'string' ? textSize(style, text).width : 70;

/** Splits a long caption into its words, so that it can wrap. */
const piecesOf = (part: Text, width: number): Text[] =>
  typeof part.text === 'string' && widthOf(part) > width
    ? part.text.split(' ').map((text) => ({ ...part, text }))
    : [part];

function linesOf({ label }: Message, width: number): Text[][] {
  const lines: Text[][] = [];
  let used = Infinity;
  for (const part of label) {
    if (!part) continue;
    const pieces = piecesOf(part, width);
    if (pieces.length > 1) used = Infinity;
    for (const [index, piece] of pieces.entries()) {
      used += widthOf(piece) + 6;
      const line = lines.at(-1) ?? [];
      if (used > width) {
        lines.push([piece]);
        used = widthOf(piece);
      } else if (index === 0) line.push(piece);
      else line.push({ ...piece, text: `${String(line.pop()?.text)} ${String(piece.text)}` });
    }
  }
  return lines;
}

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
      row([heading(object), stateOf(object, context)], {
        ...partOf(object, context),
        frame: object.kind === 'Pod' ? 'pod' : 'card',
        padding: [10, 3],
        keepsSize: true,
      }),
    );
}

/** Returns the index of the first call that is drawn. The last one always is. */
function firstThatFits(calls: readonly RequestMessage[], width: number, height: number): number {
  let used = 0;
  const first = calls.findLastIndex(({ messages }) => {
    for (const message of messages) used += 19 * linesOf(message, width).length + 9;
    return used > height;
  });
  return Math.max(0, Math.min(first + 1, calls.length - 1));
}

interface Cut {
  /** The index of the first call that is drawn. */
  readonly first: number;
  readonly width: number;
  /** Whether the objects and the details are left out. */
  readonly isBare?: boolean;
}

function arrange(
  calls: readonly RequestMessage[],
  standing: readonly Party[],
  context: FormContext,
  { first, width, isBare }: Cut,
): Arrangement {
  const messages = calls
    .slice(first)
    .flatMap(({ messages: own, key }, index) =>
      own
        .map((message, place) => ({ ...message, key, id: `message/${first + index}/${place}` }))
        .filter(({ isDetail }) => !(isBare && isDetail)),
    );
  const parties = partiesOf(
    messages,
    // That the scheduler takes no part is worth seeing.
    standing.filter(({ id }) => messages.length === 0 || (id === 'scheduler' && width >= 200)),
  );
  const indexOf = (party: Party): number => parties.findIndex(({ id }) => id === party.id);
  const heads = parties.map(({ id, key, lines, frame = 'card' }) =>
    box(frame, lines, { id: `party/${id}`, key, padding: [10, 3], gap: 0 }),
  );
  const rows = messages.map((message) =>
    column(
      linesOf(message, width)
        .slice(0, isBare ? maxBareLines : undefined)
        .map((line) => row(line)),
      {
        id: message.id,
        key: message.key,
        gap: 0,
        between: [indexOf(message.from), indexOf(message.to ?? message.from)],
      },
    ),
  );
  const links = messages.map(({ id, from, to = from, tone, isReply, isLost }): Link => ({
    id: `${id}.arrow`,
    from: `party/${from.id}`,
    to: `party/${to.id}`,
    below: id,
    style: isReply ? 'dashed' : 'path',
    tone: isLost ? 'failed' : (tone ?? (isReply ? 'quiet' : 'plain')),
    isBroken: isLost,
  }));
  const idle = column([caption(say('none'))], {
    between: [0, Math.min(1, parties.length - 1)],
    minWidth: Math.min(width, 200),
    minHeight: 80,
  });
  const cards = isBare ? [] : objectCards(parties, context);
  const cardColumns = width >= 360 ? maxObjects : width >= 200 ? 2 : 1;
  const root = column(
    [
      grid(heads.length, [...heads, ...(rows.length > 0 ? rows : [idle])], {
        id: 'sequence',
        isSequence: true,
        keepsSize: true,
      }),
      first > 0 && caption(say('earlier', first), 'quiet'),
      cards.length > 0 && grid(cardColumns, cards, { gap: [8, 4], keepsSize: true }),
    ],
    { gap: 6 },
  );
  return { root, links };
}

/** @param standing the parties that are drawn until there is a message. */
export function arrangeCalls(
  calls: readonly RequestMessage[],
  standing: readonly Party[],
  context: FormContext,
): Arrangement[] {
  const cuts = heights.flatMap((height) =>
    widths.map((width) => ({ first: firstThatFits(calls, width, height), width })),
  );
  const sorted = [
    ...new Map(cuts.map((cut) => [`${cut.first} ${cut.width}`, cut])).values(),
  ].toSorted((a, b) => a.first - b.first || b.width - a.width);
  const last = Math.max(0, calls.length - 1);
  const bare = [150, 100].map((width) => ({ first: last, width, isBare: true }));
  return [...sorted, ...bare].map((cut) => arrange(calls, standing, context, cut));
}
