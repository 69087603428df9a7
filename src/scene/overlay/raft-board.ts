/**
 * Draws the Raft board: etcd's members in a ring, where heartbeats and votes travel, and their logs
 * beside it, one above the other for comparison.
 */
import { type Figure, memberKey, type Shape } from '../frame.ts';
import type { Box, Point } from '../geometry.ts';
import { type EtcdMember, type Quorum, roleClass, quorumStatus } from './quorum.ts';
import { squareAround, circle, fitText, line, rect, statusIcon, text, widthOf } from './shapes.ts';
import type { OverlayMessages } from './messages.ts';

const HEAD = 22;
const MAX = { height: 250, width: 680, entries: 16 };

export function raftBoardFigures(quorum: Quorum, whole: Box, messages: OverlayMessages): Figure[] {
  const { members } = quorum;
  const height = Math.min(whole.height, MAX.height);
  const room = {
    ...whole,
    y: whole.y + (whole.height - height) / 4,
    height,
    width: Math.min(whole.width, MAX.width),
  };
  const isTall = height >= 70 + members.length * 44;
  const head = isTall ? HEAD + 14 : HEAD;
  const body = { ...room, y: room.y + head, height: height - head };
  const ring = {
    ...body,
    width: Math.min(body.height * 1.15, room.width * (isTall ? 0.34 : 0.25)),
  };
  const left = ring.width + (isTall ? 28 : 12);
  const logs = { ...body, x: room.x + left, width: room.width - left };
  const { status, variants } = quorumStatus(quorum, messages);
  const at = (x: number) => ({ x: room.x + x, y: room.y + 8 });
  const look = `${isTall ? 'large' : ''} ${status === 'good' ? 'soft' : status}`;
  const shapes = [
    text('mono title', at(0), 'etcd'),
    statusIcon(status, at(46)),
    text(look, at(56), fitText(variants, room.width - 56, look)),
  ];
  if (whole.height >= height + 30) {
    const y = whole.y + whole.height - 12;
    shapes.push(
      leaderDot({ x: room.x + 5, y }),
      text('soft', { x: room.x + 16, y }, fitText([messages.dotLegend], room.width - 16)),
    );
  }
  return [
    { key: 'quorum', shapes },
    ...ringFigures(members, ring),
    ...logFigures(members, logs, isTall, messages),
  ];
}

/** Returns the dot that marks a leader. */
export const leaderDot = (at: Point): Shape => circle('tile good strong', at, 3);

/** `2` for control-plane-2. */
const numberOf = ({ name }: EtcdMember): string => /\d+$/.exec(name)?.[0] ?? name.slice(0, 1);

function ringFigures(members: readonly EtcdMember[], room: Box): Figure[] {
  const radius = Math.round(Math.max(11, Math.min(24, room.width / 8)));
  const reach = Math.min(
    room.width / 2 - radius,
    (room.height - 2 * radius) / (members.length > 3 ? 2 : 1.55),
  );
  const centre = {
    x: room.x + room.width / 2,
    y: room.y + room.height / 2 + (members.length === 3 ? reach / 4 : 0),
  };
  // Clockwise from the lower left, to match the order of their machines.
  const places = members.map((_, i): Point => {
    const turn = (2 * Math.PI * (i + 0.5)) / members.length;
    return { x: centre.x - reach * Math.sin(turn), y: centre.y + reach * Math.cos(turn) };
  });
  const links = members.flatMap((one, i) =>
    members
      .slice(0, i)
      .map((other, j) => line(linkClass(one, other), places[i] as Point, places[j] as Point)),
  );
  const discs = members.map((member, i): Figure => {
    const { role, name } = member;
    const at = places[i] as Point;
    const form = role === 'leader' ? 'strong' : /down|learner/.test(role) ? 'dashed' : '';
    const shapes = [
      circle(`tile ${roleClass(role)} ${form}`, at, radius),
      text(
        `middle title ${role === 'down' ? 'bad' : ''}`,
        { ...at, y: at.y + 0.5 },
        numberOf(member),
      ),
    ];
    return { key: memberKey(name), box: squareAround(at, radius), shapes };
  });
  return [{ key: 'peers', shapes: links }, ...discs];
}

function linkClass(one: EtcdMember, other: EtcdMember): string {
  if (!one.isReachable || !other.isReachable) return 'thread dashed';
  const follows = (a: EtcdMember, b: EtcdMember) =>
    b.role === 'leader' && a.raft?.leader === b.raft?.member;
  return follows(one, other) || follows(other, one) ? 'thread good' : 'thread';
}

function logFigures(
  members: readonly EtcdMember[],
  room: Box,
  isTall: boolean,
  messages: OverlayMessages,
): Figure[] {
  const hasLegend = room.height >= members.length * 22 + 16;
  const pitch = Math.min(isTall ? 60 : 28, (room.height - (hasLegend ? 16 : 0)) / members.length);
  const top = room.y + (room.height - pitch * members.length - (hasLegend ? 16 : 0)) / 2;
  const isNamed = isTall || room.width > 420;
  const columns = { role: isNamed ? 96 : 12, term: isNamed ? 180 : 94 };
  const left = isTall ? 0 : columns.term + 46;
  const end = Math.max(...members.map(({ raft }) => raft?.lastIndex ?? 0));
  const rows = members.map((member, i): Figure => {
    const { name, role, raft } = member;
    const y = top + i * pitch + (isTall ? 10 : pitch / 2);
    const at = (x: number) => ({ x: room.x + x, y });
    const size = isTall ? 22 : Math.min(17, pitch - 2);
    const strip = {
      x: room.x + left,
      y: isTall ? y + 12 : y - size / 2,
      width: room.width - left,
      height: size,
    };
    const shapes = [
      text('', at(0), isNamed ? fitText([name], columns.role - 2) : numberOf(member)),
      text(`strong ${roleClass(role)}`, at(columns.role), messages.roles[role]),
      text('soft', at(columns.term), raft === undefined ? '' : messages.term(raft.term)),
      ...entries(member, end, strip, messages),
    ];
    return { key: `log/${name}`, shapes };
  });
  const legend = text(
    'soft',
    { x: room.x, y: top + pitch * members.length + 9 },
    fitText(messages.logLegend, room.width),
  );
  return hasLegend ? [...rows, { key: 'legend', shapes: [legend] }] : rows;
}

/**
 * Draws a member's log.
 * @param end the longest log's last index, so all show the same range.
 */
function entries(
  { raft }: EtcdMember,
  end: number,
  strip: Box,
  messages: OverlayMessages,
): Shape[] {
  if (raft === undefined) return [];
  const { log, lastIndex, commitIndex } = raft;
  const step = strip.height + 2;
  const count = Math.min(
    MAX.entries,
    Math.floor((strip.width - widthOf(`#${end} `, 'mono')) / step),
  );
  // The range jumps by half its length. If it slid with each entry, it would seem not to move.
  const leap = Math.max(1, Math.floor(count / 2));
  const first = Math.ceil(end / leap) * leap - count + 1;
  const y = strip.y + strip.height / 2;
  const index = text('mono soft', { x: strip.x + count * step + 4, y }, `#${lastIndex}`);
  if (lastIndex < first) {
    const gap = end - lastIndex;
    return [
      index,
      text('warn', { x: strip.x, y }, fitText([messages.behind(gap), `−${gap}`], count * step)),
    ];
  }
  const cells = Array.from({ length: count }, (_, i) => {
    const term = log[log.length - 1 - (lastIndex - first - i)];
    const box = { ...strip, x: strip.x + i * step, width: strip.height };
    const look =
      first + i > lastIndex || first + i < 1
        ? 'ground'
        : first + i <= commitIndex
          ? 'entry committed'
          : 'entry dashed';
    return [
      rect(`${look} ${(term ?? 0) % 2 === 0 ? 'even' : 'odd'}`, box, 4),
      text('middle', { x: box.x + box.width / 2, y }, String(term ?? '')),
    ];
  });
  return [index, ...cells.flat()];
}
