/** The messages of a step, as arrows between the parties that sent and received them. */
import { say } from '../../../../lib/picture/words/exchange.ts';
import type { Form, FormContext } from '../../form.ts';
import { subjectPods } from '../../pod-history.ts';
import { admission } from './admission.ts';
import { apiCalls } from './api-calls.ts';
import { arrangeCalls } from './arrange.ts';
import { manager, scheduler } from './components.ts';
import { apiServer, type Call, mergeCalls, type Party, userParty } from './messages.ts';
import { callParty, networkCalls } from './network-calls.ts';
import { stopCalls, stopParties } from './stop-calls.ts';

function apiParties({ fields }: FormContext): Party[] {
  const admits = fields.has('admission') || fields.has('mutation');
  const other = admits
    ? admission
    : fields.has('scheduler')
      ? scheduler
      : fields.has('controllers') && manager;
  return [userParty('kubectl'), apiServer, ...(other ? [other] : [])];
}

/** Returns the calls, and the parties that are drawn until there is one. */
function exchangeOf(context: FormContext): readonly [Call[], Party[]] {
  if (context.path === 'stop') return [stopCalls(context), stopParties(context)];
  if (context.path !== 'request') return [apiCalls(context), apiParties(context)];
  const pods = subjectPods(context).slice(0, context.fields.has('namespace') ? 2 : 3);
  return [networkCalls(context), pods.map((pod) => callParty(pod, 'user', context))];
}

export const exchange: Form = {
  title: say('title'),
  // Outside a step, nothing says since when the messages matter.
  appliesTo: () => false,
  draw(context) {
    const [calls, parties] = exchangeOf(context);
    const standing = parties.length > 0 ? parties : [userParty('curl')];
    return { arrangements: arrangeCalls(mergeCalls(calls), standing, context), moments: [] };
  },
};
