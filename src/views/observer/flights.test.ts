import { expect, it } from 'vitest';
import { FlightReader } from './flights.ts';

const pod = { machine: 'worker-1', pod: 'web' };
const flights = new FlightReader(
  (ip) => (ip === '10.244.1.5' ? (pod as never) : undefined),
  () => undefined,
);
const of = (src: string, dst: string, what: string) =>
  flights.flightOf({
    at: 1,
    site: 2,
    record: {
      type: 'flight',
      id: 7,
      from: 'worker-1',
      to: 'worker-1',
      dueAt: 2,
      what,
      src,
      dst,
      protocol: 'tcp',
      program: 'kubelet',
      isBrief: true,
    },
  });

it('draws a probe from the machine to the Pod, and the response back', () => {
  const request = of('192.168.56.11:40000', '10.244.1.5:8080', 'GET /healthz');
  expect(request).toMatchObject({ kind: 'packet', from: { machine: 'worker-1' }, to: pod });
  const response = of('10.244.1.5:8080', '192.168.56.11:40000', '200 OK');
  expect(response).toMatchObject({ kind: 'packet', from: pod, to: { machine: 'worker-1' } });
});

it('draws control plane traffic between the components involved', () => {
  const request = of('192.168.56.11:40001', '192.168.56.10:6443', 'PATCH /api/v1/nodes/worker-1');
  expect(request).toMatchObject({ kind: 'write', to: { component: 'kube-apiserver' } });
  const event = of('192.168.56.10:6443', '192.168.56.11:40001', 'ADDED Pod web');
  expect(event).toMatchObject({ kind: 'watch', to: { component: 'kubelet' } });
});
