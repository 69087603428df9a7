/** The provider's cloud-controller-manager: routes to the Pods, and load balancers. */
import type { Node } from '../../api/types.gen.ts';
import type { Program } from '../../host/index.ts';
import { stackOf } from '../../host/net/index.ts';
import { resources } from '../../k8s/client/index.ts';
import { ServiceController } from './load-balancer/service-controller.ts';
import { connectProvider } from './provider.ts';
import { PodRoutes } from './routes.ts';

export const cloudControllerManager: Program = {
  name: 'cloud-controller-manager',
  *main(process) {
    const loop = yield* connectProvider(process);
    if (loop === undefined) return 1;
    const nodes = loop.watch<Node>(resources.Node);
    const routes = new PodRoutes(stackOf(process).host);
    const services = new ServiceController(process, loop);
    return yield* loop.run(function* () {
      routes.update(nodes());
      yield* services.reconcile(nodes());
    });
  },
};
