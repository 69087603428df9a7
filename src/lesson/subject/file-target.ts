/** Parses an entry of a subject's `files`: `web.yaml`, `worker-1:/etc/hosts`, `deploy/web:/etc/config`. */

export interface FileTarget {
  /** A target of `target.ts`: a machine, or what has the containers. */
  readonly place: string;
  /** Undefined for the first container that has the path. */
  readonly container: string | undefined;
  /** Absolute, or relative to the home folder. Its last part may have `*`. */
  readonly path: string;
  /** The words that select lines of the file. */
  readonly keys: readonly string[];
}

export function parseFileTarget(text: string): FileTarget {
  const [location = '', ...keys] = text.split('#');
  const colon = location.lastIndexOf(':');
  const start = colon < 0 ? 'laptop' : location.slice(0, colon);
  const container = / -c (\S+)/.exec(start)?.[1];
  const place = start.replace(/ -c \S+/, '');
  return {
    place: /^[\w.-]+$/.test(place) ? `machine/${place}` : place,
    container,
    path: location.slice(colon + 1),
    keys,
  };
}

export const formatFileTarget = ({ place, container, path, keys }: FileTarget): string =>
  [`${place}${container === undefined ? '' : ` -c ${container}`}:${path}`, ...keys].join('#');
