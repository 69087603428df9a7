/** Tells manifests from the other YAML and JSON files of a repository. */
import { type JsonObject, isObject } from '../../lib/json.ts';
import { YamlError } from '../../lib/yaml/index.ts';
import type { Folder } from './folder.ts';
import {
  objectNameOf,
  kindOf,
  readDocuments,
  textAt,
  valuesAt,
  containersOf,
  isWorkload,
} from './objects.ts';

export interface ManifestFile {
  readonly path: string;
  readonly objects: readonly JsonObject[];
  /** Why it cannot be parsed. It is still offered, so that the learner sees the mistake. */
  readonly error?: string;
}

/** The configuration files of tools that borrow Kubernetes' format. */
const toolApi =
  /^(skaffold|[^/]*\b(config\.k8s\.io|kind\.x-k8s\.io|kubeadm\.k8s\.io|eksctl\.io|k3d\.io|backstage\.io|kpt\.dev|kops\.k8s\.io))\//;

/** Returns undefined for any other file, such as a patch, a template or a Compose file. */
export function readManifestFile(folder: Folder, path: string): ManifestFile | undefined {
  if (!/\.(ya?ml|json)$/i.test(path)) return undefined;
  const text = folder.read(path);
  if (!/\bapiVersion"?\s*:/.test(text) || !/\bkind"?\s*:/.test(text)) return undefined;
  try {
    const documents = readDocuments(text);
    const objects = documents.filter(isObject).filter(isManifest);
    return objects.length > 0 && objects.length === documents.length
      ? { path, objects }
      : undefined;
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const isMeant = /^apiVersion:/m.test(text) && /^kind:/m.test(text) && !/\{[{%]/.test(text);
    return isMeant ? { path, objects: [], error: error.message } : undefined;
  }
}

function isManifest(object: JsonObject): boolean {
  const apiVersion = textAt(object, 'apiVersion');
  if (apiVersion === undefined || toolApi.test(apiVersion)) return false;
  return kindOf(object) !== '' && objectNameOf(object) !== '' && !isPatch(object);
}

/** A patch of a workload leaves out the selector and the images, or the whole template. */
const isPatch = (object: JsonObject): boolean =>
  object['$patch'] !== undefined ||
  (/^(Deployment|StatefulSet|DaemonSet)$/.test(kindOf(object)) &&
    valuesAt(object, 'spec.selector').length === 0 &&
    !(isWorkload(object) && containersOf(object).some((each) => textAt(each, 'image'))));
