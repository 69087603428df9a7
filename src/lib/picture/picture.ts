/** A picture as data: nested boxes of labels, links between them, and what happened. It has no coordinates. */
import type { Lanes } from './lanes.ts';
import type { Phrase } from './phrase.ts';

export interface Picture extends Arrangement {
  readonly title: Phrase;
  /** The effects of the last action, in the order of the numbers. */
  readonly moments: readonly NumberedMoment[];
}

/** The boxes and links that a form describes, and that the layout folds. */
export interface Arrangement {
  readonly root: Group;
  readonly links: readonly Link[];
}

/** One thing that happened. */
export interface Moment {
  /** A lesson's `numbers` refer to it. */
  readonly id: string;
  readonly at: number;
  /** For the replay's caption and for screen readers. The picture itself has only labels. */
  readonly sentence: Phrase;
}

export interface NumberedMoment extends Moment {
  readonly number: number;
  /** The ids of the moments without a number that followed it. A replay shows them with it. */
  readonly followers?: readonly string[];
}

/** A colour with one meaning. `accent` is for what the last action changed, and `network` for Pod and Service addresses. */
export type Tone =
  | 'plain'
  | 'quiet'
  | 'accent'
  | 'ready'
  | 'waiting'
  | 'warning'
  | 'failed'
  | 'network'
  | 'node';

/** The properties that any part of a picture may have. `badge`, `addedIn` and `removedIn` are ids of moments. */
export interface Part {
  /** Stays the same while the picture changes, so that the shape moves. Links end at ids. */
  readonly id?: string | undefined;
  /** The selection's key: an object's uid, or `machine/NAME`. */
  readonly key?: string | undefined;
  /** The words that a text may use for it: a name, an address, or the id of a glossary term. */
  readonly names?: readonly string[] | undefined;
  /** The manifest's field that it shows, such as `spec.ports.0.port`. The object defaults to the nearest `key`. */
  readonly field?: { readonly path: string; readonly uid?: string } | undefined;
  readonly tone?: Tone | undefined;
  /** The moment whose number it carries. */
  readonly badge?: string | undefined;
  /** Set by the layout in place of `badge`, if another part carries that number. */
  readonly belongsTo?: string | undefined;
  /** A replay hides it before this moment. */
  readonly addedIn?: string | undefined;
  /** A replay draws its frame as an outline from this moment until `addedIn`. */
  readonly missingIn?: string | undefined;
  /** The moment from which it is struck out. */
  readonly removedIn?: string | undefined;
  /** Lets the layout leave it out when room is short. A part without one always stays, and so does a number. */
  readonly priority?: Priority | undefined;
}

/** `spacing` goes first, as soon as the gaps shrink: it is for a label that needs a wide gap. `low` is next. */
export type Priority = 'spacing' | 'low' | 'medium' | 'high';

/** The `addedIn` of a live state, which a replay hides until its last moment. */
export const afterReplay = 'after-replay';

export type Item = Group | Text | Dots | Meter | Lanes | Space;

export interface ItemPart extends Part {
  /** The item that takes its place when its `priority` is reached, such as a shorter text. It may have a higher priority of its own. */
  readonly brief?: Item | undefined;
}

/** Horizontal and vertical. */
export type Pixels = readonly [number, number];

/** `virtual` is something that no machine has. `outline` is something that does not exist yet. */
export type Frame = 'pod' | 'card' | 'machine' | 'area' | 'virtual' | 'outline';

/** A grid of items, with or without a frame. A group fills its cell, unless it has `keepsSize`. */
export interface Group extends ItemPart {
  readonly type: 'group';
  readonly items: readonly Item[];
  readonly columns: number;
  readonly frame?: Frame | undefined;
  /** How the layout may reshape it: to any even number of `rows`, between one `whole` row and one column, or into `lines` of text. */
  readonly wraps?: 'rows' | 'whole' | 'lines' | undefined;
  /** Delays `wraps` until the parts of this priority have gone. */
  readonly wrapsFrom?: Priority | undefined;
  /** In a row of columns: whether their cells line up, as in a table. When it wraps, they become rows. */
  readonly linesUp?: boolean | undefined;
  /** In `layers`: it is a column while the group around it is a row, and a row otherwise. */
  readonly liesAcross?: boolean | undefined;
  /** The links that are drawn while this group is. */
  readonly links?: readonly Link[] | undefined;
  /** The room between cells. `links` is enough for a link. Unlike pixels, a named size shrinks when room is short. */
  readonly gap?: 'wide' | 'links' | number | Pixels | undefined;
  /** The room inside its edges, if not that of its frame. */
  readonly padding?: 'slim' | Pixels | undefined;
  /** Where its items lie if there is spare width, or height. Both default to the centre. */
  readonly align?: 'start' | 'end' | undefined;
  readonly verticalAlign?: 'start' | 'end' | undefined;
  readonly keepsSize?: boolean | undefined;
  /** Whether its column and its row take the spare room of the group around it. */
  readonly grows?: boolean | undefined;
  /** Like the gaps, these give way when room is short. */
  readonly minWidth?: number | undefined;
  readonly minHeight?: number | undefined;
  /** Makes it a sequence diagram. Its first `columns` items each head a lifeline, and the others are rows below them. */
  readonly isSequence?: boolean | undefined;
  /** In a sequence: the indices of the lifelines between which this row lies. With equal ones, it lies on that line. */
  readonly between?: readonly [number, number] | undefined;
}

/** `pair` is a label or a selector's condition, drawn in that label's colour. `focus` is the value that matters most. */
export type TextStyle = 'title' | 'name' | 'caption' | 'value' | 'focus' | 'number' | 'pair';

export interface Text extends ItemPart {
  readonly type: 'text';
  readonly style: TextStyle;
  readonly text: Phrase;
}

/** A count as a row of dots. A text beside it must give the number. */
export interface Dots extends ItemPart {
  readonly type: 'dots';
  readonly count: number;
  /** The number of dots that it has room for. */
  readonly places: number;
}

/** A bar, such as a countdown. A text beside it must give the value. */
export interface Meter extends ItemPart {
  readonly type: 'meter';
  /** From 0 to 1. */
  readonly share: number;
  readonly width: number;
}

/** An empty cell, at least as large as the label of a link that crosses it. */
export interface Space extends ItemPart {
  readonly type: 'space';
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  readonly link?: Link | undefined;
  /** In a chain: the direction of its link. */
  readonly axis?: 'x' | 'y' | undefined;
}

export interface Link extends Part {
  readonly from: string;
  readonly to: string;
  /** `path` is the way that something took. `possible` is a way that it did not take. */
  readonly style: 'path' | 'possible' | 'relation' | 'dashed';
  /** Whether it leaves sideways, or up or down. By default, across the wider gap. */
  readonly axis?: 'x' | 'y' | undefined;
  /** The ids of the groups around its ends. The wider gap between these decides its axis. */
  readonly layers?: readonly (string | undefined)[] | undefined;
  readonly label?: Text | undefined;
  /** Draws a cross where it ends, halfway. */
  readonly isBroken?: boolean | undefined;
  /** In a sequence: the id of the row that labels it. It runs below that row, between the lifelines of its ends. */
  readonly below?: string | undefined;
}
