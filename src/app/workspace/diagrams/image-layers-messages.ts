import type { ImageLayersData, LayerPlace, LayerSummary } from '../../../worker/protocol.ts';
import { messages as english } from '../../locales/en/diagram-image-layers.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** Formats a size as `docker history` does. */
export function formatLayerSize(bytes: number): string {
  const power = [1e3, 1e6, 1e9].filter((unit) => bytes >= unit - unit / 2_000).length;
  return `${Number((bytes / 1000 ** power).toPrecision(3))}${['B', 'kB', 'MB', 'GB'][power]}`;
}

/** Returns the number of an entry of `layers`, from 1. The base image has 0. */
export const layerNumber = ({ layers }: ImageLayersData, index: number): number =>
  layers[0]?.origin === 'base' ? index : index + 1;

export function layerNote({ origin, count, deleted }: LayerSummary): string {
  const words = imageLayersMessages.current;
  return origin === 'base' ? words.baseLayers(count) : deleted && words.deletes(deleted);
}

function layerName(data: ImageLayersData, index: number): string {
  const words = imageLayersMessages.current;
  const number = layerNumber(data, index);
  return number === 0 ? words.origins.base : words.layer(number);
}

export function placeStatus(data: ImageLayersData, { has, hasImage }: LayerPlace): string {
  const words = imageLayersMessages.current;
  if (hasImage) return words.complete;
  if (!has.includes(true)) return words.nothing;
  const missing = has.flatMap((isThere, index) => (isThere ? [] : layerName(data, index)));
  return missing.length === 0 ? words.onlyLayers : words.lacks(missing);
}

export function describeImageLayers(data: ImageLayersData): string[] {
  const words = imageLayersMessages.current;
  const layers = data.layers.map((layer, index) => {
    const origin = layer.origin === 'base' ? '' : words.origins[layer.origin];
    const facts = [layer.instruction, formatLayerSize(layer.sizeBytes), origin, layerNote(layer)];
    return `${layerName(data, index)}: ${facts.filter(Boolean).join('; ')}`;
  });
  const places = data.places.map((place) => {
    const pod = place.pod ? `; Pod ${place.pod.name}: ${place.pod.status}` : '';
    return `${words.places[place.kind]} ${place.name}: ${placeStatus(data, place)}${pod}`;
  });
  return [
    words.image(data.name, data.id, formatLayerSize(data.sizeBytes)),
    ...layers,
    ...places,
    data.places.some(({ kind }) => kind === 'registry') ? '' : words.notPushed,
    data.moreNodes > 0 ? words.moreNodes(data.moreNodes) : '',
  ].filter(Boolean);
}

export const imageLayersMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-image-layers.ts', { eager: true }),
);
