/** The page's part of one kind of diagram: a drawing and its messages. */
import type { Component } from 'svelte';
import type { Translated } from '../../locales/i18n.svelte.ts';

export interface DrawingProps<Data> {
  readonly data: Data;
  /** The simulated time that the data shows. */
  readonly now: number;
  /** The chosen key of the messages' `options`. */
  readonly option?: string | undefined;
  /** The frame's state, for an interactive drawing. `maxHeight` is in pixels. */
  readonly frame?: {
    readonly isText: boolean;
    readonly isReadOnly: boolean;
    readonly maxHeight: number;
  };
}

export interface DiagramMessages<Data> {
  readonly title: string;
  /** One sentence that says what to do, while there is nothing to draw. */
  readonly empty: string;
  /** The labels of buttons above the drawing, of which the user can choose one or none. */
  readonly options?: {
    readonly label: string;
    readonly names: Readonly<Record<string, string>>;
    /** Whether the data has something to show for an option. By default it has. */
    isOffered?(data: Data, key: string): boolean;
  };
}

interface DiagramBehavior<Data> {
  /** Whether it is only the legend of a drawing in the cluster view, shown as a strip below it. */
  readonly isLegend?: boolean;
  /** Whether the drawing has its own controls and text form, so that screen readers must reach it. */
  readonly isInteractive?: boolean;
  /** Returns the text form. The drawing is hidden from screen readers, so it must be complete. */
  describe(data: Data, now: number, option?: string): readonly string[];
}

export interface DiagramDefinition<Data = unknown> extends DiagramBehavior<Data> {
  readonly Drawing: Component<DrawingProps<Data>>;
  readonly messages: Translated<DiagramMessages<Data>>;
}

/** Checks that a drawing and its messages take the same data. */
export const defineDiagram = <Data>(
  Drawing: Component<DrawingProps<Data>>,
  messages: Translated<DiagramMessages<Data>>,
  behavior: DiagramBehavior<Data>,
): DiagramDefinition => ({ Drawing, messages, ...behavior }) as DiagramDefinition;
