/** What is said around a sheet for the class. */
import { words } from '../words/index.svelte.ts';

const en = {
  handout: 'Handout',
  lesson: 'Lesson',
  print: 'Print',
  withSolution: 'With the solution, on a sheet of its own',
  preparing: (step: number, all: number) =>
    `The cluster plays the lesson for the last picture: ${step} of ${all} steps…`,
  failed: 'There is no such lesson.',
  name: 'Name',
  inTheEnd: 'The cluster in the end',
  solution: (title: string) => `Solution: ${title}`,
  visit: (address: string) => `Open in the browser: ${address}`,
  byHand: (fault: string) => `By hand: ${fault}`,
};

const zh: typeof en = {
  handout: '讲义',
  lesson: '课程',
  print: '打印',
  withSolution: '附上答案，单独一页',
  preparing: (step, all) => `集群正在把课程演一遍，好画出最后的样子：第 ${step} 步，共 ${all} 步……`,
  failed: '没有这一课。',
  name: '姓名',
  inTheEnd: '集群最后的样子',
  solution: (title) => `答案：${title}`,
  visit: (address) => `在浏览器中打开：${address}`,
  byHand: (fault) => `动手：${fault}`,
};

export const printed = {
  get now(): typeof en {
    return words.language === 'zh' ? zh : en;
  },
};
