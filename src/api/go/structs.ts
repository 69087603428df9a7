/**
 * The Go structs of a Pod template, with their fields in order. Two things depend on them: the hash
 * in ReplicaSet names, and the diff in the error for a forbidden Pod update.
 *
 * Each field is `Name type`, and the type defaults to string. `^` marks an embedded struct and `=`
 * a different JSON key. A type that is neither listed here nor built into Go is a named string.
 * tools/schema/generate.mjs lists the structs that each release changed.
 */
import { type Minor, baseRelease, minorOf, minors } from '../../lib/kubernetes/releases.ts';
import podStructs from '../schema/pod-structs.json' with { type: 'json' };

const timeStructs = `
v1.Time: Time time.Time
time.Time: wall uint64, ext int64, loc *time.Location`;

/** A field of a struct. */
export interface GoField {
  readonly name: string;
  /** Its key in JSON. */
  readonly key: string;
  /** The Go type, without the package name for types of the Kubernetes API. */
  readonly type: string;
  readonly isInline: boolean;
}

/** `HTTPGet` → `httpGet`, `OS` → `os`, `HostIP` → `hostIP`. */
const keyOf = (name: string): string =>
  name.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (start) => start.toLowerCase());

function fieldOf(text: string): GoField {
  const [given = '', type = 'string'] = text.split(' ');
  const isInline = given.startsWith('^');
  const [name = '', key = keyOf(name)] = given.slice(isInline ? 1 : 0).split('=');
  return { name, key, type, isInline };
}

/** Parses a table in the format above into the fields of each struct. */
export function parseStructs(text: string): ReadonlyMap<string, readonly GoField[]> {
  return new Map(
    text
      .trim()
      .split('\n')
      .map((line) => {
        const at = line.indexOf(': ');
        return [
          line.slice(0, at),
          line
            .slice(at + 2)
            .split(', ')
            .map(fieldOf),
        ] as const;
      }),
  );
}

/** Returns the fields of a struct, or undefined if the type is not a struct. */
export type FieldsOf = (type: string) => readonly GoField[] | undefined;

const tables = new Map<Minor, ReadonlyMap<string, readonly GoField[]>>();

function tableOf(minor: Minor): ReadonlyMap<string, readonly GoField[]> {
  const lines = minors
    .slice(0, minors.indexOf(minor) + 1)
    .flatMap((one) => Object.entries(podStructs[one]).map((entry) => entry.join(': ')));
  const table = parseStructs([timeStructs, ...lines].join('\n'));
  tables.set(minor, table);
  return table;
}

/** Looks up the structs that the clients and controllers of a release use. */
export function structsIn(release: string): FieldsOf {
  const minor = minorOf(release);
  return (type) => (tables.get(minor) ?? tableOf(minor)).get(type);
}

/** The structs of the oldest release, whose errors print values in Go's syntax. */
export const fieldsOf: FieldsOf = structsIn(baseRelease);
