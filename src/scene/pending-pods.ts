/** Places unscheduled Pods in the free space beside the owners, where no machine has to move. */
import type { PodView } from '../worker/protocol.ts';
import type { NoteGlyph, PodGlyph } from './frame.ts';
import { boundingBox, type Box } from './geometry.ts';
import { DENSE, type FaceOf, LARGE, MEDIUM, type PodForm } from './pod-face.ts';
import { gridWidth, placeGrid } from './pod-grid.ts';

const GAP = 12;
/** More Pods than this are counted in a note. */
export const MAX_PENDING = 12;
/** The room that the "+3 Pending" note needs. */
export const NOTE_WIDTH = 92;

/** The Pods that are shown beside the owners, and the width that they take with their note. */
export interface PendingPlan {
  readonly shown: readonly PodView[];
  readonly hidden: number;
  readonly form: PodForm;
  readonly width: number;
}

/** Returns as many Pods as fit a room, in the form of the scheduled Pods or a more compact one. */
export function planPending(
  pods: readonly PodView[],
  usual: PodForm,
  room: Pick<Box, 'width' | 'height'>,
  faceOf: FaceOf,
): PendingPlan {
  const forms =
    usual === LARGE ? [LARGE, MEDIUM, DENSE] : usual === MEDIUM ? [MEDIUM, DENSE] : [usual];
  for (let count = Math.min(MAX_PENDING, pods.length); count > 0; count -= 1) {
    const [shown, hidden] = [pods.slice(0, count), pods.length - count];
    for (const form of forms) {
      const width =
        gridWidth(shown, form, room.height, faceOf) + GAP + (hidden > 0 ? NOTE_WIDTH : 0);
      if (width <= room.width) return { shown, hidden, form, width };
    }
  }
  return { shown: [], hidden: pods.length, form: usual, width: pods.length > 0 ? NOTE_WIDTH : 0 };
}

/** Places the Pods at the bottom right of a room, next to the owners, with the note on their left. */
export function placePendingPods(
  { shown, hidden, form }: PendingPlan,
  room: Box,
  faceOf: FaceOf,
): { readonly pods: PodGlyph[]; readonly notes: NoteGlyph[] } {
  const width = room.width - GAP - (hidden > 0 ? NOTE_WIDTH : 0);
  const placed = placeGrid(shown, form, { x: 0, y: 0, width, height: room.height }, faceOf) ?? [];
  const taken =
    placed.length > 0 ? boundingBox(placed.map(({ box }) => box)) : { width: -GAP, height: 0 };
  const [x, y] = [room.x + room.width - GAP - taken.width, room.y + room.height - taken.height];
  const at = { x: x - NOTE_WIDTH, y: room.y + room.height - 11 };
  return {
    pods: placed.map((each) => ({
      ...each,
      box: { ...each.box, x: x + each.box.x, y: y + each.box.y },
    })),
    notes: hidden > 0 ? [{ key: 'waiting', at, text: `+${hidden} Pending` }] : [],
  };
}
