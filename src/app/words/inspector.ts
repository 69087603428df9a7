/** The text of the inspector; loaded with it. */
import { i18n } from './index.svelte.ts';

const en = {
  usedBy: 'Used by',
  showValues: 'Show the values',
  hideValues: 'Hide the values',
  madeIt: 'created it',
  changedIt: 'changed it',
  deletedIt: 'deleted it',
  gone: 'This object no longer exists.',
  actions: 'Actions',
  stateNow: 'now',
  openInEditor: 'Open in the editor',
};

const zh: typeof en = {
  usedBy: '使用者',
  showValues: '显示内容',
  hideValues: '隐藏内容',
  madeIt: '创建了它',
  changedIt: '修改了它',
  deletedIt: '删除了它',
  gone: '这个对象已不存在。',
  actions: '操作',
  stateNow: '当前',
  openInEditor: '在编辑器中打开',
};

export const inspectorMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
