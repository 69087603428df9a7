import type { Wording } from '../../../lib/picture/phrase.ts';
import type { QueuesWords } from '../../../lib/picture/words/queues.ts';

export const messages: Wording<QueuesWords> = {
  title: '工作队列',
  held: '已挂起',
  works: '自动运行',
  notRunning: '未运行',
  queue: '工作队列',
  empty: '空',
  more: (count) => `另有 ${count} 项`,
  took: '已取出',
  created: '创建',
  deleted: '删除',
  changed: '更新',
  bound: '绑定',
  started: '启动',
  reported: '报告',
  containerRuns: '容器在运行',
  watch: '监视',
  noNode: '没有节点',
};
