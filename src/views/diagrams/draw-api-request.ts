/** Draws an API request's result, and its way through the API server's three stages. */
import { box, chain, column, type Items, row, text } from '../../lib/picture/items.ts';
import { list } from '../../lib/picture/list.ts';
import type { Group, Text } from '../../lib/picture/picture.ts';
import { type PlainWord, say } from '../../lib/picture/words/diagrams.ts';
import { readApiRequests } from './api-request.ts';
import type { ApiRequestView, Grant, RuleField } from './api-request-data.ts';
import type { DiagramForm } from './builder.ts';
import { ageText, cut, earlierOptions, line, toneOf, verdict } from './items.ts';

export const apiRequest: DiagramForm = {
  appliesTo: (subject, source) =>
    /^(ServiceAccount|Role|RoleBinding|kube-apiserver)$/.test(subject.kind) ||
    readApiRequests(subject, source, 1).length > 0,

  draw({ subject, option, world }) {
    const requests = readApiRequests(subject, world);
    const request = requests[Number(option)] ?? requests[0];
    if (request === undefined) return undefined;
    const { authorization, admission, result } = request;
    const stages = chain([
      authenticationStage(request),
      { style: authorization ? 'path' : 'possible' },
      authorizationStage(request),
      { style: admission ? 'path' : 'possible' },
      admissionStage(request),
    ]);
    return {
      root: column([headline(request, world.now), stages], { gap: 'wide' }),
      options: earlierOptions(requests.length),
      // The first two stages explain their own refusals.
      notes: [authorization?.isAllowed ? result.message : '', ...(admission?.warnings ?? [])],
    };
  },
};

function headline(request: ApiRequestView, now: number): Group {
  const { action, program, isReview, authorization, result, at } = request;
  const isAllowed = authorization?.isAllowed === true;
  return line([
    row([
      text('caption', program, { priority: 'high' }),
      cut('focus', `${action.verb} ${action.resource} ${action.name}`.trim(), 48),
      !!action.namespace &&
        text('caption', say('inNamespace', action.namespace), { priority: 'high' }),
    ]),
    row([
      isReview
        ? verdict(isAllowed, say('review', isAllowed ? 'yes' : 'no'))
        : verdict(!result.isError, result.status),
      result.effect !== 'none' && text('caption', say(result.effect)),
      ageText(now - at),
    ]),
  ]);
}

function stage(name: PlainWord, hasPassed: boolean | undefined, word: PlainWord, rows: Items) {
  const title = line([text('title', say(name)), verdict(hasPassed, say(word))]);
  return box('card', [title, ...rows], { id: name, tone: toneOf(hasPassed) });
}

const note = (phrase: Text['text']): Text => text('caption', phrase, { priority: 'low' });

function authenticationStage({ authentication }: ApiRequestView): Group {
  const { method, caller, actsAs, groups } = authentication;
  const memberships = groups.slice(0, 3).map((name) => row([note(say('group')), note(name)]));
  return stage('authentication', caller !== '', `by-${method}`, [
    caller ? cut('name', caller, 44) : text('caption', say('unidentified')),
    !!actsAs && column([text('caption', say('actsAs')), cut('name', actsAs, 44)]),
    ...memberships,
    groups.length > 3 && note(`+${groups.length - 3}`),
  ]);
}

function authorizationStage({ authorization }: ApiRequestView): Group {
  if (!authorization) return stage('authorization', undefined, 'notReached', []);
  const { isAllowed, by, grants, moreGrants } = authorization;
  return stage('authorization', isAllowed, isAllowed ? 'allowed' : 'denied', [
    !(isAllowed && by === 'rbac') && text('caption', say(`by-${by}`)),
    grants.length > 0 && list(grants, grantCard, { columns: 1, sortOf: () => 0 }),
    grants.length > 0 && moreGrants > 0 && note(say('moreGrants', moreGrants)),
  ]);
}

/** The way from a subject through a binding to a role, and the role's closest rules. */
function grantCard(grant: Grant): Group {
  const { subject, binding, role, otherNamespace, isRoleMissing, rules, moreRules } = grant;
  const objects = [subject, binding, role].map(({ kind, name }, index) =>
    line([text('caption', index > 0 ? `→ ${kind}` : kind), cut('name', name, 28)], {
      priority: index === 0 ? 'medium' : undefined,
    }),
  );
  const ruleCards = rules.map((fields, index) =>
    box('card', fields.map(fieldRow), { padding: 'slim', priority: index > 0 ? 'low' : undefined }),
  );
  return column([
    ...objects,
    !!otherNamespace && verdict(false, say('onlyIn', otherNamespace)),
    isRoleMissing && verdict(false, say('missing')),
    ...ruleCards,
    moreRules > 0 && note(say('moreRules', moreRules)),
  ]);
}

/** The core API group is the empty string. */
const fieldRow = ({ name, values, matches }: RuleField): Group =>
  row(
    [verdict(matches, `${name}:`), cut('value', values.map((each) => each || '""').join(', '), 32)],
    {
      align: 'start',
    },
  );

function admissionStage({ admission, authorization, action, isReview }: ApiRequestView): Group {
  if (!admission) {
    const skipped = /^(get|list|watch)$/.test(action.verb) ? 'readsSkip' : 'noAdmission';
    const isReached = !isReview && authorization?.isAllowed;
    return stage('admission', undefined, isReached ? skipped : 'notReached', []);
  }
  const { refusedBy, changes, passed } = admission;
  const changed = list(
    changes,
    ({ plugin, paths }) =>
      column([text('caption', say('changedBy', plugin)), cut('value', paths.join(', '), 32)]),
    { columns: 1, places: 4 },
  );
  return stage('admission', !refusedBy, refusedBy ? 'notAdmitted' : 'admitted', [
    refusedBy ? cut('name', refusedBy, 44, { tone: 'failed' }) : changes.length > 0 && changed,
    passed > 0 && note(say('passedPlugins', passed)),
  ]);
}
