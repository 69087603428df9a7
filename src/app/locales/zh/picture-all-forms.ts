import type { Wording } from '../../../lib/picture/phrase.ts';
import type { CommonWords } from '../../../lib/picture/words/all-forms.ts';

export const messages: Wording<CommonWords> = {
  oldValue: (value) => `（原为 ${value}）`,
  link: (from, to) => `${from} → ${to}`,
  possibleLink: (from, to) => `${from} 可以通往 ${to}`,
  brokenLink: (from, to) => `${from} 无法到达 ${to}`,
  node: '节点',
  deleted: '已删除',
  added: '新建',
  notReady: '未就绪',
  more: (count) => `另有 ${count} 个`,
  alsoCreated: '还创建了',
  notCreated: '尚未创建',
};
