/** Carries out a plan of `kubarium try`, and says what it does. */
import { fitOf } from '../../lib/deployables/fit.ts';
import { storeFiles } from '../../lib/import/stored-files.ts';
import { translateNotes } from '../../lib/notes/format.ts';
import { shellWord } from '../../lib/shell-word.ts';
import { featuresOf } from '../../views/queries/deploy-offers.ts';
import { noteTranslationFor } from '../note-language.ts';
import type { ScriptWorld } from '../script-world.ts';
import { Deployer, maxWaitMinutes } from './deployer.ts';
import type { DeployPlan } from './plan.ts';
import type { ProgressLog } from './progress.ts';
import { TryError } from './try-error.ts';
import type { TryWords } from './words.ts';

const maxOthers = 6;
const maxOutputLines = 20;

const code = (text: string): string => `\`${text}\``;

interface DeployContext {
  readonly log: ProgressLog;
  readonly words: TryWords;
  /** Receives each command that adds what the application lacks. */
  readonly placeholders: string[];
}

function describePlan(plan: DeployPlan, played: ScriptWorld, { command }: TryWords): string[] {
  const { kind, path, others, descriptions } = plan;
  const { world, seed } = played.session();
  const shown = others.slice(0, maxOthers);
  if (others.length > maxOthers) shown.push(command.moreOthers(others.length - maxOthers));
  return [
    command.deploying(
      command.kinds[kind](code(path === '.' ? (plan.chosen?.path ?? path) : path)),
      world,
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

/** Returns when the application is ready or stuck. Throws a TryError if a command fails. */
export function deploy(
  plan: DeployPlan,
  played: ScriptWorld,
  { log, words, placeholders }: DeployContext,
): void {
  const deployer = new Deployer(played);
  const translation = noteTranslationFor(words.language, {});
  const run = (command: string): void => {
    log.print(`$ ${command}`);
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

  log.print(...describePlan(plan, played, words));
  played.apply({ type: 'files', files: storeFiles(plan.files) });
  played.apply({ type: 'stand-ins' });
  for (const { command } of plan.descriptions) run(command);
  const { chosen } = plan;
  const features = featuresOf(deployer.cluster, played.engine.definition, chosen?.namespaces ?? []);
  const additions = chosen ? fitOf(chosen.needs, features).commands : [];
  if (additions.length > 0) log.print(words.command.additions);
  additions.forEach(run);
  placeholders.push(...additions);
  plan.commands.forEach(run);
  log.print(words.command.waiting);
  for (const missing of deployer.waitForWorkloads(features)) {
    log.print(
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
  if (notes !== '') log.print(notes.trimEnd());
}
