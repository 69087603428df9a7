/** The outcomes of a goal's request, in lessons and in the review of an exam. */
export const requestOutcomes = {
  none: 'no connection',
  missing: 'the object does not exist',
  'no-address': 'there is no running Pod to receive it',
  'no-controller': 'no running ingress controller serves the class of this Ingress',
  'no-sender': 'the sender is not running',
  unresolved: 'the host name did not resolve',
  refused: 'connection refused',
  timeout: 'connection timed out',
  'not-http': 'connected, but no HTTP response',
};
