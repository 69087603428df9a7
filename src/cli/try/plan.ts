/** Decides which files `kubarium try` copies to the laptop, and which commands deploy the application. */
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { cleanPastedText } from '../../api/pasted-text.ts';
import type { Deployable, DeployableKind } from '../../lib/deployables/deployable.ts';
import type { HomeFile } from '../../lib/file-import.ts';
import { topFolderOf } from '../../lib/import/listing.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { findDeployables } from '../../programs/deployables/find-deployables.ts';
import { UsageError } from '../command.ts';
import { readText } from '../files.ts';
import { importFiles } from '../import-files.ts';
import type { TryOptions } from './options.ts';
import { isFindingSession } from './sessions.ts';
import { TryError } from './try-error.ts';

export const descriptionsFile = 'kubarium-images.yaml';

/** The folder on the laptop for the files that flags name. No command that applies a folder reads it. */
const addedFolder = '.kubarium';

export interface DeployPlan {
  readonly kind: DeployableKind | 'script';
  /** Inside the input, or the script as the user named it. */
  readonly path: string;
  readonly files: readonly HomeFile[];
  /** The files with image descriptions: as the user knows each, and the command that adds it. */
  readonly descriptions: readonly { readonly name: string; readonly command: string }[];
  readonly commands: readonly string[];
  readonly chosen?: Deployable;
  /** For each other choice, the flags that select it. */
  readonly others: readonly string[];
}

/** The user's files, and those that flags add to them. */
class InputFiles {
  readonly own: readonly HomeFile[];
  readonly added: HomeFile[] = [];
  /** The input's folder on the laptop, with its slash, as after a drop on the page. A single file has none. */
  readonly top: string;
  private readonly input: string;

  constructor({ input, chapters }: TryOptions) {
    const isWanted = (file: string): boolean => !isFindingSession(file);
    const files = importFiles(input, chapters, [], {
      isWanted,
      takesPlainFile: true,
      isBrief: true,
    });
    if (statSync(input).isFile()) {
      this.top = topFolderOf(files);
      this.own = files;
    } else {
      // The laptop has hidden folders of its own, such as `.kube`.
      this.top = `${path.basename(path.resolve(input)).replaceAll(/^\.+|\p{Cc}/gu, '') || 'app'}/`;
      this.own = files.map((file) => ({ ...file, path: this.top + file.path }));
    }
    this.input = input;
  }

  /** Returns the paths on the laptop that a flag's value may mean: inside the input, or from the current folder. */
  meaningsOf(value: string): string[] {
    return [value, path.relative(this.input, value)]
      .map((each) => each.split(path.sep).join('/'))
      .flatMap((each) => [this.top + each, each])
      .map((each) => path.posix.normalize(each).replace(/\/$/, ''));
  }

  /** Returns a path on the laptop as the user knows it. */
  nameOf(inHome: string): string {
    return `${inHome}/`.slice(this.top.length, -1) || '.';
  }

  /** Returns the input's file that a flag names. A path on this computer goes first. */
  find(value: string): HomeFile | undefined {
    const paths = existsSync(value)
      ? [this.top + path.relative(this.input, value).split(path.sep).join('/')]
      : this.meaningsOf(value);
    return this.own.find((file) => paths.includes(file.path));
  }

  /** Adds a copy of a file from the input or from this computer. Returns its path for a shell. */
  async add(value: string, adapt = (text: string) => text): Promise<string> {
    const inside = existsSync(value) ? undefined : this.find(value);
    const text = inside?.text ?? (await readText(value));
    return this.addText(path.basename(value), adapt(text));
  }

  addText(name: string, text: string): string {
    const file = `${addedFolder}/${this.added.length + 1}/${name.replaceAll(/[^\w.-]/g, '_')}`;
    this.added.push({ path: file, text });
    return `~/${file}`;
  }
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
    descriptions,
    commands: chosen.commands,
    chosen,
    others: [...new Set(choices)].filter((each) => each !== selectingFlags(chosen, files)),
  };
}
