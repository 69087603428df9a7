/**
 * Enforces a namespace's ResourceQuotas. A request's usage is first added to the quotas' status by
 * compare-and-swap. Requests that arrive meanwhile wait and are charged as one batch.
 * The rules are those of apiserver pkg/admission/plugin/resourcequota/controller.go.
 *
 * Simplified (Quotas and limits): You cannot make a resource require a quota (`limitedResources`).
 * kubeadm does not configure that either.
 */
import { resourceOf } from '../../../api/kind.ts';
import { evaluatorOf } from '../../../api/quota/evaluator.ts';
import type { Server } from '../request-context.ts';
import { forbid } from './forbid.ts';
import { entriesOf } from './namespace-contents.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { QuotaLedger } from './quota-ledger.ts';

export const resourceQuotaPlugin: AdmissionPlugin = {
  name: 'ResourceQuota',
  handles({ operation, resource: { kind }, context }) {
    if (!kind.namespaced) return false;
    const { subresource } = context.route;
    if (operation === 'CREATE') return subresource === '';
    if (operation === 'DELETE' || kind.group !== '') return false;
    if (kind.kind === 'Pod') return subresource === 'resize';
    return subresource === '' && evaluatorOf(kind.plural)?.countsUpdates === true;
  },
  *validate(attributes) {
    const { server, route } = attributes.context;
    if (entriesOf(server, 'resourcequotas', route.namespace).length === 0) return;
    const evaluator = evaluatorOf(resourceOf(attributes.resource.kind));
    if (evaluator === undefined) return;
    const verdict = yield* ledgerOf(server, route.namespace).submit({ attributes, evaluator });
    if (typeof verdict === 'string') forbid(attributes, verdict);
    if (verdict !== true) throw verdict;
  },
};

const ledgers = new WeakMap<Server, Map<string, QuotaLedger>>();

function ledgerOf(server: Server, namespace: string): QuotaLedger {
  const byNamespace = ledgers.get(server) ?? new Map<string, QuotaLedger>();
  const ledger = byNamespace.get(namespace) ?? new QuotaLedger();
  ledgers.set(server, byNamespace.set(namespace, ledger));
  return ledger;
}
