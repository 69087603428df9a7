/** Draws the stations of a way, and the entries that a packet used. */
import {
  box,
  column,
  foldable,
  grid,
  type Items,
  row,
  text,
} from '../../../../../lib/picture/items.ts';
import type { Group, Text, Tone } from '../../../../../lib/picture/picture.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import { linkName } from '../../../../../shell/commands/net/ip/format.ts';
import type { Hop } from '../../../../diagrams/request-path/tracker.ts';
import { podCard } from '../../../cards.ts';
import type { FormContext } from '../../../form.ts';
import { shorten } from '../../../object-items.ts';
import { addressOf } from '../items.ts';
import type { Entry, Line } from './entries.ts';
import type { Station } from './way.ts';

export interface Scene {
  readonly context: FormContext;
  readonly way: readonly Station[];
  readonly entries: readonly Entry[];
  /** The stations that the reply passed. */
  readonly replyWay: ReadonlySet<Station>;
  readonly replyHops?: readonly Hop[] | undefined;
  /** Where the packet or its reply was dropped, if that may be shown. */
  readonly drop?: { readonly station: Station | undefined; readonly isReply: boolean } | undefined;
  /** Whether the packet got no reply, for a cause that is hidden. */
  readonly isUnanswered?: boolean;
}

export function toneOf(station: Station, { way, drop }: Scene): Tone | undefined {
  if (station === drop?.station) return 'failed';
  return station.hops.length === 0 && way.some(({ hops }) => hops.length > 0) ? 'quiet' : undefined;
}

/** Draws the directions that `tcpdump -i any` gives the packet and its reply on a veth. */
function directionsOn({ machine, name, hops }: Station, { replyHops = [] }: Scene): Group | false {
  const parts = (
    [
      ['request', hops],
      ['reply', replyHops],
    ] as const
  ).flatMap(([label, all]) => {
    const { direction } =
      all.find((hop) => hop.machine === machine && hop.device === name && hop.detail?.direction)
        ?.detail ?? {};
    const tone = label === 'reply' ? 'ready' : 'accent';
    return direction ? [text('caption', say(label)), text('name', direction, { tone })] : [];
  });
  return parts.length > 0 && row(parts);
}

function deviceLines(station: Station, scene: Scene): Items {
  const { name, device, pod } = station;
  const { fields } = scene.context;
  const hasIndex = fields.has('index') && device?.peer !== undefined;
  const ip = device?.addresses[0]?.ip ?? pod?.status?.podIP;
  const isLookedUp = scene.entries.some(({ lines }) =>
    lines.some(({ marked }) => marked.includes(device?.mac ?? '')),
  );
  return [
    row([
      device?.kind === 'bridge' && text('caption', say('bridge'), { priority: 'low' }),
      text('name', hasIndex ? `${device.index}: ${linkName(device)}` : name || 'eth0'),
      ip !== undefined && text('value', ip, { tone: name === 'eth0' ? 'node' : 'network' }),
    ]),
    isLookedUp && text('value', device?.mac ?? '', { tone: 'accent' }),
    fields.has('direction') && directionsOn(station, scene),
  ];
}

/** The id of the place at which the arrows of a reply meet a station. */
export const replyEndOf = ({ id }: Station): string => `${id}/reply`;

export function stationBox(station: Station, scene: Scene): Group {
  const { id, name, pod, machine } = station;
  const address = text('value', addressOf(machine, scene.context) ?? '', { tone: 'node' });
  const card = pod
    ? podCard(pod, scene.context, deviceLines(station, scene))
    : name === ''
      ? box('machine', [row([text('name', shorten(machine, 14)), address])], {
          key: `machine/${machine}`,
          names: [machine],
        })
      : box('card', deviceLines(station, scene), { names: [name] });
  const items = [
    column(card.items, { gap: 0, grows: true }),
    column([], { id: replyEndOf(station), minWidth: 2 }),
  ];
  return {
    ...card,
    id,
    items,
    columns: 2,
    gap: 4,
    // The reply's end must be clear of a wider neighbour's corner.
    padding: [14, 3],
    tone: toneOf(station, scene) ?? card.tone,
  };
}

/** Breaks a line between its words. Continued lines are shorter, for their indent. */
function wrap(whole: string, length: number): string[][] {
  const lines: string[][] = [];
  // An option stays with its value.
  for (const words of whole.match(/(?:-[\w-]+ |via |dev |lladdr |dst |src )?\S+/g) ?? []) {
    const last = lines.at(-1);
    const room = length - (lines.length > 1 ? 2 : 0);
    if (last && [...last, words].join(' ').length <= room) last.push(...words.split(' '));
    else lines.push(words.split(' '));
  }
  return lines;
}

function lineBox({ text: whole, marked, isUnmatched }: Line, length: number, tone: Tone): Group {
  const rows = wrap(whole, length).map((words, index) => {
    const parts: Text[] = [];
    let plain: string[] = [];
    for (const word of [...words, undefined]) {
      if (word !== undefined && !marked.includes(word)) plain.push(word);
      else {
        if (plain.length > 0)
          parts.push(text('value', plain.join(' '), isUnmatched ? { tone: 'quiet' } : {}));
        if (word !== undefined) parts.push(text('name', word, { tone, names: [word] }));
        plain = [];
      }
    }
    return row(parts, { gap: 8, align: 'start', padding: [index > 0 ? 8 : 0, 0] });
  });
  return column(rows, { gap: -1, align: 'start' });
}

/** The room of a label such as "after MASQUERADE", in characters. */
const labelLength = 15;

/** The characters of an entry's line: usually, and when room is short. */
const lineLengths = [64, 47] as const;

export function entryBox(entry: Entry, index: number, scene: Scene): Group {
  const { field, title, place, lines } = entry;
  const isDrop = field === 'drop';
  const tone = isDrop ? 'failed' : field === 'reply' ? 'ready' : undefined;
  const hasLabels = lines.some(({ label }) => label);
  const isFirst = scene.entries.find((each) => each.field === field) === entry;
  const head = row(
    [
      isDrop && text('title', say(scene.drop?.isReply ? 'replyDrop' : 'drop'), { tone }),
      place !== undefined && text('name', shorten(place, 16), { tone: 'node' }),
      text(place === undefined ? 'title' : 'name', title),
      field === 'packet' &&
        scene.isUnanswered === true &&
        text('title', say('noReply'), { tone: 'failed' }),
    ],
    { gap: 10, align: 'start' },
  );
  const labelRoom = hasLabels ? labelLength / (field === 'conntrack' ? 2 : 1) : 0;
  const cells = lines.flatMap((line) => {
    const broken = (length: number): Group =>
      lineBox(line, length - labelRoom, isDrop ? 'failed' : 'accent');
    return [
      line.label !== undefined && text('caption', line.label),
      foldable('low', broken(lineLengths[0]), broken(lineLengths[1])),
    ];
  });
  return box('card', [head, grid(hasLabels ? 2 : 1, cells, { gap: [10, -1], align: 'start' })], {
    id: `entry-${index}`,
    badge: isFirst ? field : undefined,
    addedIn: field,
    tone,
    align: 'start',
    gap: 0,
    padding: [16, 3],
  });
}
