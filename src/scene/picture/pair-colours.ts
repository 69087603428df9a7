import type { Shape } from '../../lib/picture/shapes.ts';
import { coloursOfVersions, palette } from '../palette.ts';

/**
 * Returns the CSS colours of a picture's labels and images, by the shape's id.
 * @param versions the images in the visitors' chart. If there are any, images get the chart's colours.
 */
export function pairColours(
  shapes: readonly Shape[],
  versions: readonly string[] = [],
): Map<string, string> {
  const images = [...versions];
  function colourOf(pair: string): string {
    if (versions.length === 0 || /[=! ]/.test(pair)) return `var(--hue-${palette.hueOf(pair)})`;
    if (!images.includes(pair)) images.push(pair);
    return coloursOfVersions(images)[images.indexOf(pair)] as string;
  }
  return new Map(
    shapes.flatMap((shape): [string, string][] =>
      shape.type === 'text' && shape.part.style === 'pair'
        ? [[shape.id, colourOf(shape.part.names?.[0] ?? shape.text)]]
        : [],
    ),
  );
}
