/** A lesson's text without its formatting. */
import type { Block, Span } from './words.ts';

export function textOfSpan(span: Span): string {
  if (typeof span === 'string') return span;
  if ('strong' in span) return span.strong;
  if ('emphasis' in span) return span.emphasis;
  if ('mention' in span) return span.mention;
  if ('link' in span) return span.link;
  return 'code' in span ? span.code : span.label;
}

export const plainText = (spans: readonly Span[]): string => spans.map(textOfSpan).join('');

/** Returns the paragraphs and list items of some blocks. */
export const sentencesIn = (blocks: readonly Block[]): (readonly Span[])[] =>
  blocks.flatMap((block) => ('text' in block ? [block.text] : 'list' in block ? block.list : []));

/** Returns whether a span is inline code, which includes labels. */
export const isCode = (span: Span): boolean =>
  typeof span === 'object' && ('code' in span || 'label' in span);
