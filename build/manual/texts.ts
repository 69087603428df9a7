/** The texts around the manual's content. */
import type { LessonLanguage } from '../../src/lib/languages.ts';

const en = {
  manual: 'Kubarium manual',
  open: 'Open Kubarium',
  skip: 'Skip to the content',
  pages: 'All pages',
  contents: 'On this page',
  untranslated: 'This page is only available in English.',
  licences: 'Licences and credits',
  search: 'Search the manual',
  searching: 'Searching…',
  found: 'Results: {count}',
  similar: 'No section has all of these words. Similar results: {count}',
  nothing: 'Nothing was found. Try another word.',
  failed: 'The search could not be loaded. Check your connection, and reload the page.',
};

const zh: typeof en = {
  manual: 'Kubarium 手册',
  open: '打开 Kubarium',
  skip: '跳到正文',
  pages: '全部页面',
  contents: '本页目录',
  untranslated: '本页还没有中文版，以下是英文原文。',
  licences: '许可证与致谢',
  search: '搜索手册',
  searching: '正在搜索…',
  found: '{count} 条结果',
  similar: '没有完全匹配的章节，以下是 {count} 条相近的结果',
  nothing: '没有找到结果。部分页面只有英文版，可以试试英文关键词。',
  failed: '无法加载搜索功能。请检查网络连接，然后重新加载页面。',
};

export const texts: Readonly<Record<LessonLanguage, typeof en>> = { en, zh };
