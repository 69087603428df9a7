/**
 * Finds the inputs that two branches share after their fork. A repeated input is shifted by whole
 * seconds, so it is recognised by its text and its fraction of a second, and nothing has to be saved.
 */
import { second } from '../../kernel/index.ts';
import { editScript } from '../../lib/diff/edit-script.ts';
import {
  isAddress,
  isNodePort,
  ownerOf,
  stemOf,
  wordPattern,
} from '../../session/migration/typed-words.ts';
import { describeInput } from '../../world/inputs/input.ts';
import type { BranchInput } from './branch-inputs.ts';

/** An input on the first branch, on the second, or on both. */
export type InputPair = readonly [BranchInput | undefined, BranchInput | undefined];

export const isShared = (pair: InputPair): pair is readonly [BranchInput, BranchInput] =>
  pair[0] !== undefined && pair[1] !== undefined;

/** Returns all inputs of both lists in order. If none was repeated, the text alone pairs them. */
export function pairInputs(
  one: readonly BranchInput[],
  other: readonly BranchInput[],
): InputPair[] {
  const pairBy = (keyOf: (input: BranchInput) => string): InputPair[] =>
    // From the end, because a change comes before the repeated inputs and may look like one.
    editScript(one.map(keyOf).reverse(), other.map(keyOf).reverse())
      .map(({ sign, before, after }): InputPair => [
        sign === '+' ? undefined : one.at(-1 - before),
        sign === '-' ? undefined : other.at(-1 - after),
      ])
      .reverse();
  const repeated = pairBy((each) => `${each.isScripted ? '' : each.at % second} ${textOf(each)}`);
  if (repeated.some(isShared)) return repeated;
  const isIncidental = ({ isReadOnly, input }: BranchInput): boolean =>
    isReadOnly || input.type === 'interrupt';
  return pairBy((each) => `${isIncidental(each) ? each.at : ''} ${textOf(each)}`);
}

/** Removes the parts of names and addresses that differ between branches. */
export const withoutGeneratedWords = (text: string): string =>
  text.replace(wordPattern, (word) => {
    if (isAddress(word) || isNodePort(word) || word.startsWith('kubectl-edit-')) return '*';
    return ownerOf(stemOf(word) ?? word);
  });

function textOf({ input, what }: BranchInput): string {
  if (input.type === 'file') return `${input.path} ${input.text}`;
  if (input.type === 'line') return withoutGeneratedWords(input.text.trim());
  if (input.type === 'fault' && 'pid' in input.fault) return `kill ${input.fault.machine}`;
  return withoutGeneratedWords(what || describeInput(input));
}
