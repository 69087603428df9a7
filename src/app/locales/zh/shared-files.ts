import type { messages as english } from '../en/shared-files.ts';

export const messages: typeof english = {
  title: '要包含的文件',
  about: '接收者可以看到勾选的文件，以及你输入过的全部内容。这个浏览器仍会保留你的所有文件。',
  used: '会话中用到的文件',
  ignored: '被 Git 忽略或通常需要保密的文件',
  unused: '没有用到的文件',
  placeholder: '用不含内容的占位文件代替',
  checking: '正在回放会话，检查用到了哪些文件……',
  count: (included, all) => `共 ${all} 个文件，已包含 ${included} 个。`,
  affected: '缺少其余文件，回放时以下内容会失败或缺失：',
  failed: '无法回放这个会话，因此不能去掉任何文件。',
  includeAll: '包含所有文件',
};
