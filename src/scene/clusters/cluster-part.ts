/** One cluster's part of the frame, and the sizes that all parts share. */
import type { Frame } from '../frame.ts';
import type { Box } from '../geometry.ts';
import type { MachineBox } from '../machine-boxes.ts';
import type { ClusterModel } from './split.ts';

/** The lists of a frame that are joined from its parts. */
export type Glyphs = Pick<
  Frame,
  | 'machines'
  | 'components'
  | 'pods'
  | 'groups'
  | 'dots'
  | 'owners'
  | 'services'
  | 'cards'
  | 'lines'
  | 'notes'
  | 'figures'
>;

export interface ClusterPart extends ClusterModel {
  readonly outline: Box;
  readonly glyphs: Glyphs;
  readonly machineBoxes: readonly MachineBox[];
  /** The space for its objects, if it has none to show. */
  readonly vacancy: Box | undefined;
}

/** The space between an outline and its contents. The cables run in the space at the bottom. */
export const PADDING = { side: 12, top: 24, bottom: 22 };
/** An outline narrower than this has short tags. */
export const NARROW_OUTLINE = 350;
/** The distance from the bottom of a machine to the trunk cable. */
export const CABLE = 15;
/** The x of the cable that joins the trunks. */
export const RISER_X = 8;
