/** Lists the routes, neighbours, rules and flows that a packet used, as the tools print them. */
import type { Phrase } from '../../../../../lib/picture/phrase.ts';
import { say } from '../../../../../lib/picture/words/overlay.ts';
import { fdbText } from '../../../../../shell/commands/net/bridge.ts';
import { neighbourText, routeText } from '../../../../../shell/commands/net/ip/format.ts';
import { ipOf, portOf } from '../../../../diagrams/request-path/services.ts';
import type { Exchange, Hop, TracedPacket } from '../../../../diagrams/request-path/tracker.ts';
import type { Station } from './way.ts';

export interface Line {
  readonly label?: Phrase;
  readonly text: string;
  /** The words that decide what happens next. */
  readonly marked: readonly string[];
  /** Whether it is a rule that the packet did not match. */
  readonly isUnmatched?: boolean;
}

/** Some lines of one tool's output, or the addresses of a packet. */
export interface Entry {
  /** The field that draws it, which is also the id of its moment. */
  readonly field: string;
  readonly title: Phrase;
  /** The Pod or the machine in which the command prints it. */
  readonly place?: string | undefined;
  readonly station?: Station | undefined;
  readonly lines: readonly Line[];
  readonly sentence: Phrase;
}

/** Returns a line in which the word after each of these keywords is marked. */
function lineOf(whole: string, ...keywords: string[]): Line {
  const words = whole.trim().split(' ');
  const marked = words.filter((_, index) => keywords.includes(words[index - 1] ?? ''));
  return { text: words.join(' '), marked };
}

/** Leaves out a rule's comment and module names, and most of the hashes in its chains' names. */
function ruleLine(rule: string): Line {
  const isRefusal = / -j (DROP|REJECT)/.test(rule);
  const short = rule
    .replace(isRefusal ? ' -m comment' : / -m comment --comment ("[^"]*"|\S+)/, '')
    .replaceAll(/ -m \w+| --mode random| --reject-with \S+/g, '')
    .replaceAll(/(KUBE-[A-Z]+-\w{4})\w{12}/g, '$1…');
  return lineOf(short, '-j', '--to-destination');
}

/** Puts the rules of a Service's whole chain in the place of those that matched. */
function ruleLines(matched: readonly string[], chain: readonly string[]): Line[] {
  const at = matched.findIndex((rule) => chain.includes(rule));
  if (at < 0) return matched.map(ruleLine);
  const rest = matched.slice(at).filter((rule) => !chain.includes(rule));
  return [...matched.slice(0, at), ...chain, ...rest].map((rule) =>
    matched.includes(rule) ? ruleLine(rule) : { ...ruleLine(rule), marked: [], isUnmatched: true },
  );
}

const nameOf = ({ pod, machine }: Station): string => pod?.metadata.name ?? machine;

/** Returns the entries of one hop. `sender` is the first station. */
function entriesOfHop(
  { detail = {}, where, machine }: Hop,
  station: Station,
  sender: Station,
  chain: readonly string[],
): Entry[] {
  const { route, neighbour, fdb, natRules = [] } = detail;
  const entries: Entry[] = [];
  const add = (field: string, title: string, lines: Line[], sentence: Phrase, at = station) =>
    entries.push({ field, title, lines, sentence, station: at, place: nameOf(at) });
  if (route) {
    const field = station.pod ? 'pod-route' : 'route';
    add(field, 'ip route', [lineOf(routeText(route), 'via', 'dev')], say('routed', route.device));
  }
  if (neighbour) {
    const [field, at] = where === 'veth' ? ['arp', sender] : ['neighbour', station];
    const lines = [lineOf(neighbourText(neighbour), 'lladdr')];
    add(field, 'ip neigh', lines, say('lookedUp', neighbour.ip), at);
  }
  if (fdb)
    add('fdb', 'bridge fdb', [lineOf(fdbText(fdb), 'dst')], say('foundNode', fdb.remote ?? ''));
  if (natRules.length > 0) {
    const isSource = where === 'nat POSTROUTING';
    // The other lines are jumps from the built-in chains, and the handling of the mark.
    const shown = isSource
      ? natRules.slice(-1)
      : natRules.filter((rule, index) => index > 0 || !rule.includes(' -j KUBE-'));
    const sentence = say(isSource ? 'sourceChanged' : 'destinationChanged', machine);
    add(isSource ? 'masquerade' : 'rules', 'iptables -t nat -S', ruleLines(shown, chain), sentence);
  }
  return entries;
}

const flowText = (src: string, dst: string): string =>
  `src=${ipOf(src)} dst=${ipOf(dst)}${src.includes(':') ? ` sport=${portOf(src)} dport=${portOf(dst)}` : ''}`;

/** Returns the conntrack entry of the first machine that translated the packet and passed it on. */
function flowEntry(way: readonly Station[]): Entry[] {
  const station = way.find(({ hops }) => hops.some(({ detail }) => detail?.natRules));
  const hops = way.flatMap((each) => (each.machine === station?.machine ? each.hops : []));
  const [first, last] = [hops[0], hops.at(-1)];
  if (!station || !first || !last || last.where.startsWith('filter ')) return [];
  const [original, reply] = [flowText(first.src, first.dst), flowText(last.dst, last.src)];
  const untranslated = flowText(first.dst, first.src).split(' ');
  const marked = reply.split(' ').filter((word) => !untranslated.includes(word));
  return [
    {
      field: 'conntrack',
      title: 'conntrack -L',
      place: station.machine,
      station,
      lines: [
        { label: say('request'), text: original, marked: [] },
        { label: say('reply'), text: reply, marked },
      ],
      sentence: say('tracked', station.machine),
    },
  ];
}

/** `10.244.1.2.41717`, as tcpdump writes an address with a port. */
const endText = (end: string): string => end.replace(':', '.');

/** Returns a packet's addresses as it was sent, and after each change. */
function addressLines(hops: readonly Hop[], labelOf: (hop: Hop) => Phrase): Line[] {
  return hops.flatMap((hop, index) => {
    const { src, dst } = hop;
    const previous = hops[index - 1];
    if (previous?.src === src && previous.dst === dst) return [];
    const marked = [src, dst].filter(
      (end) => previous && ![previous.src, previous.dst].includes(end),
    );
    return {
      label: previous ? labelOf(hop) : say('asSent'),
      text: `${src} > ${dst}`,
      marked,
    };
  });
}

const natLabel = ({ where }: Hop): Phrase =>
  say('after', where === 'nat POSTROUTING' ? 'MASQUERADE' : 'DNAT');

export function packetEntry(hops: readonly Hop[], sender: string): Entry {
  const lines = addressLines(hops, natLabel);
  const isUnchanged = lines.length === 1 && hops.length > 1 && hops.at(-1)?.where === 'socket';
  const changed = lines.length > 1 ? hops.at(-1) : undefined;
  return {
    field: 'packet',
    title: say('packet'),
    lines: isUnchanged ? lines.map((line) => ({ ...line, label: say('unchanged') })) : lines,
    sentence: changed
      ? say('wentOn', ipOf(changed.src), changed.dst)
      : say('sent', sender, hops[0]?.dst ?? ''),
  };
}

function outerEntry(way: readonly Station[]): Entry[] {
  const index = way.findIndex(({ hops }) => hops.some(({ where }) => where === 'encapsulate'));
  const [tunnel, card] = [way[index], way[index + 1]];
  const hop = tunnel?.hops.find(({ where }) => where === 'encapsulate');
  if (!hop || !card) return [];
  const from = card.device?.addresses[0]?.ip ?? '';
  const to = hop.note.slice(hop.note.lastIndexOf(' ') + 1);
  return [
    {
      field: 'outer',
      title: `tcpdump -i ${card.name}`,
      place: card.machine,
      station: card,
      lines: [
        { label: say('outerUdp'), text: `${from} > ${endText(to)}`, marked: [from, endText(to)] },
        { label: say('inner'), text: `${endText(hop.src)} > ${endText(hop.dst)}`, marked: [] },
      ],
      sentence: say('wrapped', hop.device, ipOf(to)),
    },
  ];
}

function replyEntry({ firstReply }: Exchange): Entry[] {
  if (firstReply === undefined || firstReply.drop) return [];
  const lines = addressLines(firstReply.hops, () => say('after', 'conntrack'));
  return [{ field: 'reply', title: say('reply'), lines, sentence: say('replyCame') }];
}

/** Returns the line that explains a drop: a rule, a device that is down, or the last route. */
function causeOf({ detail = {}, dst }: Hop): Pick<Entry, 'title' | 'lines'> | undefined {
  const { stoppedBy, downDevice, route } = detail;
  if (stoppedBy) return { title: 'iptables -S', lines: [ruleLine(stoppedBy)] };
  if (downDevice) return { title: 'ip link', lines: [lineOf(`${downDevice} state DOWN`, 'state')] };
  if (route === undefined) return undefined;
  const line = lineOf(routeText(route), 'via', 'dev');
  const missing = { label: say('missingRoute'), text: ipOf(dst), marked: [ipOf(dst)] };
  const isDefault = line.text.startsWith('default ');
  return {
    title: 'ip route',
    lines: isDefault ? [missing, { ...line, label: say('usedInstead') }] : [line],
  };
}

/** Returns the entry for a packet or a reply that was dropped. */
export function dropEntry(
  { hops, drop }: TracedPacket,
  way: readonly Station[],
  reason: Phrase,
): Entry {
  const last = hops.at(-1) as Hop;
  const { downDevice } = last.detail ?? {};
  const own = way.find((each) => each.hops.includes(last));
  const named = way.findLast(
    ({ machine, name }) => machine === last.machine && name === (downDevice ?? last.device),
  );
  return {
    field: 'drop',
    ...(causeOf(last) ?? { title: reason, lines: [] }),
    place: drop?.machine,
    station: downDevice ? named : (own ?? named),
    sentence: say(own ? 'dropped' : 'replyDropped'),
  };
}

/** Shortens entries for a phone: one of each kind, without clients' ports and what all rules share. */
export function briefEntries(entries: readonly Entry[]): Entry[] {
  const brief = (words: string): string =>
    words.replaceAll(
      /:(3[3-9]|[4-6]\d)\d{3}\b|^-A | -p tcp| --dst-type LOCAL| proto kernel scope link/g,
      '',
    );
  return firstOfEachField(entries).map((entry) => ({
    ...entry,
    lines: entry.lines
      .filter(({ isUnmatched, text }) => !isUnmatched || text.includes('-j KUBE-SEP'))
      .map((line) => ({ ...line, text: brief(line.text), marked: line.marked.map(brief) })),
  }));
}

export const firstOfEachField = (entries: readonly Entry[]): Entry[] =>
  entries.filter(({ field }, index) => entries.findIndex((each) => each.field === field) === index);

/**
 * Returns all entries in the order of their use. The packet's addresses follow its last change.
 * @param chain the rules of a chain that is to be drawn whole.
 */
export function entriesOf(
  exchange: Exchange,
  way: readonly Station[],
  chain: readonly string[],
): Entry[] {
  const sender = way[0] as Station;
  const used = way.flatMap((station) =>
    station.hops.flatMap((hop) => entriesOfHop(hop, station, sender, chain)),
  );
  const count =
    used.findLastIndex(({ field }) => /^(pod-route|arp|rules|masquerade)$/.test(field)) + 1;
  return [
    ...used.slice(0, count),
    packetEntry(exchange.packet.hops, nameOf(sender)),
    ...used.slice(count),
    ...outerEntry(way),
    ...flowEntry(way),
    ...replyEntry(exchange),
  ];
}
