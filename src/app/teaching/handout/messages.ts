/** The strings of the printable handout. */
import { i18n } from '../../words/index.svelte.ts';

const en = {
  handout: 'Handout',
  lesson: 'Lesson',
  print: 'Print',
  withSolution: 'Include the solution on a separate page',
  preparing: (step: number, all: number) =>
    `Running the lesson to draw the final cluster: step ${step} of ${all}…`,
  tooEarly: 'The handout is not ready. Cancel, and print again when the Print button is enabled.',
  failed: 'There is no such lesson.',
  name: 'Name',
  inTheEnd: 'The cluster at the end of the lesson',
  solution: (title: string) => `Solution: ${title}`,
  visit: (address: string) => `Open in the browser: ${address}`,
  byHand: (fault: string) => `In the cluster view: ${fault}`,
};

const zh: typeof en = {
  handout: '讲义',
  lesson: '课程',
  print: '打印',
  withSolution: '附上答案，单独一页',
  preparing: (step, all) => `正在运行课程，以绘制集群的最终状态：第 ${step} 步，共 ${all} 步……`,
  tooEarly: '讲义尚未生成。请取消打印，等“打印”按钮可用后再试。',
  failed: '没有这一课。',
  name: '姓名',
  inTheEnd: '课程结束时的集群',
  solution: (title) => `答案：${title}`,
  visit: (address) => `在浏览器中打开：${address}`,
  byHand: (fault) => `在集群视图中操作：${fault}`,
};

export const messages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
