/** Gate G14: each glossary term and kubectl command that a step needs has been introduced before. */
import { isCode, sentencesIn, textOfSpan } from '../../plain-text.ts';
import { type Glossary, readGlossary } from '../../read/glossary.ts';
import {
  type LessonSource,
  type SourceLocation,
  type ReadFile,
  readLesson,
} from '../../read/index.ts';
import { splitArguments } from '../../used-commands.ts';
import type { Block, LessonWords, StepWords } from '../../words.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { findCommand } from '../../../programs/kubectl/find-command.ts';
import type { Findings } from '../findings.ts';
import { firstSolution } from '../attempts.ts';

const where = 'in this step, an earlier one, or a lesson under `requires`';

export function checkIntroduced(read: ReadFile, source: LessonSource, findings: Findings): void {
  const required = prerequisitesOf(read, source);
  const glossaries = readGlossary(read, findings);
  for (const language of ['en', 'zh'] as const) {
    const seen = required.flatMap(({ words }) => textOf(words[language]));
    for (const { id } of source.lesson.steps) {
      const step = source.words[language].steps[id] as StepWords;
      const place = source.files[language].places.get(id) as SourceLocation;
      seen.push(...step.task);
      const [terms, commands] = [termsIntroducedIn(seen), commandsShownIn(seen)];
      for (const [term, text] of termsUsedIn(step, glossaries[language])) {
        if (terms.has(term)) continue;
        const cause = `"${text}" is used before it is introduced in **bold** ${where}`;
        findings.report('G14', place, cause, `${id}/${term}`);
      }
      for (const action of firstSolution(source)[id] ?? []) {
        for (const command of 'command' in action ? kubectlCommandsIn(action.command) : []) {
          if (commands.has(command)) continue;
          const cause = `the first solution needs \`${command}\`, which is not shown ${where}`;
          findings.report('G14', place, cause, `${id}/${command}`);
        }
      }
      seen.push(...step.done);
    }
  }
}

/** Returns the lessons that one requires, directly or through others. */
export function prerequisitesOf(read: ReadFile, { lesson }: LessonSource): LessonSource[] {
  const ids = new Set(lesson.requires);
  const found: LessonSource[] = [];
  // A Set's iterator also visits what is added meanwhile.
  for (const id of ids) {
    const { value } = id === lesson.id ? {} : readLesson(read, id);
    if (value === undefined) continue;
    found.push(value);
    for (const further of value.lesson.requires ?? []) ids.add(further);
  }
  return found;
}

/** Returns what everyone who finishes a lesson has seen: no hints. */
const textOf = ({ steps, end, recap }: LessonWords): Block[] => [
  ...Object.values(steps).flatMap(({ task, done }) => [...task, ...done]),
  ...end,
  ...(recap?.blocks ?? []),
];

const termsIntroducedIn = (blocks: readonly Block[]): Set<string> =>
  new Set(
    sentencesIn(blocks)
      .flat()
      .flatMap((span) => (typeof span === 'object' && 'strong' in span ? (span.term ?? []) : [])),
  );

/** Returns each term's id with its spelling, from all that a learner reads before solving a step. */
function termsUsedIn(step: StepWords, glossary: Glossary): Map<string, string> {
  const asked = [step.predict ?? [], ...Object.values(step.questions ?? {})].flat();
  const sentences = [
    ...sentencesIn(step.task),
    ...Object.values(step.goals),
    ...asked.flatMap(({ question, options }) => [question, ...Object.values(options)]),
  ];
  const texts = sentences
    .flat()
    .filter((span) => !isCode(span))
    .map(textOfSpan);
  // `{node}` is a name of the lesson.
  const matches = texts.flatMap((text) => glossary.find(text.replaceAll(/\{\w+\}/g, '')));
  return new Map(matches.map(({ id, text }) => [id, text]));
}

function commandsShownIn(blocks: readonly Block[]): Set<string> {
  const code = [
    ...blocks.flatMap((block) =>
      'command' in block ? block.command : 'listing' in block ? block.listing : [],
    ),
    ...sentencesIn(blocks).flat().filter(isCode).map(textOfSpan),
  ];
  return new Set(code.flatMap(kubectlCommandsIn));
}

/** Returns the kubectl commands in some shell text without their arguments: `kubectl rollout undo`. */
function kubectlCommandsIn(text: string): string[] {
  const calls = text.matchAll(/(?<![\w/-])kubectl[ \t]+([^|;&\n)#]*)/g);
  return [...calls].flatMap(([, args = '']) => {
    try {
      const { command, path } = findCommand(splitArguments(args));
      return command === undefined ? [] : [path];
    } catch (error) {
      // `apt-get install kubectl kubeadm` is no kubectl command.
      if (error instanceof CommandError) return [];
      throw error;
    }
  });
}
