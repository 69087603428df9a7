/** Reads config.json, which lists the directories for volumes by node. Upstream: provisioner.go. */
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { isObject } from '../../lib/json.ts';
import { hasWrongType, listConfigFields, settingsOfFields } from '../../lib/settings.ts';
import { localPathConfig } from './settings.ts';

export type NodePaths = ReadonlyMap<string, readonly string[]>;

const otherNodes = 'DEFAULT_PATH_FOR_NON_LISTED_NODES';

/** Returns the directories by node, or an error message. */
export function readNodePaths(process: Process, file: string): NodePaths | string {
  const text = process.files.read(file);
  const failure = `fail to load config file ${file}`;
  if (text === undefined) return `${failure}: open ${file}: no such file or directory`;
  const config = parseJson(text);
  if (!isObject(config)) return `${failure}: invalid JSON`;
  const fields = listConfigFields(localPathConfig, config);
  const wrong = fields.find(hasWrongType);
  if (wrong !== undefined) return `${failure}: json: cannot unmarshal the field ${wrong.path}`;
  reportNotSimulated(process, localPathConfig, settingsOfFields(fields));
  const paths = new Map<string, readonly string[]>();
  for (const entry of ((config['nodePathMap'] ?? []) as unknown[]).filter(isObject)) {
    const node = String(entry['node']);
    const own = [entry['paths'] ?? []].flat().map(String);
    const relative = own.find((path) => !path.startsWith('/'));
    const invalid = 'config canonicalization failed';
    if (paths.has(node)) return `${invalid}: duplicate node ${node}`;
    if (relative !== undefined)
      return `${invalid}: path must start with / for path ${relative} on node ${node}`;
    if (own.includes('/')) return `${invalid}: cannot use root ('/') as path on node ${node}`;
    paths.set(node, own);
  }
  return paths;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns the directory for a volume on a node. Of several, the real program picks a random one. */
export function directoryOn(
  paths: NodePaths,
  node: string,
  requested: string | undefined,
): string | { readonly error: string } {
  const own = paths.get(node) ?? paths.get(otherNodes);
  if (own === undefined)
    return { error: `config doesn't contain node ${node}, and no ${otherNodes} available` };
  if (own[0] === undefined) return { error: `no local path available on node ${node}` };
  if (requested !== undefined && !own.includes(requested))
    return { error: `config doesn't contain path ${requested} on node ${node}` };
  return (requested ?? own[0]).replace(/\/+$/, '');
}
