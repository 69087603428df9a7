/** Parses a target, which names objects as kubectl's arguments do: `deploy/web -n shop`, `pods -l app=web`. */
import { kinds } from '../../api/kinds/index.ts';
import { defaultNamespaceOf, resolveKindName } from '../goals/resources.ts';
import { suggestName } from '../read/problems.ts';

export interface ObjectTarget {
  /** A machine has the kind `machine`. */
  readonly kind: string;
  /** Undefined for all objects of the kind. */
  readonly name?: string | undefined;
  /** Undefined for a kind that has none. */
  readonly namespace?: string | undefined;
  /** Undefined for the world's first cluster. */
  readonly cluster?: string | undefined;
  /** Labels that the objects have, as `key=value`. */
  readonly labels?: readonly string[] | undefined;
}

/** Returns `stray` for the target `{stray}`. */
export const lessonNameOf = (target: string): string | undefined => /^\{(\w+)\}$/.exec(target)?.[1];

/** Whether a target has a name, and is not a whole kind. */
export const namesOneObject = (target: string): boolean => /^(\{|\w+\/)/.test(target);

/** Returns the target, or why it is invalid. It must not be a `{name}` alone. */
export function parseTarget(text: string): ObjectTarget | string {
  const [first = '', ...rest] = text.split(/\s+/);
  const [, type, name] = /^([A-Za-z]+)(?:\/([\w.:{}-]+))?$/.exec(first) ?? [];
  if (type === undefined) return "write deploy/web, pods, machine/worker-1 or '{name}'";
  if (type === 'machine')
    return name === undefined || rest.length > 0 ? 'write machine/NAME' : { kind: type, name };
  const kind = resolveKindName(type.toLowerCase());
  if (kind === undefined) {
    const known = kinds.flatMap((each) => [
      each.kind.toLowerCase(),
      each.plural,
      ...each.shortNames,
    ]);
    return `unknown kind "${type}"${suggestName(type, known) || "; for a custom resource, write '{name}'"}`;
  }
  const flags = new Map<string, string>();
  for (let i = 0; i < rest.length; i += 2) {
    const [flag = '', value] = rest.slice(i);
    if (!['-n', '-l', '--cluster'].includes(flag) || value === undefined)
      return 'only -n NAMESPACE, -l KEY=VALUE and --cluster NAME may follow';
    flags.set(flag, value);
  }
  const labels = flags.get('-l')?.split(',');
  if (labels?.some((each) => !/^[\w./-]+=[\w.-]*$/.test(each))) return 'write -l KEY=VALUE';
  const namespace = defaultNamespaceOf(kind);
  if (namespace === undefined && flags.has('-n')) return `a ${kind} has no namespace`;
  return {
    kind,
    name,
    namespace: flags.get('-n') ?? namespace,
    cluster: flags.get('--cluster'),
    labels,
  };
}

export const formatTarget = ({
  kind,
  name,
  namespace = 'default',
  cluster,
  labels = [],
}: ObjectTarget): string =>
  [
    name === undefined ? kind.toLowerCase() : `${kind.toLowerCase()}/${name}`,
    ...(namespace === 'default' ? [] : ['-n', namespace]),
    ...(labels.length === 0 ? [] : ['-l', labels.join(',')]),
    ...(cluster === undefined ? [] : ['--cluster', cluster]),
  ].join(' ');
