/** A ticket shop of twelve workloads that name each other in their environment. Its images need stand-ins. */

/** Each workload, and the Services that it calls. */
export const TICKET_CALLS: Readonly<Record<string, readonly string[]>> = {
  storefront: ['banners', 'basket', 'booking', 'exchange-rates', 'programme', 'seat-suggestions'],
  banners: [],
  basket: ['basket-store'],
  'basket-store': [],
  booking: ['basket', 'card-payments', 'exchange-rates', 'mailer', 'programme', 'ticket-printer'],
  'card-payments': [],
  'exchange-rates': [],
  mailer: [],
  programme: [],
  'seat-suggestions': ['programme'],
  'ticket-printer': [],
  'uptime-check': ['storefront'],
};

function objectsOf(name: string, calls: readonly string[]): object[] {
  const [metadata, labels] = [{ name }, { app: name }];
  const env = calls.map((called) => ({
    name: `${called.toUpperCase().replaceAll('-', '_')}_URL`,
    value: `http://${called}:8080`,
  }));
  const containers = [{ name, image: `tickets/${name}:1`, env, ports: [{ containerPort: 8080 }] }];
  const template = { metadata: { labels }, spec: { serviceAccountName: name, containers } };
  const type = name === 'storefront' ? 'NodePort' : 'ClusterIP';
  const service = { type, selector: labels, ports: [{ port: 8080 }] };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    ...(name === 'uptime-check'
      ? []
      : [{ apiVersion: 'v1', kind: 'Service', metadata, spec: service }]),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: labels }, template },
    },
  ];
}

/** The manifest, as JSON on one line. */
export const ticketShop: string = JSON.stringify({
  apiVersion: 'v1',
  kind: 'List',
  items: Object.entries(TICKET_CALLS).flatMap(([name, calls]) => objectsOf(name, calls)),
});

/** The command that makes one of the calls optional. */
export const makeBannersOptional = `echo '{image: tickets/storefront, base: stand-in, calls: {banners: optional}}' > storefront.yaml; standin -f storefront.yaml`;
