/** Errors in the objects that kubectl sends. */
import { findYamlProblems } from '../../yaml/find-problems.ts';
import { flagOf } from '../arguments.ts';
import { replaceSpan } from '../command-line.ts';
import { type CommandFinding, type Invocation, readPath } from '../invocation.ts';
import type { Scope } from '../kubectl-scope.ts';
import { only } from '../only.ts';
import { explainRefusal } from './refusals.ts';

/** The errors of a manifest that cannot be read, or does not fit its schema. */
const malformed =
  /error (parsing|validating|converting)|unable to decode|cannot unmarshal|unknown field|cannot be handled as|no matches for kind|Required value|may not be empty|Object 'Kind' is missing|unrecognized type|invalid object/;
const kustomizationName = /(^|\/)kustomization\.ya?ml$/;

export async function checkManifests(
  invocation: Invocation,
  scope: Scope,
): Promise<CommandFinding | undefined> {
  const { last, flags, verb, isCorrected } = invocation;
  if (!last.hasFailed || isCorrected || /^(get|describe|logs|exec|events|explain)$/.test(verb))
    return undefined;
  const given = flags.flatMap(({ name, value }) =>
    name === 'filename' && value ? value.text : [],
  );
  // For a directory, the error names the file.
  const named = given.length > 0 ? (last.output.match(/[\w./-]+\.ya?ml\b/g) ?? []) : [];
  const kustomization = named.find((path) => kustomizationName.test(path));
  if (kustomization !== undefined && malformed.test(last.output))
    return explainKustomization(invocation, kustomization);
  const paths = [...new Set([...named.slice(0, 1), ...given])];
  const files = await Promise.all(paths.map((path) => readPath(invocation, path)));
  // The error is about an earlier version of the file.
  if (files.some((file) => file?.exists && file.writtenAt > last.at)) return undefined;
  for (const [index, path] of paths.entries()) {
    const text = path === '-' ? hereDocumentOf(invocation) : files[index]?.text;
    const [first] = text === undefined || path.endsWith('.json') ? [] : findYamlProblems(text);
    if (first && (malformed.test(last.output) || /[^\n -~]/.test(last.output)))
      return {
        problem: {
          is: 'yaml',
          path: path === '-' ? undefined : path,
          line: first.line,
          cause: first.cause,
        },
      };
  }
  const texts = [hereDocumentOf(invocation), ...files.map((file) => file?.text)].join('\n');
  const namespace =
    only([...new Set(texts.match(/(?<=^ {2}namespace: )[\w-]+/gm))]) ?? scope.namespace;
  return explainRefusal(invocation, { ...scope, namespace });
}

/** Explains a kustomization that was read with `-f`. Only `apply` and `diff` are safe to repeat. */
function explainKustomization(invocation: Invocation, path: string): CommandFinding {
  const { flags, verb, line } = invocation;
  const { word, value } = only(flags.filter(({ name }) => name === 'filename')) ?? {};
  const directory = value?.text.replace(kustomizationName, '') || '.';
  const canRepeat =
    /^(apply|diff)$/.test(verb) &&
    !flagOf(invocation, 'recursive') &&
    /^[\w./~-]+$/.test(directory);
  return {
    problem: { is: 'kustomizationAsManifest', path },
    corrected:
      canRepeat && word && value
        ? replaceSpan(line, { from: word.from, to: Math.max(word.to, value.to) }, `-k ${directory}`)
        : undefined,
    isFinal: true,
  };
}

/** Returns the here-document, unless the shell has changed it. */
function hereDocumentOf({ line, last }: Invocation): string | undefined {
  const text = last.body.slice(0, -1).join('\n');
  return /<<(?!-)/.test(line) && !/[$`]/.test(text) ? text : undefined;
}
