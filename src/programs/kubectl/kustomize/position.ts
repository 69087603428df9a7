/** A build's position in its tree, and the nested error text for a failure at that position. */
import { CommandError } from '../../../lib/command-error.ts';
import { bareMessage } from '../errors.ts';
import { malformedYaml } from './documents.ts';
import { fail, quote } from './failures.ts';

/** An entry whose directory is being included. */
export interface Inclusion {
  /** For a base, why the entry was unusable as a file. A component has none. */
  readonly fileProblem: string | undefined;
  stage: 'locating' | 'opening' | 'checking' | 'building' | 'merging';
  /** The directory's absolute path, once it is located. */
  root?: string;
}

/** The path from the top kustomization to the present work. A string is a field's error prefix. */
export type Position = (string | Inclusion)[];

/** Runs a build, which must leave its position unchanged when it throws. */
export function trackPosition<T>(run: (position: Position) => T): T {
  const position: Position = [];
  try {
    return run(position);
  } catch (error) {
    if (!(error instanceof CommandError) || position.length === 0) throw error;
    return fail(position.reduceRight(describeAt, bareMessage(error)));
  }
}

const stagePrefixes: Partial<Record<Inclusion['stage'], string>> = {
  opening: "couldn't make target for path",
  building: 'recursed accumulation of path',
  merging: 'recursed merging from path',
};

function describeAt(cause: string, place: Position[number]): string {
  if (typeof place === 'string') return `${place}: ${cause}`;
  const { fileProblem, stage, root } = place;
  const prefix = stagePrefixes[stage];
  const problem = prefix === undefined ? cause : `${prefix} '${root}': ${cause}`;
  const isLocated = stage !== 'locating';
  if (fileProblem === undefined) {
    return `${isLocated ? 'accumulateDirectory:' : 'loader.New'} ${quote(problem)}`;
  }
  return isLocated || !fileProblem.includes(malformedYaml)
    ? `accumulation err='${fileProblem}': ${problem}`
    : fileProblem;
}

/** The reason why an entry is unusable as a file. */
export interface FileFailure {
  readonly stage: 'reading' | 'checking' | 'merging';
  readonly cause: string;
}

export function describeFileFailure(entry: string, { stage, cause }: FileFailure): string {
  const suffix = cause.startsWith(malformedYaml) ? ` in File: ${entry}` : '';
  return {
    reading: `accumulating resources from '${entry}': ${cause}${suffix}`,
    checking: cause,
    merging: `merging resources from '${entry}': ${cause}`,
  }[stage];
}
