import type {
  Admission,
  ApiRequestData,
  ApiRequestView,
  Authorization,
  Grant,
  RuleField,
} from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { chosenRequest, earlierOptions } from './earlier.ts';
import { messages } from './messages.ts';

const en = {
  title: 'API request',
  empty:
    'Run a kubectl command to see its request here. With --as, it runs as another user or a ServiceAccount.',
  options: earlierOptions('Earlier requests', (steps) => `−${steps}`),
  stages: {
    authentication: 'Authentication',
    authorization: 'Authorization',
    admission: 'Admission',
  },
  inNamespace: (namespace: string) => `in ${namespace}`,
  methods: {
    certificate: 'client certificate',
    'service-account': 'ServiceAccount token',
    token: 'bearer token',
    none: 'no credentials',
  },
  rejected: 'The API server cannot identify the caller.',
  actsAs: 'acts as',
  groups: 'groups',
  notReached: 'not reached',
  allowed: 'allowed',
  denied: 'denied',
  /** Returns the reason for a decision; empty if the binding that allows it says it all. */
  decision({ isAllowed, by, grants }: Authorization): string {
    if (by === 'masters') return 'The group system:masters may do everything.';
    if (by === 'other') return 'An authorizer other than RBAC allows it.';
    if (by === 'impersonation') return 'The caller may not act as that user.';
    if (isAllowed) return '';
    return grants.length > 0
      ? 'No binding of this user allows it:'
      : 'No binding gives this user a role that allows it.';
  },
  onlyIn: (namespace: string) => `applies only in the namespace ${namespace}`,
  missing: 'does not exist',
  noMatch: 'does not match',
  moreRules: (count: number) => (count === 1 ? '1 more rule' : `${count} more rules`),
  moreGrants: (count: number) =>
    count === 1
      ? '1 other binding does not allow it either.'
      : `${count} other bindings, such as the defaults for all users, do not allow it either.`,
  noAdmission: 'no plugin ran',
  readsSkip: 'reads skip it',
  admitted: 'admitted',
  refused: 'refused',
  changed: 'changed',
  passed: ({ passed, changes, refusedBy }: Admission) =>
    `${passed} ${changes.length > 0 || refusedBy ? 'other ' : ''}${passed === 1 ? 'plugin' : 'plugins'} accepted it unchanged.`,
  effects: { stored: 'saved in etcd', 'dry-run': 'dry run: nothing is saved', none: '' },
  review: (isAllowed: boolean) => `Only a question. The answer: ${isAllowed ? 'yes' : 'no'}`,
  describe,
};

const zh: typeof en = {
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
  describe,
};

export const apiRequestMessages = translated(en, zh);

export const actionText = ({ action: { verb, resource, name } }: ApiRequestView): string =>
  `${verb} ${resource} ${name}`.trim();

/** Formats a rule's values as a manifest has them. The core API group is the empty string. */
export const valuesText = ({ values }: RuleField): string =>
  values.map((value) => value || '""').join(', ');

/** Returns the word beside the heading of the admission stage. */
export function admissionVerdict({
  admission,
  authorization,
  action,
  isReview,
}: ApiRequestView): string {
  const words = apiRequestMessages.current;
  if (admission !== undefined) return admission.refusedBy ? words.refused : words.admitted;
  if (isReview || authorization?.isAllowed !== true) return words.notReached;
  return /^(get|list|watch)$/.test(action.verb) ? words.readsSkip : words.noAdmission;
}

function describe(data: ApiRequestData, now: number, option?: string): string[] {
  const words = apiRequestMessages.current;
  const request = chosenRequest(data, option);
  const { at, program, action, authentication, authorization, admission, result } = request;
  const { method, caller, actsAs, groups } = authentication;
  const verdict = authorization && (authorization.isAllowed ? words.allowed : words.denied);
  const where = action.namespace && words.inNamespace(action.namespace);
  return [
    `${program}: ${actionText(request)} ${where} (${messages.current.ago((now - at) / 1000)})`,
    `${words.stages.authentication} (${words.methods[method]}): ${caller || words.rejected}`,
    actsAs && `${words.actsAs} ${actsAs}`,
    groups.length > 0 && `${words.groups}: ${groups.join(', ')}`,
    `${words.stages.authorization}: ${verdict ?? words.notReached}`,
    authorization && words.decision(authorization),
    ...(authorization?.grants.flatMap(describeGrant) ?? []),
    authorization?.moreGrants && words.moreGrants(authorization.moreGrants),
    `${words.stages.admission}: ${admissionVerdict(request)}`,
    ...(admission?.changes.map(
      ({ plugin, paths }) => `${plugin} ${words.changed} ${paths.join(', ')}`,
    ) ?? []),
    admission?.refusedBy && `${admission.refusedBy}: ${words.refused}`,
    admission?.passed && words.passed(admission),
    ...(admission?.warnings ?? []),
    request.isReview
      ? words.review(authorization?.isAllowed === true)
      : [result.status, words.effects[result.effect], result.message].filter(Boolean).join(': '),
  ].filter((line): line is string => typeof line === 'string' && line !== '');
}

function describeGrant(grant: Grant): string[] {
  const words = apiRequestMessages.current;
  const { subject, binding, role, rules, otherNamespace, isRoleMissing, moreRules } = grant;
  const chain = [subject, binding, role].map(({ kind, name }) => `${kind} ${name}`).join(' → ');
  const fieldText = (field: RuleField): string =>
    `${field.name}: ${valuesText(field)}${field.matches ? '' : ` (${words.noMatch})`}`;
  return [
    isRoleMissing ? `${chain} (${words.missing})` : chain,
    otherNamespace && `${binding.kind} ${binding.name} ${words.onlyIn(otherNamespace)}`,
    ...rules.map((fields) => fields.map(fieldText).join('; ')),
    moreRules > 0 ? words.moreRules(moreRules) : '',
  ];
}
