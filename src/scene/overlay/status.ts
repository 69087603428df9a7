/**
 * Status texts on a machine box: why its Node is NotReady, and what a small box has no room for.
 */
import type { MachineView } from '../../worker/protocol.ts';
import type { MachineGlyph, Shape } from '../frame.ts';
import { type EtcdMember, roleClass } from './quorum.ts';
import { fitText, rect, text, widthOf } from './shapes.ts';
import type { OverlayMessages } from './messages.ts';

/** Returns why a Node is NotReady, and the settings that a node still needs for Pod networking. */
function machineProblems(
  { notReady, inventory, nodeStatus }: MachineView,
  messages: OverlayMessages,
): string[] {
  const lacking = (nodeStatus === undefined ? [] : (inventory?.settings ?? [])).filter(
    ({ name, isFit }) => !isFit && /swap|ip_forward|br_netfilter/.test(name),
  );
  return [
    ...(notReady ? [messages.notReady[notReady.cause]] : []),
    ...lacking.map(messages.setting),
  ];
}

/** Returns variants of a machine's problem text, longest first. Empty if there is no problem. */
function problemVariants(
  { machine, messages: { off, cut, cordoned }, isPlain }: MachineGlyph,
  messages: OverlayMessages,
): string[] {
  const { isOn, isCableCut, notReady, nodeStatus } = machine;
  const problems = machineProblems(machine, messages);
  const [cause, ...others] = problems;
  const hardware = !isOn ? [off] : isCableCut ? [cut] : [];
  const plate = isPlain
    ? [...hardware, ...(nodeStatus?.includes('Disabled') ? [cordoned] : [])]
    : [];
  const variants = notReady
    ? [
        [...plate, `NotReady: ${cause}`, ...others],
        ...(isPlain ? [] : [problems]),
        [...plate, `NotReady: ${cause}`],
        plate.length > 0 ? [...plate, 'NotReady'] : [cause],
        [plate[0] ?? 'NotReady'],
      ]
    : [[...plate, ...problems]];
  return variants.map((variant) => variant.join(' · ')).filter(Boolean);
}

/** Returns the status tag on the top edge of a machine box. */
export function tagShapes(glyph: MachineGlyph, messages: OverlayMessages): Shape[] {
  const { box, machine } = glyph;
  const words = fitText(problemVariants(glyph, messages), box.width - 16);
  if (words === '') return [];
  const tone = machine.notReady || !machine.isOn || machine.isCableCut ? 'bad' : 'warn';
  const width = widthOf(words) + 16;
  const x = box.x + box.width / 2;
  return [
    rect(`tile ${tone}`, { x: x - width / 2, y: box.y - 13, width, height: 18 }, 9),
    text(`middle ${tone}`, { x, y: box.y - 4 }, words),
  ];
}

/** Returns the etcd member's role and term, for a box too small for components. */
export function memberShapes(
  { box }: MachineGlyph,
  { role, raft }: EtcdMember,
  messages: OverlayMessages,
): Shape[] {
  const at = (y: number) => ({ x: box.x + 8, y: box.y + y });
  const term =
    raft === undefined
      ? []
      : [`${messages.term(raft.term)} · #${raft.lastIndex}`, messages.term(raft.term)];
  return [
    text(
      `strong ${roleClass(role)}`,
      at(27),
      fitText([`etcd ${messages.roles[role]}`, messages.roles[role]], box.width - 12),
    ),
    text('soft', at(41), fitText(term, box.width - 12)),
  ];
}
