/** `--patches`: files called `target[suffix][+type].yaml` change what kubeadm writes. Follows cmd/kubeadm/app/util/patches. */
import type { JsonObject } from '../../../lib/json.ts';
import { jsonPatch, mergePatch, PatchError, strategicMerge } from '../../../api/patch/index.ts';
import { writeSortedYaml } from '../../../lib/yaml/write.ts';
import { normalizePath } from '../../../host/index.ts';
import { type KubeadmCall, KubeadmError } from './call.ts';
import { parseYamlDocument } from './configuration-file.ts';

const patchFolderOf = (call: KubeadmCall): string | undefined =>
  call.stringFlag('patches') ?? call.settings.patches?.directory;

/** The schemas of the targets that have merge keys, by kind. */
const definitions: Readonly<Record<string, string>> = {
  Pod: 'core.v1.Pod',
  DaemonSet: 'apps.v1.DaemonSet',
  Deployment: 'apps.v1.Deployment',
};

/**
 * Applies the patches for a target to its YAML.
 * @param target a static Pod's name, `kubeletconfiguration` or an add-on's workload.
 */
export function applyPatches(call: KubeadmCall, target: string, text: string): string {
  const folder = patchFolderOf(call);
  if (folder === undefined) return text;
  const at = normalizePath(folder, call.process.cwd);
  const names = call.process.files.list(at);
  if (names === undefined) {
    throw new KubeadmError(
      `could not list patch files for path "${folder}": open ${folder}: no such file or directory`,
    );
  }
  let object = parseYamlDocument(text) as JsonObject;
  const definition = definitions[String(object['kind'])];
  for (const name of names.filter((one) => one.startsWith(target) && /\.(json|yaml)$/.test(one))) {
    const type = /\+(json|merge)\./.exec(name)?.[1] ?? 'strategic-merge';
    const patch = parseYamlDocument(call.read(`${at}/${name}`) ?? '') as JsonObject;
    try {
      object =
        type === 'strategic-merge' && definition !== undefined
          ? strategicMerge(definition, object, patch)
          : ((type === 'json' ? jsonPatch : mergePatch)(object, patch) as JsonObject);
    } catch (problem) {
      if (!(problem instanceof PatchError)) throw problem;
      throw new KubeadmError(
        `could not apply the patch "${name}" to target "${target}": ${problem.message}`,
      );
    }
    printPatched(call, type, target);
  }
  return writeSortedYaml(object);
}

export const printPatched = (call: KubeadmCall, type: string, target: string): void =>
  call.println(
    `[patches] Applied patch of type "application/${type}-patch+json" to target "${target}"`,
  );

/** Returns an add-on's object with its patches, or undefined if no patch changes it. */
export function patchedAddonObject(call: KubeadmCall, object: JsonObject): JsonObject | undefined {
  const target = {
    Deployment: 'corednsdeployment',
    DaemonSet: call.has('proxyPatchTarget') ? 'kubeproxydaemonset' : undefined,
  }[String(object['kind'])];
  if (target === undefined || patchFolderOf(call) === undefined) return undefined;
  const text = writeSortedYaml(object);
  const patched = applyPatches(call, target, text);
  return patched === text ? undefined : (parseYamlDocument(patched) as JsonObject);
}
