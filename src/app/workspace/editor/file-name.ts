/** Turns a typed name into the path of a file on the laptop. */

const HOME = '/home/learner';

/** Returns the one spelling of a path, from the home folder if it is inside. Undefined if it names a folder. */
export function pathOfName(name: string): string | undefined {
  if (/(^~|\/|(^|\/)\.\.?)$/.test(name)) return undefined;
  const whole = name.startsWith('/') ? name : `${HOME}/${name.replace(/^~\//, '')}`;
  const parts: string[] = [];
  for (const part of whole.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  const path = `/${parts.join('/')}`;
  if (`${HOME}/`.startsWith(`${path}/`)) return undefined;
  return path.startsWith(`${HOME}/`) ? path.slice(HOME.length + 1) : path;
}
