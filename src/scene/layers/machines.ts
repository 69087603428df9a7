/** Tanks: glass that is open above, where owner lines come in; and the plates on their feet. */
import type { MachineView } from '../../worker/protocol.ts';
import type { MachineGlyph, Speech } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { join, part, say, set } from '../layer.ts';
import { MONO_11, SANS_11, fit, fullest, sansWidth, wrapWords } from '../text.ts';

export const machines: Layer = {
  name: 'machines',
  draw: (root, frame) => join(root, 'machine', frame.machines, drawGlass),
};

export const rims: Layer = {
  name: 'rims',
  draw(root, frame) {
    const written = frame.machines.filter(({ detail }) => detail !== 'speck');
    join(root, 'plate', written, drawPlate);
  },
};

function mark(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail } = glyph;
  if (g.getAttribute('data-detail') !== detail) g.replaceChildren();
  set(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-role': machine.role,
    'data-detail': detail,
    'data-power': machine.isOn ? 'on' : 'off',
    'data-node': nodeState(glyph),
  });
}

function drawGlass(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail } = glyph;
  mark(g, glyph);
  const [width, height] = [round(box.width), round(box.height)];
  if (detail !== 'full' || machine.role === 'workstation') {
    const size = { width, height, rx: detail === 'full' ? 14 : 9 };
    set(part(g, 'rect', 'glass'), size);
    set(part(g, 'rect', 'rim'), size);
  } else {
    const walls = vessel(width, height);
    set(part(g, 'path', 'glass'), { d: `${walls}Z` });
    set(part(g, 'path', 'shine'), { d: `M7 26V${round(height * 0.62)}` });
    set(part(g, 'path', 'rim'), { d: walls });
  }
  if (machine.role === 'workstation') drawScreen(g, glyph);
}

const CORNER = 18;

/** Two walls with a lip each, and a floor. */
function vessel(width: number, height: number): string {
  const [side, low] = [round(width - CORNER), round(height - CORNER)];
  return (
    `M-5 0Q0 0 0 7V${low}Q0 ${height} ${CORNER} ${height}` +
    `H${side}Q${width} ${height} ${width} ${low}V7Q${width} 0 ${round(width + 5)} 0`
  );
}

function drawPlate(g: SVGGElement, glyph: MachineGlyph): void {
  const { box, machine, detail, speech } = glyph;
  mark(g, glyph);
  const isFull = detail === 'full';
  const isNarrow = box.width < (machine.role === 'workstation' ? 100 : 180);
  const edge = !isFull ? 8 : isNarrow ? 10 : 16;
  const room = box.width - 2 * edge;
  // On a tank's foot; above the laptop's screen.
  const isBelow = isFull && machine.role !== 'workstation';
  const y = isBelow ? round(box.height - 11) : isFull ? 23 : 16;
  const letter = isFull ? 7.4 : 6.4;
  const status = glyph.isPlain
    ? ''
    : statusWord(machine, speech, room - machine.name.length * letter - 12);
  const name = part(g, 'text', 'name');
  set(name, { x: edge, y });
  const left = room - (status === '' ? 0 : status.length * SANS_11 + 12);
  const text = fit(machine.name, left, letter);
  say(name, text);
  const word = part(g, 'text', 'status');
  set(word, { x: round(box.width - edge), y });
  say(word, status);
  const facts = part(g, 'text', 'facts');
  const start = text.length * letter + 12;
  set(facts, { x: round(edge + start), y });
  const { length } = glyph.facts;
  const ways = glyph.facts.map((_, index) => glyph.facts.slice(0, length - index).join('  '));
  const { reserved = [] } = glyph;
  const both = reserved.map((way) => [...glyph.facts, way].join('  '));
  // The dots of an address are narrower than `sansWidth` assumes.
  const slack = glyph.facts.includes(machine.ip) ? 14 : 0;
  const said = fullest([...both, ...reserved, ...ways, ''], left - start + slack);
  say(facts, said);
  const isNode = isBelow && machine.nodeStatus !== undefined;
  const hasRoom = status === '' && start + sansWidth(`${said} Node`) <= left;
  const kind = part(g, 'text', 'kind');
  set(kind, { x: round(box.width - edge), y });
  say(kind, isNode && hasRoom ? 'Node' : '');
}

function nodeState({ machine }: MachineGlyph): string {
  const status = machine.nodeStatus;
  if (status === undefined) return 'none';
  return status.startsWith('NotReady') ? 'not-ready' : status === 'Ready' ? 'ready' : 'cordoned';
}

/**
 * What `kubectl get nodes` says, and whether there is power: the two agree only after a while. A
 * healthy node needs no word.
 */
function statusWord(
  { nodeStatus = '', isOn, isCableCut }: MachineView,
  speech: Speech,
  room: number,
): string {
  const said = nodeStatus.split(',').filter((word) => word !== 'Ready');
  if (!isOn) said.push(speech.off);
  if (isCableCut) said.push(speech.cut);
  const last = said.at(-1) ?? '';
  const short = last === 'SchedulingDisabled' ? speech.cordoned : last;
  return last === '' ? '' : fullest([said.filter(Boolean).join(' · '), short], room);
}

const LINE = 15;
const ROWS = 5;

/** What was typed at a prompt, or where the browser is. */
const shownOf = (typed: string): string => (/^https?:/.test(typed) ? typed : `$ ${typed}`);

/** The learner's own machine: on its screen, what was typed last. */
function drawScreen(g: SVGGElement, { box, typed }: MachineGlyph): void {
  const top = 34;
  const [width, height] = [box.width - 28, box.height - top - 12];
  const isShown = height >= 28;
  const screen = { x: 14, y: top, width: round(width), height: round(Math.max(0, height)), rx: 7 };
  set(part(g, 'rect', 'screen'), { ...screen, visibility: isShown ? undefined : 'hidden' });
  const characters = Math.floor((width - 14) / MONO_11);
  const room = Math.min(ROWS, Math.floor((height - 8) / LINE));
  const lines = isShown ? wrapWords(shownOf(typed ?? ''), characters, room) : [];
  for (let row = 0; row < ROWS; row += 1) {
    const text = part(g, 'text', `prompt row-${row}`);
    set(text, { x: 22, y: top + 18 + row * LINE });
    say(text, lines[row] ?? '');
  }
  const end = typed === undefined ? '$ '.length : (lines.at(-1)?.length ?? 0);
  set(part(g, 'rect', 'cursor'), {
    x: round(22 + Math.min(end, characters) * MONO_11),
    y: top + 8 + Math.max(0, lines.length - 1) * LINE,
    width: isShown ? 6 : 0,
    height: 12,
  });
}
