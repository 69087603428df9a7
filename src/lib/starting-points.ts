/** The sandbox's ready applications. Their inputs are in session/starting-points. */

export const startingPoints = ['web', 'shop', 'database', 'autoscaler'] as const;
export type StartingPoint = (typeof startingPoints)[number];

/** Returns the name of a starting point's manifest in the home folder. */
export const manifestOf = (start: StartingPoint): string => `example-${start}.yaml`;

export const applyCommandOf = (start: StartingPoint): string =>
  `kubectl apply -f ${manifestOf(start)}`;

/** The commands that the page suggests for each starting point, in order. */
export const suggestedCommands: Readonly<Record<StartingPoint, readonly string[]>> = {
  web: [
    'kubectl scale deployment web --replicas=5',
    'kubectl set image deployment/web web=nginx:1.28',
  ],
  shop: [
    'kubectl scale deployment cart --replicas=0',
    'kubectl scale deployment cart --replicas=1',
  ],
  database: [
    'kubectl exec db-0 -- redis-cli set name Ada',
    'kubectl delete pod db-0',
    'kubectl exec db-0 -- redis-cli get name',
  ],
  autoscaler: ['hey -z 2m -c 5 -q 4 -disable-keepalive http://worker-1:30080/'],
};
