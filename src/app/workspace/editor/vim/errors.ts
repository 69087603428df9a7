/** A failed command. The status line shows the message, and a macro or mapping stops. */
export class VimError extends Error {}

/** A feature that only the real vim has. The message is the feature's name. */
export class NotSimulatedError extends VimError {}
