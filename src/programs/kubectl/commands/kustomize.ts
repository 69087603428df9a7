/** `kubectl kustomize`. Follows kubectl pkg/cmd/kustomize and kustomize/commands/build. */
import type { JsonObject } from '../../../lib/json.ts';
import { normalizePath } from '../../../host/index.ts';
import { command } from '../command.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { kustomizeHelp } from '../help/kustomize.ts';
import { type BuildOptions, build } from '../kustomize/build.ts';
import { effectiveNamespace, idOf } from '../kustomize/resource.ts';
import { yamlText } from '../../../lib/yaml/print.ts';

// oxlint-disable-next-line require-yield -- files only
export const kustomize = command(kustomizeHelp, function* (context, { args }, flags) {
  if (args.length > 1) throw cmdError('specify one path to kustomization.yaml');
  const restrictor = flags['load-restrictor'];
  if (!['LoadRestrictionsRootOnly', 'LoadRestrictionsNone', ''].includes(restrictor)) {
    throw cmdError(
      `illegal flag value --load-restrictor ${restrictor}; legal values: ` +
        '[LoadRestrictionsRootOnly LoadRestrictionsNone]',
    );
  }
  const options = { ...buildOptionsOf(context), isFree: restrictor === 'LoadRestrictionsNone' };
  const objects = build(args[0] ?? '.', options);
  const text = objects.map((object) => yamlText(object)).join('---\n');
  const { output } = flags;
  if (output === '') return context.print(text);
  const { files, cwd } = context.process;
  const path = normalizePath(output, cwd);
  if (files.stat(path)?.type === 'directory') {
    for (const object of objects) files.write(`${path}/${fileNameOf(object)}`, yamlText(object));
    return;
  }
  if (files.write(path, text) !== undefined) {
    throw cmdError(`open ${output}: no such file or directory`);
  }
});

/** Returns an object's output file name: `default_apps_v1_deployment_web.yaml`. */
function fileNameOf(object: JsonObject): string {
  const id = idOf(object);
  const namespace = id.isClusterScoped ? '' : effectiveNamespace(id);
  const parts = [namespace, id.group, id.version, id.kind, id.name].filter((part) => part !== '');
  return `${parts.join('_').toLowerCase()}.yaml`;
}

/** Builds the kustomization that `-k` names. */
export const buildKustomization = (context: Context, directory: string) =>
  build(directory, buildOptionsOf(context));

const buildOptionsOf = ({ process, fetchUrl }: Context): BuildOptions => ({
  files: process.files,
  cwd: process.cwd,
  fetchUrl,
  warn: (line) => process.printError(`${line}\n`),
});
