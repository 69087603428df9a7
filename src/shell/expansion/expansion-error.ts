/** Errors in word expansion. */

/** Aborts the current command. The shell prints the message. */
export class ExpansionError extends Error {}

/** Also aborts a script: `set -u`, `${name:?}`. */
export class UnsetParameterError extends ExpansionError {}
