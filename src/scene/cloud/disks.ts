/** Places the provider's disks: on their node, or else on their zone's shelf. */
import { type DiskView, diskSizeText } from '../../worker/protocol.ts';
import type { DiskGlyph } from '../frame.ts';
import type { Box } from '../geometry.ts';
import { fitText, widthOf } from '../overlay/shapes.ts';
import type { CloudMessages } from './messages.ts';

export const DISK_HEIGHT = 18;
/** The width of a disk's icon, with the padding on both sides of its text. */
const ICON = 28;
const GAP = 4;

/** Returns a disk's texts, longest first. */
export function diskTexts(
  { bytes, claim = '', state }: DiskView,
  messages: CloudMessages,
): string[] {
  const [size, word] = [
    diskSizeText(bytes),
    state === 'attached' ? '' : messages.diskStates[state],
  ];
  return [
    [`${messages.disk} ${size}`, claim, word],
    [claim || size, word],
    [`${messages.disk} ${size}`, word],
    [word || size],
    [size],
  ].map((parts) => parts.filter(Boolean).join(' · '));
}

/** Lays disks out in a row. Those that would be narrower than their icon overlap. */
export function placeDisks(
  disks: readonly DiskView[],
  row: Box,
  messages: CloudMessages,
): DiskGlyph[] {
  const step = (row.width + GAP) / disks.length;
  let { x } = row;
  return disks.map((disk) => {
    const variants = diskTexts(disk, messages);
    const room = step - GAP - ICON;
    const text = room < widthOf(variants.at(-1) ?? '') ? '' : fitText(variants, room);
    const box = { ...row, x, width: text === '' ? ICON - 8 : ICON + widthOf(text) };
    x += Math.min(step, box.width + GAP);
    return { key: disk.volume ?? `disk/${disk.id}`, box, text, state: disk.state };
  });
}
