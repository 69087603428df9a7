import type { messages as english } from '../en/exam-goals.ts';
import { findings } from './findings.ts';
import { requestOutcomes } from './request-goal.ts';
import { messages as review } from './repair-review.ts';

export const messages: typeof english = {
  review,
  met: '已达成',
  missed: '未达成',
  points: (some, all) => `${some}/${all}`,
  pointsOf: (some, all) => `得 ${some} 分，满分 ${all} 分`,
  required: '前提',
  checked: '检查',
  wanted: '要求',
  found: '实际',
  detail: '具体的检查条件',
  blockedBy: '这一项已达成，但还要满足下面这一项才能得分：',
  unstable: '这个状态只短暂成立过，或者成立得太晚。',
  notTrue: '实际情况并非如此。',
  changedOrDeleted: '已被修改或删除：',
  notAlways: '这一项要求在做题过程中始终成立，但它曾在某一刻不成立。',
  findings,
  count: '数量',
  requestOutcomes,
  nothing: '无',
  noFile: '文件不存在，或者内容为空。',
  permission: (user, action, namespace) =>
    `\`${user}\` 能否在${namespace ? `命名空间 \`${namespace}\` 中` : '整个集群中'}执行 \`${action}\``,
  allowed: '允许',
  denied: '拒绝',
  script: '对集群运行了一段测试脚本。',
  succeeds: '命令执行成功。',
  fails: '命令执行失败。',
  prints: '输出类似于 ',
  succeeded: '命令执行成功。',
  failed: (code) => `命令执行失败，退出码为 ${code}。`,
  neverEnded: '命令没有按时结束。',
  printed: '输出：',
  noOutput: '没有输出。',
};
