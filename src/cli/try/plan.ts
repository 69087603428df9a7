/** Decides which commands `kubarium try` deploys an application with. */
import { cleanPastedText } from '../../api/pasted-text.ts';
import { descriptionsFile } from '../../lib/assumptions.ts';
import type { Deployable, DeployableKind } from '../../lib/deployables/deployable.ts';
import type { HomeFile } from '../../lib/file-import.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { findDeployables } from '../../programs/deployables/find-deployables.ts';
import { UsageError } from '../command.ts';
import { InputFiles } from './input-files.ts';
import type { TryOptions } from './options.ts';
import { TryError } from './try-error.ts';

export interface DeployPlan {
  readonly kind: DeployableKind | 'script';
  /** Inside the input, or the script as the user named it. */
  readonly path: string;
  readonly files: readonly HomeFile[];
  /** The paths of the files that Git ignores. */
  readonly ignored: ReadonlySet<string>;
  /** The files with image descriptions: as the user knows each, and the command that adds it. */
  readonly descriptions: readonly { readonly name: string; readonly command: string }[];
  readonly commands: readonly string[];
  readonly chosen?: Deployable;
  /** For each other choice, the flags that select it. */
  readonly others: readonly string[];
}

function selectingFlags({ path: own, valuesFile }: Deployable, files: InputFiles): string {
  const values = valuesFile === undefined ? [] : ['--values', files.nameOf(valuesFile)];
  return ['--deploy', files.nameOf(own), ...values].map(shellWord).join(' ');
}

/** Returns the deployable at a path. One that the whole input does not offer is looked for in that part of it. */
function findAt(
  value: string,
  found: readonly Deployable[],
  candidates: readonly HomeFile[],
  files: InputFiles,
): Deployable | undefined {
  const meanings = files.meaningsOf(value);
  const isInside = (file: string): boolean =>
    meanings.some((each) => each === '.' || `${file}/`.startsWith(`${each}/`));
  return (
    found.find((each) => meanings.includes(each.path)) ??
    found.find((each) => isInside(each.path)) ??
    findDeployables(candidates.filter((file) => isInside(file.path)))[0]
  );
}

/** Returns the chart with the user's values, in the place of a values file that was only guessed. */
async function withValues(
  chosen: Deployable,
  { values, settings }: TryOptions,
  files: InputFiles,
): Promise<Deployable> {
  if (chosen.kind !== 'chart') {
    throw new UsageError(
      `--values and --set need a Helm chart, and ${files.nameOf(chosen.path)} is none. Choose one with --deploy`,
    );
  }
  const all = [chosen, ...chosen.variants];
  const [first, ...later] = values;
  const named = all.find(
    ({ valuesFile = '' }) => first !== undefined && files.find(first)?.path === valuesFile,
  );
  const base = named ?? all.find(({ valuesFile }) => valuesFile === undefined) ?? chosen;
  let flags = '';
  for (const file of named ? later : values) flags += ` -f ${await files.add(file)}`;
  for (const setting of settings) flags += ` --set ${shellWord(setting)}`;
  const commands = base.commands.map((each) =>
    each.startsWith('helm upgrade ') ? each + flags : each,
  );
  return { ...base, commands, variants: all.filter((each) => each !== base) };
}

export async function planDeployment(options: TryOptions): Promise<DeployPlan> {
  const files = new InputFiles(options);
  const described = files.own.find((file) => file.path === files.top + descriptionsFile);
  const own = files.own.filter((file) => file !== described);
  const descriptions = described
    ? [
        {
          name: descriptionsFile,
          command: `standin -f ${files.addText(descriptionsFile, described.text)}`,
        },
      ]
    : [];
  for (const name of options.images)
    descriptions.push({ name, command: `standin -f ${await files.add(name)}` });

  if (options.script !== undefined) {
    const script = await files.add(options.script, (text) =>
      cleanPastedText(text).replaceAll('\r\n', '\n'),
    );
    const enterFolder = files.top === '' ? [] : [`cd ~/${shellWord(files.top)}`];
    return {
      kind: 'script',
      path: options.script,
      files: [...own, ...files.added],
      ignored: files.ignored(),
      descriptions,
      commands: [...enterFolder, `bash -e ${script}`],
      others: [],
    };
  }

  const found = findDeployables(own);
  const hasValues = options.values.length + options.settings.length > 0;
  const best =
    options.deploy === undefined
      ? (found.find(({ kind }) => hasValues && kind === 'chart') ?? found[0])
      : findAt(options.deploy, found, own, files);
  const chosen = best && hasValues ? await withValues(best, options, files) : best;
  // The chosen one's other values files come last, because a repository may have a dozen.
  const choices = [...found, ...(chosen?.variants ?? [])].map((each) =>
    selectingFlags(each, files),
  );
  if (chosen === undefined) {
    const advice =
      choices.length > 0
        ? ['Use one of these:', ...new Set(choices)].join('\n  ')
        : 'To deploy with your own commands, use --script FILE';
    throw new TryError(
      'nothing-found',
      `found no chart, kustomization or manifest in ${options.deploy ?? options.input}. ${advice}`,
    );
  }
  return {
    kind: chosen.kind,
    path: files.nameOf(chosen.path),
    files: [...own, ...files.added],
    ignored: files.ignored(),
    descriptions,
    commands: chosen.commands,
    chosen,
    others: [...new Set(choices)].filter((each) => each !== selectingFlags(chosen, files)),
  };
}
