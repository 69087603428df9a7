/** Parses the setup of a task. It stops at the first error, and leaves no manifest behind. */
import type { Setup, StarterFile } from '../../lesson.ts';
import { expandManifest } from '../../read/challenge-manifest.ts';
import type { YamlPart } from '../../read/yaml-part.ts';

const manifestPath = '/tmp/task-setup.yaml';
/** The last command creates this file, so that no part of the setup counts as the learner's work. */
const readyPath = '/tmp/task-ready';

export const setupKeys = ['files', 'apply', 'run', 'until'] as const;

/** @param lastCommands run after the task's own. */
export function readTaskSetup(
  { files, apply, run, until }: Partial<Record<(typeof setupKeys)[number], YamlPart>>,
  host: string | undefined,
  lastCommands: readonly string[],
): Setup {
  const manifests = (apply?.items() ?? []).map(readManifest);
  const commands = [
    'set -e',
    ...(host === undefined ? [] : [`ssh ${host} mkdir -p /opt/answers`]),
    ...(apply ? [`kubectl apply -f ${manifestPath}`, `rm ${manifestPath}`] : []),
    ...(run?.items() ?? []).map((each) => each.text()),
    ...lastCommands,
    `touch ${readyPath}`,
  ];
  return {
    files: [
      ...(files?.items() ?? []).map((each) => readFile(each, host)),
      ...(apply ? [{ path: manifestPath, text: manifests.join('---\n') }] : []),
    ],
    apply: [],
    run: commands.map((command) => ({ command })),
    until: `"${readyPath}" in files && (${until?.text() ?? 'true'})`,
  };
}

function readManifest(part: YamlPart): string {
  const keys = part.entries().map(([key]) => key);
  if (keys.includes('kind') && keys.includes('metadata')) return expandManifest(part.data());
  part.report('an object needs a kind and metadata');
  return '';
}

function readFile(part: YamlPart, host: string | undefined): StarterFile {
  const { path, text, on } = part.fields(['path', 'text'], ['on']);
  const machine = on?.text() ?? host;
  if (!path.text().startsWith('/')) path.report('the path must be absolute');
  return { path: path.text(), text: text.rawText(), ...(machine !== undefined && { machine }) };
}
