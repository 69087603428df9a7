/** The error with which a world stops if it needs the extras before they are downloaded. */

const message = 'the extras are not downloaded yet';

/** Returns a plain Error, which stops the world. Any other class would end only the program. */
export const missingExtras = (): Error => new Error(message);

export const isMissingExtras = (error: unknown): boolean => String(error).includes(message);
