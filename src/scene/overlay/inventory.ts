/**
 * Draws a machine that is not a node yet: its operating system settings at the bottom, and above
 * them a tile for each package that a node needs, empty until it is installed.
 */
import type {
  InventoryView,
  MachineView,
  PackageView,
  SettingView,
} from '../../worker/protocol.ts';
import type { MachineGlyph, Shape } from '../frame.ts';
import type { Box } from '../geometry.ts';
import {
  countdown,
  fitText,
  flow,
  rect,
  statusIcon,
  type Status,
  text,
  widthOf,
} from './shapes.ts';
import type { OverlayMessages } from './messages.ts';

/** Whether no cluster component runs on a machine, so that its box can show its inventory. */
export const isBare = ({ inventory, nodeStatus, components }: MachineView): boolean =>
  inventory !== undefined &&
  nodeStatus === undefined &&
  components.every(({ name }) => name === 'containerd' || name === 'kubelet');

const PACKAGE_STATUS: Readonly<Record<PackageView['state'], Status>> = {
  absent: 'void',
  fetching: 'busy',
  installed: 'good',
  running: 'good',
  stopped: 'warn',
  restarting: 'warn',
  'no-cri': 'bad',
};

const settingStatus = ({ isFit }: SettingView): Status => (isFit ? 'good' : 'warn');

/** Returns the inventory's shapes, in as much detail as the box has room for. */
export function inventoryShapes(
  { machine, box, detail }: MachineGlyph,
  messages: OverlayMessages,
): Shape[] {
  const { inventory } = machine;
  if (inventory === undefined || !machine.isOn) return [];
  const pad = box.width > 200 && box.height > 120 ? 14 : box.width > 150 ? 7 : 4;
  const [top, foot] = detail === 'full' ? [4, 28] : [22, 3];
  const room = {
    x: box.x + pad,
    y: box.y + top,
    width: box.width - 2 * pad,
    height: box.height - top - foot,
  };
  return (
    fullLayout(inventory, room, messages) ??
    listLayout(inventory, room, messages) ??
    iconLayout(inventory, room)
  );
}

const LINE = 20;
const TILE = 42;
const GAP = 6;

function fullLayout(
  inventory: InventoryView,
  room: Box,
  messages: OverlayMessages,
): Shape[] | undefined {
  const { settings, packages, system } = inventory;
  const height = (settings.length + 1) * LINE + 14;
  const ground = { ...room, y: room.y + room.height - height - GAP, height };
  const columns = ground.y - room.y >= packages.length * (TILE + GAP) ? 1 : 2;
  const width = (room.width + GAP) / columns - GAP;
  if (width < 120 || ground.y - room.y < (packages.length / columns) * (TILE + GAP))
    return undefined;
  const lineAt = (row: number, x: number) => ({ x: room.x + x, y: ground.y + 17 + row * LINE });
  return [
    rect('ground', ground, 10),
    text(
      'strong',
      lineAt(0, 10),
      fitText([system, system.replace(/ (\(.*|LTS)/, '')], room.width - 20),
    ),
    ...settings.flatMap((setting, i) => [
      statusIcon(settingStatus(setting), lineAt(i + 1, 14)),
      text(
        setting.isFit ? 'soft' : 'warn',
        lineAt(i + 1, 26),
        fitText([messages.setting(setting), setting.name], room.width - 30),
      ),
    ]),
    ...packages.flatMap((each, i) => {
      const x = room.x + (i % columns) * (width + GAP);
      const y = ground.y - (Math.floor(i / columns) + 1) * (TILE + GAP);
      return tile(each, { x, y, width, height: TILE }, messages);
    }),
  ];
}

function tile(item: PackageView, box: Box, messages: OverlayMessages): Shape[] {
  const { name, state, wait, isHeld } = item;
  const status = PACKAGE_STATUS[state];
  const at = (x: number, y: number) => ({ x: box.x + x, y: box.y + y });
  const version = item.version.replace(/-.*/, '');
  const beside = box.width - 42 - widthOf(name, 'mono');
  return [
    rect(`tile ${status}`, box, 10),
    wait === undefined ? statusIcon(status, at(14, 21)) : countdown(at(14, 21), 5, wait),
    text(state === 'absent' ? 'mono soft' : 'mono strong', at(26, 13), name),
    text('soft', at(26, 29), fitText([messages.packageStates[state]], box.width - 30)),
    text(
      'soft end',
      at(box.width - 10, 13),
      fitText([isHeld ? `${version} · ${messages.held}` : version, version, ''], beside),
    ),
  ];
}

/** Returns the medium layout: packages as small tiles, with the settings' names below. */
function listLayout(
  { packages, settings, system }: InventoryView,
  room: Box,
  messages: OverlayMessages,
): Shape[] | undefined {
  const isLow = room.height < 100;
  const [height, line] = isLow ? [17, 14] : [20, 16];
  // Two columns; containerd has the longest name.
  const first = Math.max(74, (room.width - 4) / 2);
  const second = Math.max(56, room.width - 4 - first);
  const tiles = flow(
    packages.map((_, i) => (i % 2 === 0 ? first : second)),
    room,
    height,
    { x: 3, y: 3 },
  );
  // A tick beside the word `swap` alone would suggest that swap is on.
  const labels = settings.map((each) =>
    each.name === 'swap' ? messages.setting(each) : each.name,
  );
  const y = (tiles.at(-1)?.y ?? room.y) + height + (isLow ? 2 : 6);
  const below = { ...room, y, height: room.y + room.height - y };
  const names = flow(
    labels.map((label) => widthOf(label) + 15),
    below,
    line,
    { x: 3, y: 0 },
  );
  if (tiles.length + names.length < packages.length + settings.length) return undefined;
  const end = (names.at(-1)?.y ?? y) + line;
  const spare = room.y + room.height - end;
  // The list sits at the bottom, above the system's name if there is room for that.
  const hasSystem = spare >= line + 4;
  const sunk = hasSystem ? spare - line - 4 : spare / 2;
  const named = (name: string, status: Status, box: Box): Shape[] => {
    const middle = box.y + sunk + box.height / 2;
    return [
      statusIcon(status, { x: box.x + 8, y: middle }),
      text(status === 'good' ? '' : status, { x: box.x + 15, y: middle }, name),
    ];
  };
  return [
    ...packages.flatMap(({ name, state }, i) => {
      const box = tiles[i] as Box;
      const status = PACKAGE_STATUS[state];
      return [rect(`tile ${status}`, { ...box, y: box.y + sunk }, 6), ...named(name, status, box)];
    }),
    ...settings.flatMap((each, i) => named(labels[i] ?? '', settingStatus(each), names[i] as Box)),
    text(
      'soft',
      { x: room.x + 4, y: end + sunk + 10 },
      hasSystem ? fitText([system], room.width - 4) : '',
    ),
  ];
}

/** Returns the smallest layout: an icon per item, and the name of the first problem. */
function iconLayout({ packages, settings }: InventoryView, room: Box): Shape[] {
  const all = [
    ...settings.map((each) => ({ name: each.name, status: settingStatus(each) })),
    ...packages.map(({ name, state }) => ({ name, status: PACKAGE_STATUS[state] })),
  ];
  const step = Math.min(16, room.width / all.length);
  const y = room.y + room.height / 2;
  const problem = all.find(({ status }) => status !== 'good');
  return [
    ...all.map(({ status }, i) => statusIcon(status, { x: room.x + 4 + i * step, y: y - 7 })),
    text(
      problem?.status ?? '',
      { x: room.x, y: y + 6 },
      fitText([problem?.name ?? ''], room.width),
    ),
  ];
}
