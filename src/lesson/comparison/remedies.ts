/** The commands that remove an object or a difference. */
import type { ComparedObject, PatchOperation } from './comparison.ts';

const target = ({ kind, name, namespace = 'default', cluster }: ComparedObject): string =>
  [
    `${kind.toLowerCase()} ${name}`,
    ...(namespace === 'default' ? [] : [`-n ${namespace}`]),
    ...(cluster === undefined ? [] : [`--context ${cluster}`]),
  ].join(' ');

export const deleteCommand = (object: ComparedObject): string => `kubectl delete ${target(object)}`;

export function patchCommand(object: ComparedObject, patch: PatchOperation): string {
  const [, map, key = ''] = /^\/metadata\/(label|annotation)s\/(.+)/.exec(patch.path) ?? [];
  if (map === undefined)
    return `kubectl patch ${target(object)} --type=json -p ${quoted(JSON.stringify([patch]))}`;
  const command = `kubectl ${map === 'label' ? 'label' : 'annotate'} ${target(object)}`;
  const name = key.replaceAll('~1', '/');
  return typeof patch.value === 'string'
    ? `${command} ${quoted(`${name}=${patch.value}`)} --overwrite`
    : `${command} ${name}-`;
}

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
