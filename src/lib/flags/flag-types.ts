/** The type of a flag's value. */

export type FlagType = 'boolean' | 'string' | 'int' | 'duration' | 'list' | 'array';

/** A flag as `--help` describes it. */
export interface Flag {
  /** The one-letter form. */
  readonly short?: string;
  readonly type: FlagType;
  readonly default: string | number | boolean | readonly string[];
  /**
   * The value used when the flag is given without one (`--dry-run`). Other flags require a value.
   */
  readonly bare?: string;
  readonly usage: string;
}

/** The parsed value for each flag type. Durations stay strings, which commands parse on use. */
export type FlagValue<T extends FlagType> = T extends 'boolean'
  ? boolean
  : T extends 'int'
    ? number
    : T extends 'list' | 'array'
      ? readonly string[]
      : string;

/** The positional arguments of a command, and the index of `--` among them (-1 if absent). */
export interface PositionalArgs {
  readonly args: readonly string[];
  readonly dash: number;
}
