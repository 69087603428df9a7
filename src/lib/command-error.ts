/** The error that ends a command-line program with a message and an exit code. */

/** A failure with the complete text for standard error (`''`: nothing more to say). */
export class CommandError extends Error {
  readonly code: number;
  /** What goes to standard output before the message. */
  readonly output: string;
  /** Whether `error: ` stays in front when it is one of several failures. */
  readonly keepsPrefix: boolean;
  // oxlint-disable-next-line max-params -- all but the first have their usual values
  constructor(message: string, code = 1, output = '', keepsPrefix = false) {
    super(message);
    this.code = code;
    this.output = output;
    this.keepsPrefix = keepsPrefix;
  }
}
