import type { messages as english } from '../en/diagram-image-layers.ts';

export const messages: typeof english = {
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
};
