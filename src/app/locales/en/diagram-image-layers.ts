/** The texts of the diagram "Image layers". */

export const messages = {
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
};
