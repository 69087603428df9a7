/** Proposes goals for the answers that a solution wrote to files, such as `kubectl get pods -o name > pods.txt`. */
import type { ApiObject } from '../../api/object.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import type { Input } from '../../world/inputs/input.ts';
import { answerWords, wordsDigest } from '../goals/answer-words.ts';
import { code } from './facts.ts';

export interface FileState {
  readonly state: ClusterState;
  /** Returns the text of a file on the laptop. A relative path starts at the home directory. */
  readonly read: (path: string) => string | undefined;
}

/** @param inputs those of the solution. */
export function fileGoals(inputs: readonly Input[], before: FileState, after: FileState) {
  const paths = new Set(inputs.flatMap(writtenPaths).map((path) => path.replace(/^(~|\.)\//, '')));
  return [...paths].flatMap((path) => {
    const text = after.read(path) ?? '';
    const words = answerWords(text);
    // The objects of a manifest get goals of their own.
    if (words.length === 0 || text === before.read(path) || /\bapiVersion\b/.test(text)) return [];
    const file = `files[${JSON.stringify(path)}]`;
    const pods = podListOf(words, after.state);
    const cel = pods
      ? `answerWords(${file}) == sorted(${pods}.map(p, p.metadata.name)) && size(answerWords(${file})) > 0`
      : `wordsDigest(${file}) == "${wordsDigest(text)}"`;
    const isInput = inputs.some((input) => input.type === 'line' && readsFile(input.text, path));
    const hasAge = /\bAGE\b/.test(text);
    const hasNewName = podsOf(after.state).some(
      ({ metadata: { name, generateName } }) =>
        generateName !== undefined &&
        words.includes(name) &&
        !podsOf(before.state).some(({ metadata }) => metadata.name === name),
    );
    const id = ['file', ...(path.toLowerCase().match(/[a-z0-9]+/g) ?? [])].join('-');
    return {
      goal: { id, cel },
      sentence: {
        en: `The file ${code(path)} has the right answer`,
        zh: `文件 ${code(path)} 中的答案正确`,
      },
      isOptional: isInput || hasAge || (hasNewName && pods === undefined),
    };
  });
}

function writtenPaths(input: Input): string[] {
  if (input.type === 'file' || input.type === 'edited')
    return (input.machine ?? 'laptop') === 'laptop'
      ? [input.path.replace(/^\/home\/learner\//, '')]
      : [];
  if (input.type !== 'line') return [];
  const targets = input.text.matchAll(/(?:>|\btee\s(?:\s*-a\s)?)\s*["']?([\p{L}\p{N}_~./-]+)/gu);
  return [...targets]
    .map(([, path = '']) => path)
    .filter((path) => !/^\/(dev|proc|sys)\//.test(path));
}

/** Whether a line gives the file to a program as an option, so that it is a means and no answer. */
const readsFile = (line: string, path: string): boolean =>
  ['=', '-f ', '--values ', '--from-file '].some((option) => line.includes(option + path));

const podsOf = (state: ClusterState): ApiObject[] => [...state.of('Pod').values()];

/**
 * Returns an expression for the Pods that have exactly these names: those of a namespace, or those
 * with one label. A learner's Pods may have other generated names than the teacher's.
 */
function podListOf(names: readonly string[], state: ClusterState): string | undefined {
  const pods = podsOf(state).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const first = pods.find(({ metadata }) => names.includes(metadata.name) && metadata.generateName);
  if (first === undefined) return undefined;
  const { namespace, labels = {} } = first.metadata;
  const isListed = (label?: string): boolean =>
    pods
      .filter(({ metadata }) => metadata.namespace === namespace)
      .filter(({ metadata }) => label === undefined || metadata.labels?.[label] === labels[label])
      .map(({ metadata }) => metadata.name)
      .toSorted()
      .join() === names.join();
  const listOf = (more = ''): string =>
    `allPods.filter(p, p.metadata.namespace == "${namespace}" && !has(p.metadata.deletionTimestamp)${more})`;
  // A label comes first, so that a learner's own test Pod does no harm where the teacher selected.
  const label = Object.keys(labels).find((key) => !/hash$|uid$/.test(key) && isListed(key));
  if (label === undefined) return isListed() ? listOf() : undefined;
  return listOf(
    ` && "${label}" in p.metadata.labels && p.metadata.labels["${label}"] == "${labels[label]}"`,
  );
}
