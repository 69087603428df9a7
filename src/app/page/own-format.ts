/** Recognises Kubarium's own files by their content, also if they are damaged. */

/** Chat programs put a fence around pasted JSON. */
const OBJECT = /^\s*(```\w*\s*)?\{/;
const FORMAT = /"format"\s*:\s*"kubarium-(session|lessons|exam|submission|progress)/;
/** A file that was cut inside its first field. */
const CUT_FORMAT = /^\s*\{\s*"format"\s*:\s*"kubarium[\w-]*\s*$/;
/** A session that has lost its start or its format still has inputs with their times. */
const TIMED_INPUT = /\{\s*"at"\s*:\s*[\d.]+\s*,\s*"input"\s*:\s*\{\s*"type"\s*:/;

export function isOwnFormat(text: string, name: string): boolean {
  if (OBJECT.test(text) && FORMAT.test(text)) return true;
  // Other files, such as notes or scripts, may quote a session.
  return CUT_FORMAT.test(text) || (/\.json$/i.test(name) && TIMED_INPUT.test(text));
}
