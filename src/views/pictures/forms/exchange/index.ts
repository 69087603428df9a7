/** The messages of a step, as arrows between the parties that sent and received them. */
import { say } from '../../../../lib/picture/words/exchange.ts';
import { justAfter } from '../../change-log.ts';
import type { Form, FormContext } from '../../form.ts';
import { subjectPods } from '../../pod-history.ts';
import { admission } from './admission.ts';
import { apiCalls } from './api-calls.ts';
import { arrangeCalls } from './arrange.ts';
import { manager, scheduler } from './components.ts';
import {
  apiServer,
  type RequestMessage,
  mergeCalls,
  type Party,
  programParty,
  machineParty,
  userParty,
} from './messages.ts';
import { callParty, networkCalls } from './network-calls.ts';
import { stopCalls, stopParties } from './stop-calls.ts';

function apiParties({ fields, observer }: FormContext): Party[] {
  const admits = fields.has('admission') || fields.has('mutation');
  const other = admits
    ? admission
    : fields.has('scheduler')
      ? scheduler
      : fields.has('controllers') && manager;
  const program = fields.has('watch') && observer.messageLog.events.at(-1)?.program;
  return [
    userParty('kubectl'),
    apiServer,
    ...(program ? [programParty(program)] : []),
    ...(other ? [other] : []),
  ];
}

function withPreviousStep(context: FormContext): FormContext {
  const { world, observer, changes } = context;
  const starts = (world.lesson?.view.steps ?? []).flatMap(({ begunAt }) => begunAt ?? []);
  const start = starts.filter((at) => at <= changes.start).at(-2);
  if (start === undefined) return context;
  return { ...context, changes: observer.changeLog.since(justAfter(start), observer.clusterName) };
}

/** Returns the calls, and the parties that are drawn until there is one. */
function exchangeOf(context: FormContext): readonly [RequestMessage[], Party[]] {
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
    const [calls, parties] = exchangeOf(
      context.fields.has('previous-step') ? withPreviousStep(context) : context,
    );
    const standing =
      parties.length > 0
        ? parties
        : [userParty('curl'), ...context.machines.slice(0, 2).map(machineParty)];
    return { ...arrangeCalls(mergeCalls(calls), standing, context), moments: [] };
  },
};
