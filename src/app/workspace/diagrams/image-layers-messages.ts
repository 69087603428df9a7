import type { ImageLayersData, LayerPlace, LayerSummary } from '../../../worker/protocol.ts';
import { translated } from './definition.ts';

const en = {
  title: 'Image layers',
  empty: 'No image has been built yet. After docker build, its layers appear here.',
  origins: { base: 'base image', cached: 'cached', built: 'built' },
  base: 'base',
  layer: (number: number) => `layer ${number}`,
  baseLayers: (count: number) => (count === 1 ? '1 layer' : `${count} layers`),
  deletes: (path: string) => `hides ${path}, which stays in a layer below`,
  places: { builder: 'Built on', registry: 'Registry', node: 'Node' },
  notPushed: 'No registry has this image',
  complete: 'has the image',
  lacks: (layers: readonly string[]) => `lacks ${layers.join(', ')}`,
  onlyLayers: 'has its layers, but not the image',
  nothing: 'has none of its layers',
  moreNodes: (count: number) => (count === 1 ? '1 more node' : `${count} more nodes`),
  image: (name: string, id: string, size: string) => `Image ${name}, id ${id}, ${size}`,
  describe,
};

const zh: typeof en = {
  title: '镜像层',
  empty: '还没有构建过镜像。运行 docker build 之后，这里会显示它的各层。',
  origins: { base: '基础镜像', cached: '来自缓存', built: '新构建' },
  base: '基础',
  layer: (number) => `第 ${number} 层`,
  baseLayers: (count) => `共 ${count} 层`,
  deletes: (path) => `隐藏了 ${path}，它仍在下面的层中`,
  places: { builder: '构建于', registry: '镜像仓库', node: '节点' },
  notPushed: '没有镜像仓库存有这个镜像',
  complete: '有这个镜像',
  lacks: (layers) => `缺少：${layers.join('、')}`,
  onlyLayers: '有它的各层，但没有这个镜像',
  nothing: '没有它的任何一层',
  moreNodes: (count) => `另有 ${count} 个节点`,
  image: (name, id, size) => `镜像 ${name}，ID ${id}，${size}`,
  describe,
};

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

function describe(data: ImageLayersData): string[] {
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

export const imageLayersMessages = translated(en, zh);
