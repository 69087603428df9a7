import type { messages as english } from '../en/restore.ts';

export const messages: typeof english = {
  title: '从正常的集群开始这一步',
  gives: '你会得到一个新集群，前面的步骤都已正确完成。',
  givesFirst: '你会得到一个新集群，和这一课刚开始时一样。',
  givesChallenge: '集群会回到挑战刚开始时的样子，需要你修复的故障仍然存在。',
  keeps: '已完成的步骤、你的回答和主目录中的文件都会保留。现在的集群会作为分支留在时间轴上。',
  difference: '“重做这一步”只撤销这一步中的操作，前面步骤留下的问题不会消失。',
  differenceFirst: '“重做这一步”还会撤销你对文件的修改。',
  start: '开始',
  cancel: '取消',
  back: '返回这一步',
  building: '正在搭建新集群……',
  played: (done, all) => `前面共 ${all} 步，已完成 ${done} 步`,
  ready: '这一步已在正常的集群中重新开始。',
  challengeReady: '挑战已重新开始，原来的故障仍然存在。',
  failed:
    '课程自带的解法走不到这一步，因此无法搭建集群。你的进度没有变化。请用“撤销”回到出错之前，并告知课程作者。',
  versionGap: (session, lesson) =>
    `你开始时用的是 Kubernetes ${session}，现在的讲解基于 ${lesson}。`,
  continueOn: (version) => `改用 Kubernetes ${version} 继续`,
  solutionFails: (version) => `这一步的解法不适用于 ${version}，换到新集群后即可观看演示。`,
  keepsSession: '已完成的步骤、你的回答和主目录中的文件都会保留，当前会话也仍然保存在浏览器中。',
  moved: (version) => `已改用 Kubernetes ${version}，从这一步继续。`,
  files: '你的文件',
  copyOf: {
    learner: (path, copy) => `你的 \`${path}\` 可能不适用于新集群，已移到 \`${copy}\`。`,
    lesson: (path, copy) => `\`${path}\` 保留了你的修改，课程的版本在 \`${copy}\`。`,
  },
  moreCopies: (count) => `另有 ${count} 个文件，可运行 \`ls -AR ~/*-files*\` 查看。`,
};
