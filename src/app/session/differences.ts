/** Describes in one sentence how a session saved by an earlier version differs now. */
import type { SessionDifference, SessionFile } from '../../worker/protocol.ts';
import { download } from '../ui/download.ts';
import { settings } from '../state/settings.svelte.ts';
import { i18n } from '../words/index.svelte.ts';
import { world } from '../state/world.svelte.ts';

const en = {
  head: 'An earlier version saved this session. One thing is different now: ',
  more: (count: number) => (count === 0 ? '' : ` (and ${count} more)`),
  fails: (command: string) => `“${command}” worked then and fails now`,
  unassigned: (word: string) => `nothing is called ${word} any more`,
  missing: (object: string) => `${object} is missing`,
  changed: (object: string) => `${object} has changed`,
  extra: (object: string) => `${object} should not be there`,
  file: (path: string) => `the file ${path} has different content`,
  end: '.',
};

const zh: typeof en = {
  head: '这个会话由早期版本保存，有一处与当时不同：',
  more: (count) => (count === 0 ? '' : `（另有 ${count} 处）`),
  fails: (command) => `“${command}”当时成功，现在失败`,
  unassigned: (word) => `已没有名为 ${word} 的对象`,
  missing: (object) => `缺少 ${object}`,
  changed: (object) => `${object} 已改变`,
  extra: (object) => `多出了 ${object}`,
  file: (path) => `文件 ${path} 的内容不同`,
  end: '。',
};

/** Shows the differences, and offers the original session for download. */
export function showDifferences(
  differences: readonly SessionDifference[],
  session: SessionFile,
): void {
  const run = (): void => download('kubarium-session.json', JSON.stringify(session));
  world.notify(describeAll(differences), 'bad', { text: i18n.current.download, run });
}

/** Describes the first difference and counts the others. */
function describeAll(differences: readonly SessionDifference[]): string {
  const messages = settings.language === 'zh' ? zh : en;
  const [first] = differences;
  if (first === undefined) return '';
  return (
    messages.head +
    describeOne(first, messages) +
    messages.more(differences.length - 1) +
    messages.end
  );
}

function describeOne(difference: SessionDifference, words: typeof en): string {
  switch (difference.what) {
    case 'fails':
      return words.fails(difference.command);
    case 'unassigned':
      return words.unassigned(difference.word);
    default:
      return words[difference.what](difference.object);
  }
}
