/** Draws the stations of a way, and the entries that a packet used. */
import { box, column, grid, type Items, row, text } from '../../../../../lib/picture/items.ts';
import type { Group, Text, Tone } from '../../../../../lib/picture/picture.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import { linkName } from '../../../../../shell/commands/net/ip/format.ts';
import type { Hop } from '../../../../diagrams/request-path/tracker.ts';
import type { FormContext } from '../../../form.ts';
import { heading, shorten } from '../../../object-items.ts';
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
  readonly isNarrow?: boolean;
}

const addressOf = ({ machine }: Station, { context }: Scene): string =>
  context.observer.definition.machines.find(({ name }) => name === machine)?.ip ?? '';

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
      device?.kind === 'bridge' && text('caption', say('bridge')),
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
  const lines =
    pod || name !== ''
      ? [pod && heading(pod, 16), ...deviceLines(station, scene)]
      : [
          row([
            text('name', shorten(machine, 14)),
            text('value', addressOf(station, scene), { tone: 'node' }),
          ]),
        ];
  const replyEnd = column([], { id: replyEndOf(station), minWidth: 2 });
  return row([column(lines, { gap: 0, grows: true, padding: [0, pod ? 5 : 3] }), replyEnd], {
    id,
    key: pod?.metadata.uid ?? (name === '' ? `machine/${machine}` : undefined),
    names: [pod?.metadata.name ?? (name || machine)],
    frame: pod ? 'pod' : name === '' ? 'machine' : 'card',
    tone: toneOf(station, scene) ?? (pod && 'ready'),
    padding: [scene.isNarrow && !pod ? 5 : 14, 0],
    gap: 4,
  });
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

/** @param length the number of characters that fit a line. */
export function entryBox(entry: Entry, index: number, scene: Scene, length: number): Group {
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
  const cells = lines.flatMap((line) => [
    line.label !== undefined && text('caption', line.label),
    lineBox(
      line,
      length - (hasLabels ? labelLength / (field === 'conntrack' ? 2 : 1) : 0),
      isDrop ? 'failed' : 'accent',
    ),
  ]);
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
