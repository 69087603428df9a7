import type { messages as english } from '../en/mark-notes.ts';

export const messages: typeof english = {
  replayed: (stored, counted) => `保存的成绩：${stored}。重放的成绩：${counted}。`,
  recounted: (stored, counted) => `保存的成绩：${stored}。重新计算的成绩：${counted}。`,
  withGoals: (item, goals) => `${item}（目标：${goals}）`,
  lostSteps: (steps) => `重放时未完成 ${steps}。`,
  gainedSteps: (steps) => `重放时还完成了 ${steps}。`,
  taskPoints: (task, stored, counted) => `${task}：保存的是 ${stored} 分，现在是 ${counted} 分。`,
  otherRelease: (stored, current) => `文件来自 ${stored} 版本，当前版本是 ${current}。`,
  sameHistory: '重放时集群的运行过程与记录一致。',
  otherHistory: '重放时集群的运行过程与记录不同。',
  noHistory: '文件里没有可用来核对运行过程的记录。',
  changedLesson: (release) => `文件来自当前版本（${release}），因此文件或课程被修改过。`,
  changedExam: (release) => `文件来自当前版本（${release}），因此文件或考试被修改过。`,
  savedInPast: '也可能是保存文件时，时间线停在较早的时刻。',
  unknownGoals: (items) => `当前版本没有 ${items} 所用的那一版目标。请用更新的版本或课程包评分。`,
  conflictingGoals: (items) => `文件中 ${items} 的目标版次前后不一致。`,
  earlierGoals: (items) => `按旧版目标评分：${items}。`,
  unconfirmed: '已按文件列出的题目评分，但当前版本无法核实这份题目列表。',
  rejected: '文件中的题目或及格线与这套考试及其种子不符，已改按当前版本的题目和及格线评分。',
  copies: (files) => `这些文件的操作记录相同：${files}。`,
};
