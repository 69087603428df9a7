import type { messages as english } from '../en/challenges.ts';

export const messages: typeof english = {
  title: '挑战',
  about: '每个挑战都是一个出了故障的集群。找出原因，把它修好。',
  cause: '故障原因',
  more: '更多挑战',
};
