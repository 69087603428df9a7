/** Draws the title of the box around one or several namespaces. */
import { SECTION_PADDING } from './arrange.ts';
import { setRows, shorten, span, type TextBlock } from './glyph.ts';
import type { Section } from './graph.ts';
import type { ApplicationMessages } from './messages.ts';

export function drawTitle(
  sections: readonly Section[],
  messages: ApplicationMessages,
  note = '',
): TextBlock {
  const names = sections.map(({ namespace }) => namespace).join(', ');
  const cluster = sections[0]?.cluster;
  const row = [
    span('kind', names === '' ? messages.clusterWide : 'Namespace'),
    span('pod-name', shorten(names, 63)),
    span('kind', cluster === undefined ? '' : `· ${messages.inCluster(cluster)}`),
    span('kind', note && `· ${note}`),
  ];
  return setRows([row], { x: SECTION_PADDING + 2, y: 4 });
}
