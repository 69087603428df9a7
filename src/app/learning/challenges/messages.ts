/** The lesson panel's messages for challenges. */
import { i18n } from '../../words/index.svelte.ts';

const en = {
  broken: 'Challenges',
  about: 'Each one is a cluster with a fault. Find the cause and fix it.',
  cause: 'The cause',
  more: 'More challenges',
};

const zh: typeof en = {
  broken: '挑战',
  about: '每个挑战都是一个出了故障的集群。找出原因，把它修好。',
  cause: '故障原因',
  more: '更多挑战',
};

export const challengeMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
