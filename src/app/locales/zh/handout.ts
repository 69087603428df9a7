import type { messages as english } from '../en/handout.ts';

export const messages: typeof english = {
  handout: '讲义',
  lesson: '课程',
  print: '打印',
  withSolution: '附上答案和图，另起一页',
  preparing: (step, all) => `正在绘图：已完成 ${step} 步，共 ${all} 步……`,
  tooEarly: '讲义尚未生成。请取消打印，等“打印”按钮可用后再试。',
  failed: '没有这一课。',
  name: '姓名',
  inTheEnd: '课程结束时的集群',
  solution: (title) => `答案：${title}`,
  visit: (address) => `在浏览器中打开：${address}`,
  byHand: (fault) => `在集群视图中操作：${fault}`,
};
