/** Draws a kubeadm run: its steps on a line, and below them one step's purpose and outputs. */
import type { KubeadmRun, KubeadmStep } from '../../worker/protocol.ts';
import { type ViewState, type Figure, machineKey, type Shape } from '../frame.ts';
import type { Box } from '../geometry.ts';
import {
  squareAround,
  circle,
  countdown,
  fitText,
  flow,
  line,
  path,
  rect,
  statusIcon,
  type Status,
  text,
  widthOf,
  wrapText,
} from './shapes.ts';
import type { OverlayMessages } from './messages.ts';

/** Returns a step's key. The inspector treats it as the machine. */
export const stepKey = (machine: string, step: string): string =>
  `${machineKey(machine)}/step/${step}`;

/** Returns a step's title. */
export const stepTitle = (
  { command }: KubeadmRun,
  name: string,
  messages: OverlayMessages,
): string => (command === 'join' ? messages.joinSteps[name] : undefined) ?? name;

const STEP_STATUS: Readonly<Record<KubeadmStep['state'], Status>> = {
  ahead: 'void',
  running: 'busy',
  done: 'good',
  failed: 'bad',
};

/** The spacing of steps. Closer than `named`, only the current step's name is shown. */
const PITCH = { named: 66, most: 150 };

export function kubeadmFigures(
  machine: string,
  run: KubeadmRun,
  room: Box,
  { hovered, focused, selected }: ViewState,
  messages: OverlayMessages,
): Figure[] {
  const { steps } = run;
  const [pointed] = [hovered, focused, selected].flatMap((key) =>
    steps.filter(({ name }) => key === stepKey(machine, name)),
  );
  const shown =
    pointed ??
    steps.find(
      ({ name, state }) =>
        name === run.current &&
        state !== 'ahead' &&
        (state !== 'done' || run.state !== 'done' || run.isPartial),
    );
  const pitch = Math.min(PITCH.most, room.width / steps.length);
  const lines = pitch < PITCH.most ? 2 : 1;
  const isNamed = pitch >= PITCH.named && room.height >= 90 + lines * 12;
  const radius = Math.min(8, pitch / 2 - 3);
  const stepFigures = steps.map((step, i): Figure => {
    const at = { x: room.x + i * pitch + radius + 1, y: room.y + 30 };
    const status = STEP_STATUS[step.state];
    const wait = step.name === run.current ? run.wait : undefined;
    const names = isNamed ? wrapText(stepTitle(run, step.name, messages), pitch - 2, lines) : [];
    const next = steps[i + 1];
    const thread = next?.state === 'ahead' ? 'thread dashed' : 'thread good';
    const shapes = [
      rect('reach', { x: at.x - 12, y: at.y - 12, width: pitch, height: isNamed ? 48 : 24 }, 0),
      ...(next
        ? [line(thread, { ...at, x: at.x + radius }, { ...at, x: at.x + pitch - radius })]
        : []),
      wait === undefined ? circle(`tile ${status}`, at, radius) : countdown(at, radius, wait),
      ...(step.state === 'ahead' ? [] : [statusIcon(status, at)]),
      ...names.map((name, row) =>
        text(step === shown ? '' : 'soft', { x: at.x - radius - 1, y: at.y + 18 + row * 12 }, name),
      ),
    ];
    return { key: stepKey(machine, step.name), box: squareAround(at, radius), shapes };
  });
  const head = isNamed ? 49 + lines * 12 : 44;
  const below = { ...room, y: room.y + head, height: room.height - head };
  const shapes = [
    ...heading(machine, run, shown, room, messages),
    ...details(run, shown, below, messages),
  ];
  return [{ key: 'kubeadm', shapes }, ...stepFigures];
}

function heading(
  machine: string,
  run: KubeadmRun,
  step: KubeadmStep | undefined,
  room: Box,
  messages: OverlayMessages,
): Shape[] {
  const title = `kubeadm ${run.command}`;
  const left = widthOf(title, 'mono title') + 12;
  const count = step && !run.isPartial ? `${run.steps.indexOf(step) + 1}/${run.steps.length} ` : '';
  const which = step && count + stepTitle(run, step.name, messages);
  const variants = which === undefined ? [machine] : [`${machine}  ·  ${which}`, which];
  const y = room.y + 8;
  return [
    text('mono title', { x: room.x, y }, title),
    text('soft', { x: room.x + left, y }, fitText(variants, room.width - left)),
  ];
}

/** Describes a step's failure, wait or purpose. Without a step, summarizes the whole run. */
export function describeStep(
  run: KubeadmRun,
  step: KubeadmStep | undefined,
  messages: OverlayMessages,
): string {
  if (step === undefined) {
    const count = (made: 'files' | 'objects') =>
      new Set(run.steps.flatMap((each) => each[made])).size;
    return run.state === 'done' ? messages.made(count('files'), count('objects')) : '';
  }
  if (step.name !== run.current) return messages.step(run.command, step.name);
  if (step.state === 'failed') return run.problem ?? messages.interrupted;
  return run.awaited === undefined
    ? messages.step(run.command, step.name)
    : messages.waitingFor(run.awaited);
}

function details(
  run: KubeadmRun,
  step: KubeadmStep | undefined,
  room: Box,
  messages: OverlayMessages,
): Shape[] {
  const isFailed = step?.state === 'failed';
  const look = isFailed ? 'bad' : room.width > 700 ? 'large' : '';
  const most = isFailed ? Math.floor(room.height / 15) : 2;
  const lines = wrapText(describeStep(run, step, messages), room.width, most, look);
  const taken = lines.length * 15 + 6;
  const rest = { ...room, y: room.y + taken, height: room.height - taken };
  return [
    ...lines.map((words, i) => text(look, { x: room.x, y: room.y + 7 + i * 15 }, words)),
    ...(step === undefined ? [] : chips(step, rest)),
  ];
}

const CHIP = 19;
/** The objects that are listed first, since the last chips may not fit. */
const WORKLOAD = /^(Deployment|DaemonSet|Service)\//;

/** Draws a step's outputs: files with a folded corner, objects and images rounded. */
function chips({ files, objects, images }: KubeadmStep, room: Box): Shape[] {
  const names = [
    ...fileNames(files),
    ...objects.toSorted((a, b) => Number(WORKLOAD.test(b)) - Number(WORKLOAD.test(a))),
    ...images.map((each) => each.replace(/.*\//, '')),
  ];
  const papers = names.length - objects.length - images.length;
  // Leave room on the right for the count of hidden items.
  const width = room.width - 26;
  const labels = names.map((name) => fitText([name], width - 14, 'mono'));
  const widths = labels.map((label) => widthOf(label, 'mono') + 14);
  const boxes = flow(widths, { ...room, width }, CHIP, { x: 5, y: 4 });
  const shapes = boxes.flatMap((box, i) => [
    i < papers
      ? path(
          'tile',
          box,
          `h${Math.round(box.width) - 6}l6 6v${CHIP - 6}h-${Math.round(box.width)}z`,
        )
      : rect('tile', box, CHIP / 2),
    text('mono', { x: box.x + 7, y: box.y + CHIP / 2 }, labels[i] ?? ''),
  ]);
  const last = boxes.at(-1);
  if (last === undefined || boxes.length === names.length) return shapes;
  const at = { x: last.x + last.width + 5, y: last.y + CHIP / 2 };
  return [...shapes, text('soft', at, `+${names.length - boxes.length}`)];
}

/** Shortens paths: drops the common directory, and merges a certificate with its key. */
function fileNames(paths: readonly string[]): string[] {
  const isPair = (file: string) =>
    /\.(crt|key)$/.test(file) &&
    ['crt', 'key'].every((end) => paths.includes(file.slice(0, -3) + end));
  const names = paths.map((file) => (isPair(file) ? `${file.slice(0, -3)}crt+key` : file));
  return [...new Set(names)].map((file) => file.replace(/^\/etc\/kubernetes\/(pki\/)?/, ''));
}
