/** Problems in a YAML text, as data. Their sentences are in `app/locales/en/yaml-problems.ts`. */

/** The map that holds a field: the value of `field` or an item of it. '' is the top level. */
export interface FieldParent {
  readonly field: string;
  readonly isItem: boolean;
}

export type WantedValue = 'string' | 'number' | 'boolean' | 'map' | 'list';

/** The arguments of each cause. `wanted` is the corrected text. */
export interface YamlCauses {
  character: { found: string; wanted: string };
  unusualSpace: object;
  tab: object;
  placeholder: object;
  codeFence: object;
  shellLine: object;
  prompt: { found: string };
  spaceAfterColon: { wanted: string };
  spaceAfterDash: { wanted: string };
  missingColon: { wanted: string };
  notColon: { found: string; wanted: string };
  notField: { found: string };
  unclosed: { found: string; wanted: string };
  needsQuotes: { found: string; wanted: string };
  secondColon: { field: string };
  valueAndFields: { field: string; found: string };
  missingSeparator: object;
  badSeparator: object;
  indentation: { field: string; found: number; wanted: number; parent: FieldParent };
  misaligned: object;
  missingDash: { field: string };
  dashInMap: { field: string };
  dashInItem: { field: string };
  duplicate: { field: string; firstLine: number; isInItem: boolean };
  misspelt: { found: string; wanted: string };
  wrongCase: { found: string; wanted: string };
  /** `beside` is set if the field is too deep: the field of the right level that now holds it. */
  misplaced: { field: string; parent: FieldParent; path: string; beside: string | undefined };
  missingParent: { field: string; name: string };
  extraLevel: { field: string; parent: FieldParent };
  resourceLevel: { field: string };
  envItem: object;
  blockText: { field: string; wanted: number };
  unknownField: { field: string; path: string };
  tooNew: { found: string; added: string; release: string };
  removedField: { field: string; last: string; release: string };
  featureGate: { field: string; gate: string };
  unknownKind: { found: string };
  apiVersion: { kind: string; found: string; wanted: string };
  unknownValue: { field: string; found: string; values: readonly string[] };
  unquoted: { field: string; found: string; readAs: 'number' | 'boolean' };
  quoted: { field: string; wanted: string; type: 'number' | 'boolean' };
  wrongType: { parent: FieldParent; type: WantedValue; example: string };
  quantity: { field: string; found: string };
  missingField: { field: string; parent: FieldParent };
  controlCharacters: object;
  /** The cause is not known. `detail` is the parser's message. */
  unreadable: { detail: string };
}

export type YamlCause = {
  [Key in keyof YamlCauses]: Readonly<{ key: Key } & YamlCauses[Key]>;
}[keyof YamlCauses];

/** Replaces a line, or deletes it if `text` is null. Lines count from 1. */
export interface LineEdit {
  readonly line: number;
  readonly text: string | null;
}

export interface YamlProblem {
  /** Counted from 1. */
  readonly line: number;
  readonly cause: YamlCause;
  /** Only present if the correction is certain. */
  readonly fix?: readonly LineEdit[] | undefined;
}
