/** A frame: everything that the layers draw, with positions. Plain data, built by `compose`. */
import type {
  CardView,
  ComponentView,
  Flight,
  DiskView,
  DisplayState,
  MachineView,
  OwnerView,
  PodView,
  ServiceView,
} from '../worker/protocol.ts';
import type { Box, Point, Route } from './geometry.ts';
import type { Layer } from './layer.ts';
import type { SceneModel } from './model.ts';
import type { MachineBox, NodeLayout } from './machine-boxes.ts';

/** The size of the cluster view in pixels, and the visible part of the scene. */
export interface Viewport {
  readonly width: number;
  readonly height: number;
  /** Camera scale. */
  readonly scale: number;
  /** The visible part of the scene, in scene pixels. */
  readonly view: Box;
  /** The top left corner of the contents, if they are one part of the scene. */
  readonly origin?: Point;
}

/** The cluster view's own texts, in the user's language. Kubernetes' terms are not translated. */
export interface SceneMessages {
  /** Labels a machine that is powered off. */
  readonly off: string;
  /** Labels a machine whose cable is cut. */
  readonly cut: string;
  readonly cordoned: string;
  /** Says where the laptop is, in full and in short. */
  readonly outside: readonly string[];
  /** Labels a Pod that has a container with a stand-in image. */
  readonly standIn: string;
  readonly allReady: string;
  readonly notReady: string;
  /** Labels revisions that are scaled to zero: `2 old`. */
  readonly old: string;
  /** Formats the share of a node that requests reserve: `65% reserved`. */
  readonly reserved: (share: string) => string;
  readonly memory: string;
  /** The lines of the introduction, shown while the user has created nothing. */
  readonly first: (computers: number, isMinikube: boolean) => readonly string[];
}

/**
 * The interaction state. Glyphs are named by key: a uid, `machine/NAME`, `component/MACHINE/NAME`.
 */
export interface ViewState {
  readonly selected?: string | undefined;
  readonly hovered?: string | undefined;
  readonly focused?: string | undefined;
  /** The keys that a lesson highlights. */
  readonly cued?: readonly string[];
  /** The expanded parts: a machine's name (for its system Pods), or `floats` (the owner area). */
  readonly expanded: ReadonlySet<string>;
  readonly messages: SceneMessages;
  /** Cards are drawn only once this has loaded. */
  readonly cardArea?: CardArea | undefined;
  readonly overlay?: Overlay | undefined;
  /** The last frame's choice, if it should be kept for as long as it fits. */
  readonly kept?: Choice | undefined;
}

/** A combination of layout options, as indexes into the tables of arrangement.ts, and its cost. */
export type Choice = Readonly<
  Record<'machinery' | 'nodeRows' | 'owners' | 'pods' | 'cost', number>
>;

/** Extra figures, loaded with the first bare machine, kubeadm run, NotReady Node, Raft status or Docker container. */
export interface Overlay {
  /**
   * Lays out the machines, or returns undefined to use the default layout.
   * @param isTight whether the Pods need all the room that other machines can give up.
   */
  placeMachines(
    machines: readonly MachineView[],
    area: Box,
    isTight: boolean,
  ): MachineBox[] | undefined;
  /** Whether the default layout must not replace it, even if that has more room for Pods. */
  readonly isOnlyLayout?: boolean;
  /** Takes the place of the default layout's rows of nodes. */
  readonly placeNodes?: NodeLayout;
  /** Whether it has figures for the owner area. */
  hasFigures?(model: SceneModel, isEmpty: boolean, viewState: ViewState): boolean;
  /** Returns the height that it needs above the footer of a machine box. */
  heightIn?(machineBox: MachineBox): number;
  /** Takes its part of the owner area. Returns the rest, and a function that adds its figures. */
  share(
    model: SceneModel,
    rooms: OwnerAreaBounds,
    viewState: ViewState,
  ): { readonly ownerArea: Box | undefined; finish(frame: Frame): Frame };
}

/** The space above the machines: all of it, and the part above the workers. */
export interface OwnerAreaBounds {
  readonly ownerArea: Box;
  readonly workers: Box;
  readonly machineBoxes: readonly MachineBox[];
  /** Whether it contains none of the user's objects. */
  readonly isEmpty: boolean;
}

/** An SVG element with its attributes. */
export interface Shape {
  readonly tag: string;
  readonly words?: string;
  readonly [attribute: string]: string | number | undefined;
}

/** Shapes that change together. A figure with a box can be hovered and selected. */
export interface Figure {
  readonly key: string;
  readonly shapes: readonly Shape[];
  readonly box?: Box;
}

/** Something that can be selected although it has no element of its own. */
export interface Target {
  readonly key: string;
  readonly box: Box;
}

export interface OwnerArea {
  readonly owners: OwnerGlyph[];
  readonly services: ServiceGlyph[];
  readonly cards: CardGlyph[];
  readonly notes: NoteGlyph[];
  /** The x of its first column. */
  readonly left: number;
}

/** A card, after the cards that are linked only through it: a volume, then its claim. */
export interface CardChain {
  /** The uid of the object that the last card belongs to. */
  readonly anchor: string | undefined;
  readonly cards: readonly CardView[];
}

/** The grouping and drawing of cards, loaded with the first card. */
export interface CardArea {
  chainsOf(model: SceneModel): readonly CardChain[];
  lines(
    model: SceneModel,
    frame: Pick<
      Frame,
      'cards' | 'owners' | 'services' | 'pods' | 'groups' | 'components' | 'notes'
    >,
    viewState: ViewState,
  ): readonly LineGlyph[];
  readonly layer: Layer;
}

/** The level of detail of a machine box: everything, a low bar, its name and dots, or only dots. */
export type MachineDetail = 'full' | 'bar' | 'mini' | 'speck';

/** Whether a machine box is too short to give its daemons and system Pods their own row. */
export const isShortBox = (box: Box): boolean => box.height < 178;

export interface MachineGlyph {
  readonly key: string;
  readonly box: Box;
  readonly detail: MachineDetail;
  readonly machine: MachineView;
  readonly messages: SceneMessages;
  /** The height of its name plate, with the row of daemons if it has one. */
  readonly footer?: number;
  /** The width that daemons and system Pods take at the right of its name plate. */
  readonly plateTaken?: number;
  /** The y of the CPU and memory levels within the box. Absent if nothing is allocatable. */
  readonly cpuY?: number;
  readonly memoryY?: number;
  /** Facts beside its name, such as its address. The last are dropped first. */
  readonly facts: readonly string[];
  /** Texts for its reserved share, longest first. Absent while the share is low. */
  readonly reserved?: readonly string[];
  /** The word for a node that is coming or going. It takes the place of its status. */
  readonly phase?: string;
  /** The last command that was typed on it. */
  readonly typed?: string;
  /** Whether the overlay shows its status, because its name plate has no room. */
  readonly isPlain?: boolean;
}

export type PodSize = 'large' | 'medium' | 'small' | 'quiet';

/** A text or an icon in a capsule. `x` is its left edge and `y` its middle, from the capsule's corner. */
export interface PodPart extends Point {
  readonly kind: 'name' | 'status' | 'containers' | 'label' | 'version' | 'stand-in' | 'ip';
  readonly text: string;
  readonly width: number;
  /** For a label: its hue, and its whole key and value. */
  readonly hue?: number;
  readonly pair?: string;
}

export const partOf = ({ parts }: PodGlyph, kind: PodPart['kind']): PodPart | undefined =>
  parts?.find((part) => part.kind === kind);

export interface PodGlyph {
  readonly key: string;
  readonly box: Box;
  readonly size: PodSize;
  readonly pod: PodView;
  /** The contents of a large or medium capsule. */
  readonly parts?: readonly PodPart[];
  /** The Pod's version, while its Deployment runs several. */
  readonly version?: PodVersion | undefined;
}

/** A version of a Deployment: its image's tag, or its revision where the image is the same. */
export interface PodVersion {
  readonly text: string;
  readonly isNew: boolean;
}

/** A group of sibling Pods, with its size and a summary of its problems. */
export interface GroupGlyph {
  readonly key: string;
  readonly box: Box;
  readonly title: string;
  readonly count: number;
  readonly trouble: string;
  readonly worst: DisplayState;
}

/** A Pod drawn as a dot on the canvas, in a group or in a box too small for capsules. */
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

export interface DiskGlyph {
  readonly key: string;
  readonly box: Box;
  readonly text: string;
  readonly state: DiskView['state'];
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

/** A line for a relation: owner to dependent, Service to Pod, or component to component. */
export interface LineGlyph {
  readonly key: string;
  readonly kind: 'owns' | 'selects' | 'uses' | 'watches';
  readonly from: Point;
  readonly to: Point;
  /** The ends and corners of a line that runs in horizontal and vertical pieces. */
  readonly points?: readonly Point[];
  /** Whether desired and actual state differ, or the selected Pod is not ready. */
  readonly isTense: boolean;
  readonly weight: number;
  /** Whether one of its ends is hovered, focused or selected. */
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

/** A short text that belongs to no glyph: an expand button, or a count of hidden items. */
export interface NoteGlyph {
  readonly key: string;
  readonly at: Point;
  readonly text: string;
  /** The part that it expands and collapses, such as a machine's system Pods. */
  readonly folds?: string;
  readonly isOpen?: boolean;
  /** The font size in pixels, for the introduction. */
  readonly size?: number;
}

export interface FlightGlyph {
  readonly flight: Flight;
  readonly route: Route;
}

export interface Frame {
  /** The area that the camera shows when it is not zoomed. */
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
  /** The zones of hollow nodes, and the parts of them that can be selected. */
  readonly fleet?: { readonly figures: readonly Figure[]; readonly targets: readonly Target[] };
  /** The boxes of a provider's zones, by name, and what is drawn in them. */
  readonly zones?: ReadonlyMap<string, Box> | undefined;
  readonly cloud?: { readonly figures: readonly Figure[]; readonly disks: readonly DiskGlyph[] };
  /** The outlines of several clusters, and the links between them. */
  readonly clusters?: readonly Figure[];
  readonly focus: readonly FocusGlyph[];
  /** The uids of the Pods of what is pointed at. If it is set, all other Pods are dimmed. */
  readonly highlighted?: ReadonlySet<string> | undefined;
  readonly choice?: Choice;
  /** Where each machine's cable leaves it, and the height of the trunk that it joins. */
  readonly ports: ReadonlyMap<string, Port>;
  /** The box of each key, for the camera, the flights and keyboard navigation. */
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

/**
 * Returns the key of an etcd member in the Raft ring. The inspector treats it as that component.
 */
export const memberKey = (machine: string): string => `${componentKey(machine, 'etcd')}/raft`;
