import type { Span, StepWords } from '../../../../worker/protocol.ts';

const codeIn = (spans: readonly Span[]): string[] =>
  spans.flatMap((span) => (typeof span === 'object' && 'code' in span ? span.code : []));

/** Returns the code that a step's task, questions and explanation quote, line by line. */
export function quotedTerms({ task, done, questions = {} }: StepWords): string[] {
  const inBlocks = [...task, ...done].flatMap((block) => {
    if ('text' in block) return codeIn(block.text);
    if ('list' in block) return codeIn(block.list.flat());
    return 'listing' in block ? block.listing.split('\n').map((line) => line.trim()) : [];
  });
  return [...inBlocks, ...Object.values(questions).flatMap(({ question }) => codeIn(question))];
}
