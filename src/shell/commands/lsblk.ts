/** lsblk, as util-linux 2.39 prints it. A container sees its node's disks, with its own mount points. */
import { attachedDisksOf } from '../../host/block-devices/block-devices.ts';
import type { Process } from '../../host/index.ts';
import { mountsOf, runtimeOf } from '../../host/runtime/index.ts';
import { command, failWith, notSimulatedError } from '../command.ts';

interface BlockDevice {
  readonly name: string;
  readonly minor: number;
  readonly bytes: number;
  readonly isPartition?: true;
  readonly fileSystem?: string | undefined;
}

const defaultColumns = 'NAME,MAJ:MIN,RM,SIZE,RO,TYPE,MOUNTPOINTS';
const rightAligned = ['RM', 'SIZE', 'RO'];

function devicesOf({ machine }: Process): BlockDevice[] {
  const bytes = machine.description.diskBytes;
  const attached = [...attachedDisksOf(machine).values()].map((disk) => ({
    name: disk.deviceName,
    minor: 16 * ((disk.deviceName.codePointAt(disk.deviceName.length - 1) ?? 0) - 97),
    bytes: disk.bytes,
    fileSystem: disk.fileSystem?.type,
  }));
  return [
    { name: 'sda', minor: 0, bytes },
    { name: 'sda1', minor: 1, bytes: bytes - 2 ** 21, isPartition: true, fileSystem: 'ext4' },
    ...attached.toSorted((a, b) => a.minor - b.minor),
  ];
}

function formatSize(bytes: number): string {
  const [size, unit] = bytes >= 2 ** 40 ? [bytes / 2 ** 40, 'T'] : [bytes / 2 ** 30, 'G'];
  return `${Math.round(size * 10) / 10}${unit}`;
}

export const lsblk = command(
  'lsblk',
  { simulated: 'b,bytes d,nodeps l,list n,noheadings o,output= p,paths', noEffect: 'a,all' },
  function* (process, { operands, has, value }) {
    const mounts = mountsOf(process, runtimeOf(process.machine));
    const cellsOf = (device: BlockDevice): Readonly<Record<string, readonly string[]>> => {
      const path = `/dev/${device.name}`;
      const points = mounts.filter((mount) => mount.device === path).map(({ at }) => at);
      const branch = device.isPartition && !has('l') ? '└─' : '';
      return {
        NAME: [branch + (has('p') ? path : device.name)],
        'MAJ:MIN': [`  8:${device.minor}`],
        RM: ['0'],
        SIZE: [has('b') ? String(device.bytes) : formatSize(device.bytes)],
        RO: ['0'],
        TYPE: [device.isPartition ? 'part' : 'disk'],
        FSTYPE: [device.fileSystem ?? ''],
        MOUNTPOINT: points.slice(-1),
        MOUNTPOINTS: points.toReversed(),
      };
    };
    const all = devicesOf(process);
    const missing = operands.find((path) => !all.some(({ name }) => path === `/dev/${name}`));
    if (missing !== undefined) return failWith(process, `${missing}: not a block device`, 32);
    const isAsked = ({ name, isPartition }: BlockDevice): boolean =>
      operands.includes(`/dev/${name}`) ||
      (!(isPartition && has('d')) &&
        (operands.length === 0 || (isPartition === true && operands.includes('/dev/sda'))));
    const devices = all.filter(isAsked).map(cellsOf);
    const columns = (value('o') ?? defaultColumns)
      .replace(/^\+/, `${defaultColumns},`)
      .toUpperCase()
      .split(',');
    const unknown = columns.find((column) => devices[0]?.[column] === undefined);
    if (unknown !== undefined) throw notSimulatedError(`the column ${unknown}`);
    const rows = devices.flatMap((cells) => {
      const height = Math.max(1, ...columns.map((column) => cells[column]?.length ?? 0));
      return Array.from({ length: height }, (_, line) =>
        columns.map((column) => cells[column]?.[line] ?? ''),
      );
    });
    if (!has('n')) rows.unshift(columns);
    const widths = columns.map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
    const pad = (cell: string, i: number): string =>
      cell[rightAligned.includes(columns[i] ?? '') ? 'padStart' : 'padEnd'](widths[i] ?? 0);
    for (const row of rows) process.print(`${row.map(pad).join(' ').trimEnd()}\n`);
    return 0;
  },
);
