import type { Wording } from '../../../lib/picture/phrase.ts';
import type { PermissionsWords } from '../../../lib/picture/words/permissions.ts';

export const messages: Wording<PermissionsWords> = {
  title: '权限',
  wholeCluster: '整个集群',
  noBinding: (kind) => `没有 ${kind}`,
  throughGroup: (group) => `授予用户组 ${group}`,
  token: '令牌',
  noToken: '没有令牌',
  request: '请求',
  requestBy: (account) => `${account} 的请求`,
  forAccount: (account) => `授权给 ${account}`,
  requestFrom: (program) => `来自 ${program} 的请求`,
  question: 'auth can-i',
  allowed: '✓ 允许',
  allowedByRbac: '✓ RBAC 允许',
  forbidden: '✕ Forbidden',
  noRule: '没有规则允许',
  refusedBy: (plugin) => `✕ 准入控制：${plugin}`,
  reads: '读取',
  accountCreated: (name) => `ServiceAccount ${name} 已创建。`,
  roleWritten: (name) => `角色 ${name} 列出了允许的操作。`,
  bound: (name) => `绑定 ${name} 授予了它的角色。`,
  revoked: (name) => `绑定 ${name} 不再向该账号授予角色。`,
  switched: (name) => `新的 Pod 使用 ServiceAccount ${name}。`,
  wasAllowed: (action) => `API 服务器允许了“${action}”。`,
  wasForbidden: (action) => `API 服务器拒绝了“${action}”。`,
};
