/** A frame: everything that the layers draw, with its place. Plain data, made by `compose`. */
import type {
  CardView,
  ComponentView,
  Flight,
  DisplayState,
  MachineView,
  OwnerView,
  PodView,
  ServiceView,
} from '../worker/protocol.ts';
import type { Box, Point, Route } from './geometry.ts';
import type { Layer } from './layer.ts';
import type { SceneModel } from './model.ts';
import type { Tank } from './tanks.ts';

/** What is looked at: the stage's size in pixels, and the part of the picture in view. */
export interface Viewport {
  readonly width: number;
  readonly height: number;
  /** Camera scale. */
  readonly scale: number;
  /** What of the picture is in view, in the picture's own pixels. */
  readonly view: Box;
}

/** The few words on the stage that are the page's, not Kubernetes': in the reader's language. */
export interface Speech {
  /** A machine without power. */
  readonly off: string;
  /** One whose cable is cut. */
  readonly cut: string;
  readonly cordoned: string;
  readonly allReady: string;
  readonly notReady: string;
  /** Revisions that are scaled to nothing: `2 old`. */
  readonly old: string;
  /** Says that a share of a node is reserved by requests: `65% reserved`. */
  readonly reserved: (share: string) => string;
  readonly memory: string;
  /** What one looks at, as long as nothing of one's own is there: a line each. */
  readonly first: (computers: number) => readonly string[];
}

/** What the learner points at: keys of marks (a uid, `machine/NAME`, `component/MACHINE/NAME`). */
export interface Attention {
  readonly selected?: string | undefined;
  readonly hovered?: string | undefined;
  readonly focused?: string | undefined;
  /** What a lesson points at. */
  readonly cued?: readonly string[];
  /** What shows all that it has: a machine (by name) its system Pods, `cards`, `floats`. */
  readonly unfolded: ReadonlySet<string>;
  readonly speech: Speech;
  /** Without it there are no cards. */
  readonly shelf?: Shelf | undefined;
  readonly overlay?: Overlay | undefined;
}

/** What comes to the page with the first bare machine, run of kubeadm, NotReady Node or Raft. */
export interface Overlay {
  /** Undefined: as always. */
  placeTanks(machines: readonly MachineView[], field: Box): Tank[] | undefined;
  /** Whether it takes the room beside the workers, where cards would lie. */
  needsSide(model: SceneModel): boolean;
  /** Takes its part of the sky. Gives what is left, if anything, and what adds its figures. */
  share(
    model: SceneModel,
    rooms: SkyRooms,
    attention: Attention,
  ): { readonly sky: Box | undefined; finish(frame: Frame): Frame };
}

/** The room above the tanks: all of it, and the part over the workers. */
export interface SkyRooms {
  readonly sky: Box;
  readonly workers: Box;
  readonly tanks: readonly Tank[];
  /** Nothing of the learner's is in it. */
  readonly isEmpty: boolean;
}

/** An element of SVG with its attributes. */
export interface Shape {
  readonly tag: string;
  readonly words?: string;
  readonly [attribute: string]: string | number | undefined;
}

/** Shapes that change together. One that has a box can be pointed at. */
export interface Figure {
  readonly key: string;
  readonly shapes: readonly Shape[];
  readonly box?: Box;
}

/** What comes to the page with the first card. */
export interface Shelf {
  place(
    model: SceneModel,
    room: Box,
    sky: {
      /** Of the upper rank. */
      readonly top: number;
      /** Whether all cards are to be seen, however many there are. */
      readonly isOpen: boolean;
      readonly owners: readonly OwnerGlyph[];
      readonly services: readonly ServiceGlyph[];
    },
  ): { readonly cards: readonly CardGlyph[]; readonly notes: readonly NoteGlyph[] };
  lines(
    model: SceneModel,
    cards: readonly CardGlyph[],
    places: ReadonlyMap<string, Box>,
    attention: Attention,
  ): readonly LineGlyph[];
  readonly layer: Layer;
}

/** How much of a tank is drawn: all of it, or its name and dots. */
export type TankDetail = 'full' | 'mini' | 'speck';

/** A tank too low for a floor: what the cluster itself runs in it is not told. */
export const isLow = (box: Box): boolean => box.height < 178;

export interface MachineGlyph {
  readonly key: string;
  readonly box: Box;
  readonly detail: TankDetail;
  readonly machine: MachineView;
  readonly speech: Speech;
  /** Heights of the waterlines, in the tank's own pixels; absent where nothing is allocatable. */
  readonly cpuY?: number;
  readonly memoryY?: number;
  /** Facts beside its name, such as its address. The last are dropped first. */
  readonly facts: readonly string[];
  /** Ways to say how much of it is reserved, the longest first. Absent while that is little. */
  readonly reserved?: readonly string[];
  /** The last command that was typed on it. */
  readonly typed?: string;
  /** Its plate has no room for its state: the overlay says that. */
  readonly isPlain?: boolean;
}

export type PodSize = 'large' | 'medium' | 'small' | 'quiet';

export interface PodGlyph {
  readonly key: string;
  readonly box: Box;
  readonly size: PodSize;
  readonly pod: PodView;
  /** While a Deployment runs several: which one it is. */
  readonly version?: Version | undefined;
}

/** A version of a Deployment: its image's tag, or its revision where the image is the same. */
export interface Version {
  readonly text: string;
  readonly isNew: boolean;
}

/** Siblings gathered: says what it holds and what is wrong in it. */
export interface GroupGlyph {
  readonly key: string;
  readonly box: Box;
  readonly title: string;
  readonly count: number;
  readonly trouble: string;
  readonly worst: DisplayState;
}

/** One Pod of a group, or of a tank too small for capsules: drawn on the canvas. */
export interface Dot {
  readonly uid: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly look: DisplayState;
  readonly isQuiet: boolean;
}

export interface ComponentGlyph {
  readonly key: string;
  readonly box: Box;
  readonly shape: 'hub' | 'store' | 'plain' | 'pill';
  readonly label: string;
  readonly component: ComponentView;
}

export interface OwnerGlyph {
  readonly key: string;
  readonly box: Box;
  readonly owner: OwnerView;
  /** `+2 old`; empty when there are none. */
  readonly old: string;
}

export interface ServiceGlyph {
  readonly key: string;
  readonly box: Box;
  readonly service: ServiceView;
  readonly hue: number;
}

export interface CardGlyph {
  readonly key: string;
  readonly box: Box;
  readonly card: CardView;
}

/** A line with a meaning: owner to owned, selector to selected, component to component. */
export interface LineGlyph {
  readonly key: string;
  readonly kind: 'owns' | 'selects' | 'uses' | 'watches';
  readonly from: Point;
  readonly to: Point;
  /** It goes round the Pods above its own: from here on straight down, beside them. */
  readonly past?: Point;
  /** Its ends are side by side, and it hangs this many pixels below them. */
  readonly sag?: number;
  /** Wanted and actual differ, or the selected Pod is not ready: the line shows it. */
  readonly isTense: boolean;
  readonly weight: number;
  /** One of its ends is pointed at. */
  readonly isLit?: boolean;
  readonly hue?: number;
  readonly look?: DisplayState;
}

export interface WireGlyph {
  readonly key: string;
  readonly points: readonly Point[];
  /** Where the cable is cut: the middle of the gap. */
  readonly cut?: Point;
  readonly isOff: boolean;
}

/** A short text that belongs to no single mark: a folded namespace, what was left out. */
export interface NoteGlyph {
  readonly key: string;
  readonly at: Point;
  readonly text: string;
  /** Machine whose system Pods it folds and unfolds. */
  readonly folds?: string;
  readonly isOpen?: boolean;
  /** Said to whoever looks at the whole: the letters, in pixels. */
  readonly size?: number;
}

export interface FlightGlyph {
  readonly flight: Flight;
  readonly route: Route;
}

export interface Frame {
  /** What the camera shows when nothing is zoomed. */
  readonly bounds: Box;
  readonly machines: readonly MachineGlyph[];
  readonly components: readonly ComponentGlyph[];
  readonly pods: readonly PodGlyph[];
  readonly groups: readonly GroupGlyph[];
  readonly dots: readonly Dot[];
  readonly owners: readonly OwnerGlyph[];
  readonly services: readonly ServiceGlyph[];
  readonly cards: readonly CardGlyph[];
  readonly lines: readonly LineGlyph[];
  readonly wires: readonly WireGlyph[];
  readonly notes: readonly NoteGlyph[];
  readonly figures?: readonly Figure[];
  readonly focus: readonly FocusGlyph[];
  /** Where each machine's cable leaves it, and the height of the trunk that it joins. */
  readonly ports: ReadonlyMap<string, Port>;
  /** Where each key is, for the camera, the flights and the keyboard. */
  readonly places: ReadonlyMap<string, Box>;
}

export interface Port {
  readonly at: Point;
  readonly trunkY: number;
  /** Where trunks at different heights are joined. */
  readonly riserX: number;
}

export interface FocusGlyph {
  readonly key: 'selected' | 'hovered' | 'focused' | `cued ${string}`;
  readonly box: Box;
  readonly radius: number;
}

export const machineKey = (name: string): string => `machine/${name}`;

export const componentKey = (machine: string, name: string): string =>
  `component/${machine}/${name}`;

/** A machine's etcd in the ring of Raft; to the inspector it is that component. */
export const memberKey = (machine: string): string => `${componentKey(machine, 'etcd')}/raft`;
