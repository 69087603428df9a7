/** Composes the frame of the world `cloud`: the usual one, with its nodes in zones, and with disks. */
import { type MachineView, providerIn, type ProviderView } from '../../worker/protocol.ts';
import { compose } from '../compose.ts';
import type { DiskGlyph, Figure, Frame, MachineGlyph, Overlay } from '../frame.ts';
import { machineKey, type Viewport, type ViewState } from '../frame.ts';
import { type Box, centreOf, overlaps } from '../geometry.ts';
import { type MachineBox, ZOOM_BUTTONS } from '../machine-boxes.ts';
import { DISK_ROW, footerHeight } from '../machine-contents.ts';
import type { SceneModel } from '../model.ts';
import { fitText, path, rect, text, widthOf } from '../overlay/shapes.ts';
import { DISK_HEIGHT, placeDisks } from './disks.ts';
import type { CloudMessages } from './messages.ts';
import { createZoneLayout, SHELF, ZONE_PAD } from './zone-layout.ts';

export function composeCloud(
  model: SceneModel,
  viewport: Viewport,
  viewState: ViewState,
  messages: CloudMessages,
): Frame {
  const provider = providerIn(model.machines);
  if (provider === undefined) return compose(model, viewport, viewState);
  const base = viewState.overlay;
  const disksOn = (name: string) => provider.disks.filter(({ machine }) => machine === name);
  const otherHeight = (each: MachineBox): number => base?.heightIn?.(each) ?? 0;
  const overlay: Overlay = {
    placeMachines: () => undefined,
    share: (_, { ownerArea }) => ({ ownerArea, finish: (frame) => frame }),
    ...base,
    placeNodes: createZoneLayout(provider.zones),
    heightIn: (each) => otherHeight(each) + (disksOn(each.machine.name).length > 0 ? DISK_ROW : 0),
  };
  const frame = compose(withComingMachines(model, provider), viewport, { ...viewState, overlay });
  const exists = ({ machine }: MachineGlyph): boolean => model.machines.has(machine.name);
  const coming = frame.machines.filter((each) => !exists(each));
  const isComing = (key: string): boolean =>
    coming.some(({ machine }) => key === `drop/${machine.name}`);
  const machines = frame.machines
    .filter(exists)
    .map((each) => describeMachine(each, model, messages));
  const figures = [
    ...coming.map((each) => comingFigure(each, messages)),
    ...machines.flatMap((each) => providerFigures(each, frame, messages)),
  ];
  const disks: DiskGlyph[] = machines.flatMap((glyph) => {
    const { box, machine, detail } = glyph;
    const machineBox = { ...glyph, port: box, trunkY: 0, riserX: 0 };
    const below = detail === 'full' ? footerHeight(glyph) + otherHeight(machineBox) : 0;
    const y = box.y + box.height - below - DISK_HEIGHT - 2;
    const own = disksOn(machine.name);
    // A low box has only the icons, beside its Pods' dots.
    const width = detail === 'full' || box.height >= 64 ? box.width - 16 : 22 * own.length;
    const row = { x: box.x + box.width - 8 - width, y, width, height: DISK_HEIGHT };
    return placeDisks(own, row, messages);
  });
  for (const [zone, box] of frame.zones ?? []) {
    const detached = provider.disks.filter(
      (each) => each.zone === zone && !model.machines.has(each.machine ?? ''),
    );
    const isEmpty = !frame.machines.some(({ machine }) => machine.zone === zone);
    const { figure, shelf } = zoneFigure(zone, box, isEmpty, messages);
    figures.push(figure);
    disks.push(...placeDisks(detached, shelf, messages));
  }
  const places = new Map([...disks.map(({ key, box }) => [key, box] as const), ...frame.places]);
  for (const { machine } of coming) places.delete(machineKey(machine.name));
  const wires = frame.wires.filter(({ key }) => !isComing(key));
  return { ...frame, machines, wires, places, cloud: { figures, disks } };
}

/** Gives a machine its room as soon as the pool has ordered it. A new node is not yet a broken one. */
function withComingMachines(model: SceneModel, { coming }: ProviderView): SceneModel {
  const machines = new Map(model.machines);
  const blank = {
    role: 'worker',
    ip: '',
    isOn: true,
    isCableCut: false,
    taints: [],
    components: [],
    pool: { phase: 'Creating', revision: 0, isOutdated: false },
  } as const;
  for (const { name, zone } of coming) machines.set(name, { ...blank, name, zone });
  for (const [name, { notReady: _, ...machine }] of model.machines)
    if (machine.pool?.phase === 'Creating') machines.set(name, machine);
  return { ...model, machines };
}

/** Whether a control plane's components are beside its name. */
const isThinBar = ({ detail, box, plateTaken }: MachineGlyph): boolean =>
  detail === 'bar' && box.height < 30 && Boolean(plateTaken);

/** Replaces a machine's address, which nobody needs here, with its phase and its revision. */
function describeMachine(
  glyph: MachineGlyph,
  model: SceneModel,
  messages: CloudMessages,
): MachineGlyph {
  const { ip, pool, provider } = glyph.machine;
  const isReplacing = [...model.machines.values()].some(
    (each: MachineView) => each.pool?.isOutdated,
  );
  const facts = [
    ...(pool && isReplacing ? [messages.revision(pool.revision)] : []),
    ...(provider && glyph.detail !== 'full' && !isThinBar(glyph)
      ? messages.provider.slice(-1)
      : []),
    ...glyph.facts.filter((fact) => fact !== ip),
  ];
  const phase = pool?.phase ?? 'Running';
  return { ...glyph, facts, ...(phase !== 'Running' && { phase: messages.phases[phase] }) };
}

function comingFigure({ key, box, machine }: MachineGlyph, messages: CloudMessages): Figure {
  const { x, y } = centreOf(box);
  return {
    key: `coming/${key}`,
    shapes: [
      rect('coming', box, 12),
      text('name middle', { x, y: y - 8 }, machine.name),
      text('phase middle', { x, y: y + 8 }, fitText([messages.phases.Creating], box.width - 6)),
    ],
  };
}

/** Says who runs the control plane: at the top of its box, or beside a bar that has no room for it. */
function providerFigures(glyph: MachineGlyph, frame: Frame, messages: CloudMessages): Figure[] {
  const { machine, box, detail } = glyph;
  if (machine.provider === undefined || (detail !== 'full' && !isThinBar(glyph))) return [];
  const top = Math.min(
    ...frame.components.map((each) => (overlaps(each.box, box) ? each.box.y : Infinity)),
  );
  const x = box.x + box.width + 8;
  const beside = fitText([...messages.provider, ''], frame.bounds.width - ZOOM_BUTTONS.width - x);
  const at = { x: centreOf(box).x, y: box.y + (top - box.y >= 22 ? 12 : -7) };
  const shape =
    detail === 'full'
      ? text('provider middle', at, fitText(messages.provider, box.width - 8))
      : text('provider', { x, y: centreOf(box).y }, beside);
  return [{ key: 'provider', shapes: [shape] }];
}

/** Returns a zone's outline with its name, and the room on its shelf between the first cable and that name. */
function zoneFigure(
  zone: string,
  box: Box,
  isEmpty: boolean,
  messages: CloudMessages,
): { figure: Figure; shelf: Box } {
  const { x, y, width, height } = box;
  const name = fitText([messages.zone(zone), zone], width / 2);
  const middle = y + height - SHELF / 2;
  const right = x + width - 2 * ZONE_PAD;
  const shapes = [
    // Like a machine, it is open at the top, where the owners' lines enter.
    path(
      'outline',
      { x, y: y + 8 },
      `v${height - 16}q0 8 8 8h${width - 16}q8 0 8-8v${16 - height}`,
    ),
    path(
      'shelf',
      { x, y: y + height - SHELF + 1 },
      `v${SHELF - 9}q0 8 8 8h${width - 16}q8 0 8-8v${9 - SHELF}z`,
    ),
    text('zone-name end', { x: right, y: middle }, name),
    ...(isEmpty ? [text('soft middle', centreOf(box), messages.noNodes)] : []),
  ];
  const left = x + ZONE_PAD + 30;
  const shelf = {
    x: left,
    y: middle - DISK_HEIGHT / 2,
    width: right - widthOf(name) - 6 - left,
    height: DISK_HEIGHT,
  };
  return { figure: { key: `zone/${zone}`, shapes }, shelf };
}
