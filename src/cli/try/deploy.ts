/** Carries out a plan of `kubarium try`, and says what it does. */
import type { Secret } from '../../api/types.gen.ts';
import { fitOf } from '../../lib/deployables/fit.ts';
import { storeFiles } from '../../lib/import/stored-files.ts';
import { translateNotes } from '../../lib/notes/format.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { ImportReads } from '../../session/sharing/import-reads.ts';
import { featuresOf } from '../../views/queries/deploy-offers.ts';
import { noteTranslationFor } from '../note-language.ts';
import type { SelectedWorld } from '../open-world.ts';
import { ScriptWorld } from '../script-world.ts';
import { Deployer, maxWaitMinutes } from './deployer.ts';
import type { DeployPlan } from './plan.ts';
import { TryError } from './try-error.ts';
import type { TryWords } from './words.ts';

const maxOthers = 6;
const maxOutputLines = 20;

const code = (text: string): string => `\`${text}\``;

/** A deployment in a world of its own. Nothing of it has been printed. */
export interface Deployed {
  readonly plan: DeployPlan;
  readonly played: ScriptWorld;
  readonly log: readonly string[];
  /** The commands that added what the application lacked. */
  readonly placeholders: readonly string[];
  readonly reads: ImportReads;
  readonly secrets: readonly Secret[];
  /** A TryError if a command failed, or what the simulation threw. */
  readonly failure?: unknown;
}

interface DeployContext {
  readonly deployer: Deployer;
  readonly played: ScriptWorld;
  readonly words: TryWords;
  readonly log: string[];
  readonly placeholders: string[];
}

export function describePlan(
  plan: DeployPlan,
  { definition, seed }: SelectedWorld,
  { command }: TryWords,
): string[] {
  const { kind, path, others, descriptions } = plan;
  const shown = others.slice(0, maxOthers);
  if (others.length > maxOthers) shown.push(command.moreOthers(others.length - maxOthers));
  return [
    command.deploying(
      command.kinds[kind](code(path === '.' ? (plan.chosen?.path ?? path) : path)),
      definition.name,
      seed,
    ),
    ...(kind === 'chart' ? [command.chartValues] : []),
    ...(kind === 'script' ? [] : [shown.length > 0 ? command.others : command.ownScript]),
    ...shown.map((each) => `  ${each}`),
    ...(plan.chosen?.caveats ?? []).flatMap((caveat) =>
      caveat.type === 'left-out' ? command.leftOutFiles(caveat.names.map(code).join(', ')) : [],
    ),
    ...descriptions.map(({ name }) => command.descriptions(code(name))),
  ];
}

/** Says how to bring the dependencies of a chart, if the failed command was their download. */
function adviceAfter(
  failed: string,
  { chosen, path }: DeployPlan,
  { command }: TryWords,
): string[] {
  if (!failed.startsWith('helm dependency ')) return [];
  const download = code(`helm dependency update ${shellWord(path)}`);
  return (chosen?.caveats ?? []).flatMap((caveat) =>
    caveat.type === 'downloads'
      ? command.missingCharts(caveat.names.map(code).join(', '), download)
      : [],
  );
}

/** Returns when the application is ready or stuck, or a command has failed. */
export function deploy(plan: DeployPlan, world: SelectedWorld, words: TryWords): Deployed {
  const played = new ScriptWorld(world);
  const deployer = new Deployer(played);
  const context: DeployContext = { deployer, played, words, log: [], placeholders: [] };
  const { log, placeholders } = context;
  const reads = new ImportReads();
  const deployed = { plan, played, log, placeholders, reads, secrets: deployer.secrets };
  try {
    const files = storeFiles(plan.files);
    reads.watch(played.engine, files, () => played.apply({ type: 'files', files }));
    runCommands(plan, context);
    return deployed;
  } catch (failure) {
    return { ...deployed, failure };
  }
}

function runCommands(
  plan: DeployPlan,
  { deployer, played, log, words, placeholders }: DeployContext,
): void {
  const translation = noteTranslationFor(words.language, {});
  const run = (command: string): void => {
    log.push(`$ ${command}`);
    const { code: status, output } = deployer.run(command);
    if (status === 0) return;
    const ending =
      status === undefined
        ? `did not end within ${maxWaitMinutes} simulated minutes`
        : `failed with exit code ${status}`;
    const lines = translateNotes(`${output}\n`, translation).split('\n').filter(Boolean);
    const failure = [`${code(command)} ${ending}:`, ...lines.slice(-maxOutputLines)].join('\n  ');
    throw new TryError(
      'deployment-failed',
      [failure, ...adviceAfter(command, plan, words)].join('\n'),
    );
  };

  played.apply({ type: 'stand-ins' });
  for (const { command } of plan.descriptions) run(command);
  const { chosen } = plan;
  const features = featuresOf(deployer.cluster, played.engine.definition, chosen?.namespaces ?? []);
  const additions = chosen ? fitOf(chosen.needs, features).commands : [];
  if (additions.length > 0) log.push(words.command.additions);
  additions.forEach(run);
  placeholders.push(...additions);
  plan.commands.forEach(run);
  log.push(words.command.waiting);
  for (const missing of deployer.waitForWorkloads(features)) {
    log.push(
      'writer' in missing
        ? words.command.placeholder(
            `${missing.kind} ${code(missing.name)}`,
            code(missing.writer.name),
          )
        : words.command.storageClass(code(missing.name)),
    );
    run(missing.command);
    placeholders.push(missing.command);
  }
  const notes = translateNotes(deployer.notes.drain(), translation);
  if (notes !== '') log.push(notes.trimEnd());
}
