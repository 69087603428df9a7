/** Decides how the editor reads a file. */

/** Only a `manifest` gets completions from the schema of the built-in kinds. */
export type Format = 'manifest' | 'yaml' | 'javascript' | 'plaintext';

export const isYaml = (format: Format): boolean => format === 'manifest' || format === 'yaml';

/** Returns the format of a file that is not YAML. */
export const otherFormatOf = (path: string): Format =>
  /\.[cm]?js$/i.test(path) ? 'javascript' : 'plaintext';

const KUSTOMIZATION = /(^|\/)kustomization\.ya?ml$/;
const CHART_FILE = /(^|\/)(Chart|([^/]*[.-])?values([.-][^/]*)?)\.ya?ml$/;
const CHART_TEMPLATE = /(^|\/)templates\//;
/** Kinds that the API server does not store, so that the schema lacks them. */
const UNSTORED_KIND =
  /^kind: (Config|Binding|Eviction|\w+Review|(Init|Join|Cluster|Kube\w+|Encryption)Configuration)\s*$/m;
/** A built-in API group has no dot, or ends in `.k8s.io`. The Gateway API's is not built in. */
const CUSTOM_GROUP = /\..*(?<!\.k8s\.io)\/|\bgateway\.networking\.k8s\.io\//;

/** The schema does not describe a kustomization, kubeconfig, chart or custom resource. */
export function yamlFormatOf(path: string, text: string): Format {
  if (CHART_TEMPLATE.test(path) && text.includes('{{')) return 'plaintext';
  if (CHART_FILE.test(path) && !/^kind:/m.test(text)) return 'yaml';
  const versions = text.match(/^apiVersion:[ \t]*\S+/gm);
  const isCustom = versions?.every((version) => CUSTOM_GROUP.test(version)) === true;
  return isCustom || KUSTOMIZATION.test(path) || UNSTORED_KIND.test(text) ? 'yaml' : 'manifest';
}

/** Whether a file may hold only a part of an object: it is named so, or is in a kustomization's folder. */
export const mayBePatch = (path: string, allPaths: readonly string[]): boolean =>
  /(?<![a-z])patch/i.test(path) ||
  allPaths.some(
    (other) => KUSTOMIZATION.test(other) && path.startsWith(other.replace(/[^/]*$/, '')),
  );
