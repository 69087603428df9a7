/** The thing that a word, a line of YAML or a shape stands for. `workspace/pointing/matches.ts` compares two of them. */
export interface Referent {
  /** An object's uid, `machine/NAME` or `label/PAIRS`. */
  readonly key?: string | undefined;
  /** In lower case. It tells the Service `web` from the container `web`. */
  readonly kind?: string | undefined;
  /** A word of a text, or a glossary term's id. It may be a name, a value or a field. */
  readonly word?: string | undefined;
  /** The words that mean this shape or line. */
  readonly names?: readonly string[] | undefined;
  readonly fields?: readonly Field[] | undefined;
  /** The numbers of the picture's moments that it belongs to. */
  readonly numbers?: readonly number[] | undefined;
  /** The id of the shape that it is. */
  readonly shape?: string | undefined;
}

export interface Field {
  /** Such as `spec.ports.0.port`. Without an owner, it may be only the end of a path. */
  readonly path: string;
  /** The object's uid, or `KIND/NAME` while it does not exist. */
  readonly owner?: string | undefined;
}
