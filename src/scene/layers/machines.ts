/** Draws the machine boxes, open at the top where owner lines enter, and their name plates. */
import type { MachineView } from '../../worker/protocol.ts';
import type { MachineGlyph, SceneMessages } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { joinGlyphs, childOf, setText, setAttrs } from '../layer.ts';
import { plateWidth } from '../machine-boxes.ts';
import {
  MONO_11,
  SANS_11,
  truncateMiddle,
  firstFitting,
  sansWidth,
  textWidth,
  wrapWords,
} from '../text.ts';

export const machines: Layer = {
  name: 'machines',
  draw: (root, frame) => joinGlyphs(root, 'machine', frame.machines, drawBox),
};

export const namePlates: Layer = {
  name: 'rims',
  draw(root, frame) {
    const written = frame.machines.filter(({ detail }) => detail !== 'speck');
    joinGlyphs(root, 'plate', written, drawPlate);
  },
};

function setMachineAttrs(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail } = glyph;
  if (g.getAttribute('data-detail') !== detail) g.replaceChildren();
  setAttrs(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-role': machine.role,
    'data-detail': detail,
    'data-power': machine.isOn ? 'on' : 'off',
    'data-node': nodeState(glyph),
  });
}

function drawBox(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail } = glyph;
  setMachineAttrs(g, glyph);
  const [width, height] = [round(box.width), round(box.height)];
  if (detail !== 'full' || machine.role === 'workstation') {
    const size = { width, height, rx: detail === 'full' ? 14 : 9 };
    setAttrs(childOf(g, 'rect', 'glass'), size);
    setAttrs(childOf(g, 'rect', 'rim'), size);
  } else {
    const walls = openBoxPath(width, height);
    setAttrs(childOf(g, 'path', 'glass'), { d: `${walls}Z` });
    setAttrs(childOf(g, 'path', 'shine'), { d: `M4 26V${round(height * 0.62)}` });
    setAttrs(childOf(g, 'path', 'rim'), { d: walls });
  }
  if (machine.role === 'workstation') drawScreen(g, glyph);
}

const CORNER = 16;

/** Returns the path of a box that is open at the top: two sides and a bottom. */
function openBoxPath(width: number, height: number): string {
  const [side, low] = [round(width - CORNER), round(height - CORNER)];
  return (
    `M-3 0Q0 0 0 7V${low}Q0 ${height} ${CORNER} ${height}` +
    `H${side}Q${width} ${height} ${width} ${low}V7Q${width} 0 ${round(width + 3)} 0`
  );
}

function drawPlate(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail, messages } = glyph;
  setMachineAttrs(g, glyph);
  const isFull = detail === 'full';
  const isRoomy =
    isFull &&
    !glyph.plateTaken &&
    box.width >=
      plateWidth(machine) +
        40 +
        (glyph.facts[0] === machine.ip ? 0 : sansWidth(glyph.facts[0] ?? ''));
  const edge = isRoomy ? 12 : 8;
  const room = box.width - 2 * edge - (glyph.plateTaken ?? 0);
  // The name is at the bottom of a machine box, but above the laptop's screen.
  const isBelow =
    machine.role === 'workstation'
      ? detail === 'bar' && !hasCaptionRow(glyph)
      : detail === 'bar' || isFull;
  const y = isBelow ? round(box.height - 8) : isFull ? 23 : 16;
  const widthOf = (words: string): number => textWidth(words) * (isRoomy ? 13 / 11 : 1);
  const beside = room - widthOf(machine.name) - 8;
  const phase = machine.isOn && !machine.isCableCut ? glyph.phase : undefined;
  const status = glyph.isPlain
    ? ''
    : phase === undefined
      ? statusText(machine, messages, beside)
      : firstFitting([phase], beside);
  const name = childOf(g, 'text', 'name');
  setAttrs(name, { x: edge, y, 'data-roomy': `${isRoomy}` });
  const left = room - (status === '' ? 0 : sansWidth(status) + 8);
  const text =
    widthOf(machine.name) <= left + 3
      ? machine.name
      : truncateMiddle(machine.name, left, isRoomy ? 7.4 : SANS_11);
  setText(name, text);
  const word = childOf(g, 'text', 'status');
  setAttrs(word, { x: round(edge + room), y });
  setText(word, status);
  const facts = childOf(g, 'text', 'facts');
  const start = widthOf(text) + 8;
  setAttrs(facts, { x: round(edge + start), y });
  const { length } = glyph.facts;
  const variants = glyph.facts.map((_, index) => glyph.facts.slice(0, length - index).join('  '));
  const { reserved = [] } = glyph;
  const both = reserved.map((variant) => [...glyph.facts, variant].join('  '));
  // The dots of an address are narrower than `sansWidth` assumes.
  const slack = glyph.facts.includes(machine.ip) ? 14 : 0;
  const parts = firstFitting([...both, ...reserved, ...variants, ''], left - start + slack);
  setText(facts, parts);
  const isNode = isBelow && machine.nodeStatus !== undefined;
  const hasRoom = status === '' && !glyph.plateTaken && start + sansWidth(`${parts} Node`) <= left;
  const kind = childOf(g, 'text', 'kind');
  setAttrs(kind, { x: round(box.width - edge), y });
  setText(kind, isNode && hasRoom ? 'Node' : '');
  if (machine.role !== 'workstation') return;
  const isUnder = hasCaptionRow(glyph);
  const free = isUnder ? box.width - edge : parts === '' ? left - start : 0;
  const caption = childOf(g, 'text', 'outside');
  setAttrs(caption, isUnder ? { x: edge, y: y + LINE } : { x: round(edge + start), y });
  setText(caption, messages.outside.find((words) => textWidth(words) <= free) ?? '');
}

/** Whether the laptop has room below its name to say where it is. Its screen comes first. */
const hasCaptionRow = ({ box, detail }: MachineGlyph): boolean =>
  box.height >= (detail === 'full' ? 110 : 38);

function nodeState({ machine, phase }: MachineGlyph): string {
  if (phase !== undefined && machine.pool && machine.isOn) return machine.pool.phase;
  const status = machine.nodeStatus;
  if (status === undefined) return 'none';
  return status.startsWith('NotReady') ? 'not-ready' : status === 'Ready' ? 'ready' : 'cordoned';
}

/**
 * Returns the Node's status and the power and cable state, which disagree for a while after a
 * fault. Returns '' for a healthy node.
 */
function statusText(
  { nodeStatus = '', isOn, isCableCut }: MachineView,
  messages: SceneMessages,
  room: number,
): string {
  const parts = nodeStatus.split(',').filter((word) => word !== 'Ready');
  if (!isOn) parts.push(messages.off);
  if (isCableCut) parts.push(messages.cut);
  const last = parts.at(-1) ?? '';
  const short = last === 'SchedulingDisabled' ? messages.cordoned : last;
  return last === '' ? '' : firstFitting([parts.filter(Boolean).join(' · '), short], room);
}

const LINE = 15;
const ROWS = 5;

/** Formats a typed command with a prompt. A URL is left as it is. */
const shownOf = (typed: string): string => (/^https?:/.test(typed) ? typed : `$ ${typed}`);

/** Draws the laptop's base, and its screen with the last typed command. */
function drawScreen(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, typed } = glyph;
  setAttrs(childOf(g, 'path', 'base'), { d: `M-2 ${round(box.height)}H${round(box.width + 2)}` });
  const top = hasCaptionRow(glyph) ? 46 : 34;
  const [width, height] = [box.width - 28, box.height - top - 10];
  const isShown = height >= 28;
  const screen = { x: 14, y: top, width: round(width), height: round(Math.max(0, height)), rx: 7 };
  setAttrs(childOf(g, 'rect', 'screen'), { ...screen, visibility: isShown ? undefined : 'hidden' });
  const characters = Math.floor((width - 14) / MONO_11);
  const room = Math.min(ROWS, Math.floor((height - 8) / LINE));
  const lines = isShown ? wrapWords(shownOf(typed ?? ''), characters, room) : [];
  for (let row = 0; row < ROWS; row += 1) {
    const text = childOf(g, 'text', `prompt row-${row}`);
    setAttrs(text, { x: 22, y: top + 18 + row * LINE });
    setText(text, lines[row] ?? '');
  }
  const end = typed === undefined ? '$ '.length : (lines.at(-1)?.length ?? 0);
  setAttrs(childOf(g, 'rect', 'cursor'), {
    x: round(22 + Math.min(end, characters) * MONO_11),
    y: top + 8 + Math.max(0, lines.length - 1) * LINE,
    width: isShown ? 6 : 0,
    height: 12,
  });
}
