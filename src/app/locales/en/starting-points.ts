export const messages = {
  offer: 'Or start with a running application',
  menu: 'Start with a running application',
  openManifest: (path: string) => `Open ${path}`,
  web: {
    title: 'A website with visitors',
    purpose: 'Scale it and update it',
    suggestion:
      'Three Pods serve a website. Add more, or update them, and watch where the requests go.',
  },
  shop: {
    title: 'A shop behind an Ingress',
    purpose: 'Stop one part and see which requests fail',
    suggestion:
      'An Ingress sends visitors to the catalog or the cart. Stop the cart, click a failed request, and start it again.',
  },
  database: {
    title: 'A database with a volume',
    purpose: 'Delete its Pod and keep the data',
    suggestion:
      'Redis keeps its data on a volume. Store a value, delete the Pod, and read the value when the new Pod runs.',
  },
  autoscaler: {
    title: 'An application that scales itself',
    purpose: 'Send more requests and watch Pods appear',
    suggestion:
      'An autoscaler adds Pods when their CPU use is high. Send 20 more requests a second for two minutes.',
  },
};
