import type { Wording } from '../../../lib/picture/phrase.ts';
import type { LabelsWords } from '../../../lib/picture/words/labels.ts';

export const messages: Wording<LabelsWords> = {
  title: '标签',
  selector: '选择算符',
  and: '且',
  added: '新增',
  none: '无',
  everyPod: '所有 Pod',
  noPods: '没有 Pod',
  noLabels: '没有标签',
  absent: (key) => `没有 ${key} 标签`,
  selected: '已选中',
  newSelected: '新建，已选中',
  notSelected: '未选中',
  stillRuns: '未选中，仍在运行',
  selectedOf: (count, total) => `${total} 个中选中 ${count} 个`,
  owner: (name) => `属于 ${name}`,
  noOwner: '没有属主',
  selectorSet: (selector) => `现在的选择算符是 ${selector}。`,
  relabelled: (count) => `${count} 个 Pod 的标签变了。`,
  matched: (count, total) => `${total} 个 Pod 中有 ${count} 个符合选择算符。`,
  deleted: (count) => `${count} 个 Pod 被删除。`,
};
