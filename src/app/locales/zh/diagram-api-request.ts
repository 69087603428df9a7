import { earlierOptions } from '../earlier.ts';
import type { messages as english } from '../en/diagram-api-request.ts';

export const messages: typeof english = {
  title: 'API 请求',
  empty:
    '执行一条 kubectl 命令，这里就会显示它的请求。加上 --as，可以用其他用户或 ServiceAccount 的身份执行。',
  options: earlierOptions('之前的请求', (steps) => `−${steps}`),
  stages: { authentication: '身份认证', authorization: '鉴权', admission: '准入控制' },
  inNamespace: (namespace) => `命名空间 ${namespace}`,
  methods: {
    certificate: '客户端证书',
    'service-account': 'ServiceAccount 令牌',
    token: '持有者令牌',
    none: '没有凭据',
  },
  rejected: 'API 服务器无法确认调用者的身份。',
  actsAs: '伪装为',
  groups: '用户组',
  notReached: '未到达',
  allowed: '允许',
  denied: '拒绝',
  decision({ isAllowed, by, grants }) {
    if (by === 'masters') return 'system:masters 组可以执行任何操作。';
    if (by === 'other') return 'RBAC 之外的鉴权器允许了它。';
    if (by === 'impersonation') return '调用者无权伪装为该用户。';
    if (isAllowed) return '';
    return grants.length > 0
      ? '该用户的绑定都不允许这个操作：'
      : '没有绑定向该用户授予允许这个操作的角色。';
  },
  onlyIn: (namespace) => `只在命名空间 ${namespace} 中生效`,
  missing: '不存在',
  noMatch: '不匹配',
  moreRules: (count) => `另有 ${count} 条规则`,
  moreGrants: (count) => `另有 ${count} 个绑定（例如所有用户都有的默认绑定）也不允许。`,
  noAdmission: '没有插件运行',
  readsSkip: '读取请求不经过此步',
  admitted: '通过',
  refused: '拒绝',
  changed: '修改了',
  passed: ({ passed, changes, refusedBy }) =>
    `${changes.length > 0 || refusedBy ? '另有 ' : ''}${passed} 个插件原样接受了它。`,
  effects: { stored: '已保存到 etcd', 'dry-run': '试运行：不保存', none: '' },
  review: (isAllowed) => `只是询问。回答：${isAllowed ? 'yes' : 'no'}`,
};
