/** The names and explanations of the statecharts, their states and their events. */

/** A name and a short explanation. */
export type Entry = readonly [name: string, about: string];

export interface ChartWords {
  readonly chart: Entry;
  /** The plural noun for its instances. */
  readonly instances: string;
  readonly states: Readonly<Record<string, Entry>>;
  /** By event, or by `EVENT → STATE` where the target needs its own explanation. */
  readonly events: Readonly<Record<string, Entry>>;
}

const charts: Readonly<Record<string, ChartWords>> = {
  'scheduler-pod': {
    chart: ['Scheduling', "A Pod's way through the scheduler, from the queue to a node."],
    instances: 'Pods',
    states: {
      unscheduled: ['Unscheduled', 'The scheduler has seen a Pod that has no node.'],
      active: ['In the queue', 'The Pod waits in the active queue for its turn.'],
      filtering: ['Filtering', 'The scheduler finds the nodes on which the Pod can run.'],
      scoring: ['Scoring', 'The scheduler gives each of those nodes a score.'],
      binding: ['Binding', 'The scheduler asks the API server to assign the Pod to the node.'],
      bound: ['Bound', "The Pod has a node. That node's kubelet takes over."],
      preempting: [
        'Preempting',
        'The scheduler checks whether evicting Pods of lower priority would make room.',
      ],
      unschedulable: ['Unschedulable', 'No node fits. The Pod waits for a change that could help.'],
      backoff: ['Back-off', 'The Pod waits 1 to 10 seconds after a failed attempt.'],
      removed: ['Removed', 'The Pod was deleted, or got a node in another way.'],
    },
    events: {
      add: ['added', 'The scheduler put the Pod in its queue.'],
      pop: ['its turn', 'The scheduler took the Pod from the front of the queue.'],
      'filtered → scoring': ['several nodes fit', 'Several nodes passed the filters.'],
      'filtered → binding': [
        'one node fits',
        'Only one node passed the filters, so no scores are needed.',
      ],
      'filtered → preempting': ['no node fits', 'No node passed the filters.'],
      scored: ['best node chosen', 'The scheduler chose the node with the highest score.'],
      bindSucceeded: ['binding stored', "The API server stored the Pod's node."],
      bindFailed: ['binding failed', 'The API server did not store the binding.'],
      attemptFailed: ['attempt failed', 'This attempt found no node for the Pod.'],
      clusterChanged: [
        'change seen',
        'Something changed in the cluster that could make the Pod fit.',
      ],
      podUpdated: ['Pod updated', 'The Pod itself was changed.'],
      flush: ['5 min passed', 'The Pod has waited five minutes, so the scheduler tries again.'],
      'after backoff': ['wait over', 'The back-off time is over.'],
      remove: ['Pod gone', 'The Pod was deleted, or no longer needs a node.'],
    },
  },
  'work-queue-key': {
    chart: [
      'Work queue',
      "An object's key in a controller's work queue, from a change to its reconcile.",
    ],
    instances: 'Keys',
    states: {
      idle: ['Idle', 'The key is not in the queue.'],
      queued: ['Queued', 'The key waits for a worker. More changes do not add it a second time.'],
      reconciling: [
        'Reconciling',
        'A worker compares the desired state with the actual state, and sends writes.',
      ],
      changedMeanwhile: [
        'Changed again',
        'Something changed during the reconcile, so another one will follow.',
      ],
      waitingForExpectations: [
        'Awaiting cache',
        'The controller waits until its cache shows its own writes, so that it does not repeat them.',
      ],
      backoff: ['Back-off', 'The reconcile failed. The key waits longer after each failure.'],
      delayed: ['Delayed', 'The controller will look at the key again at a set time.'],
      done: ['Done', 'Nothing is left to do until the next change.'],
    },
    events: {
      add: ['change seen', 'The controller saw a change that concerns this key.'],
      addAfter: ['for later', 'The controller asked to look at the key later.'],
      'get → reconciling': ['worker takes it', 'A worker took the key from the queue.'],
      'get → waitingForExpectations': [
        'cache behind',
        'A worker took the key, but the cache is not up to date yet.',
      ],
      done: ['finished', 'The reconcile has finished.'],
      'done → queued': [
        'again',
        'The reconcile has finished, and the newer change needs another one.',
      ],
      'done → backoff': ['failed', 'The reconcile failed.'],
      'done → delayed': [
        'check later',
        'The reconcile has finished, and a later check is scheduled.',
      ],
      expectationsMet: ['caught up', "The cache now shows the controller's writes."],
      due: ['wait over', 'The waiting time is over.'],
    },
  },
  'api-request': {
    chart: [
      'API request',
      "A request's way through the API server, from authentication to storage.",
    ],
    instances: 'Requests',
    states: {
      received: ['Received', 'The request has arrived.'],
      authenticating: ['Authentication', 'The API server finds out who sent the request.'],
      authorizing: ['Authorization', 'The API server checks whether that user may do this.'],
      handling: ['Handling', 'The API server reads the requested objects, or prepares a write.'],
      'writing.mutating': ['Mutating', 'Mutating admission plugins may change the object.'],
      'writing.validating': ['Validation', "The API server checks the object's fields."],
      'writing.admitting': [
        'Admission',
        'Validating admission plugins, such as quotas, may refuse the write.',
      ],
      'writing.storing': [
        'Storing',
        'The API server waits until etcd has stored the change. A dry run stores nothing.',
      ],
      streaming: ['Streaming', 'The response stays open, as for a watch or for logs.'],
      answered: ['Answered', 'The request succeeded.'],
      rejected: ['Rejected', 'The client got an error.'],
      cancelled: ['Cancelled', 'The request ended without a complete response.'],
    },
    events: {
      receive: ['work starts', 'The API server started to work on the request.'],
      authenticated: ['user known', 'The API server identified the user.'],
      allowed: ['allowed', 'The user is allowed to do this.'],
      admit: ['write', 'The request creates or changes an object.'],
      admitRemoval: ['delete', 'The request deletes an object.'],
      write: ['direct write', 'The API server writes without running admission.'],
      mutated: ['mutated', 'The mutating admission plugins have run.'],
      valid: ['valid', "The object's fields are valid."],
      admitted: ['admitted', 'No admission plugin refused the write.'],
      retry: ['start over', 'The request starts another write, for example after a conflict.'],
      stream: ['stream', 'The API server started to stream the response.'],
      end: ['stream ended', 'The stream has ended.'],
      succeed: ['success', 'The API server sent a successful response.'],
      fail: ['error', 'The API server answered with an error.'],
      cancel: ['cancel', 'The client cancelled the request, or the connection closed.'],
    },
  },
  'watch-cache': {
    chart: [
      'Watch cache',
      "The API server's copy of one resource, which it keeps up to date from etcd.",
    ],
    instances: 'Resources',
    states: {
      disconnected: ['Disconnected', 'There is no connection to etcd.'],
      listing: ['Listing', 'The cache reads all objects from etcd.'],
      watching: ['Watching', 'etcd sends every change to the cache.'],
      waiting: ['Waiting', 'The cache waits one second after an error.'],
    },
    events: {
      connected: ['connected', 'The API server connected to etcd.'],
      lost: ['link lost', 'The connection to etcd was lost.'],
      listed: ['listed', 'etcd returned all objects.'],
      failed: ['error', 'etcd answered with an error.'],
      expired: ['too old', 'etcd has compacted the revisions that the cache missed.'],
      'after retry': ['retry', 'The cache tries again.'],
    },
  },
  'etcd-link': {
    chart: ['etcd connection', "The API server's connection to etcd."],
    instances: 'Connections',
    states: {
      dialing: ['Connecting', 'The API server opens a connection to an etcd member.'],
      connected: ['Connected', 'The API server can read and write.'],
      waiting: ['Waiting', 'The API server waits one second before the next attempt.'],
    },
    events: {
      opened: ['opened', 'etcd accepted the connection.'],
      lost: ['lost', 'The connection failed or was closed.'],
      'after retry': ['retry', 'The API server tries again.'],
    },
  },
  'etcd-member': {
    chart: ['Raft role', 'The role of an etcd member in the Raft protocol.'],
    instances: 'Members',
    states: {
      follower: ['Follower', "The member copies the leader's log."],
      preCandidate: ['Pre-candidate', 'The member asks whether the others would vote for it.'],
      candidate: ['Candidate', 'The member starts a new term and asks for votes.'],
      leader: ['Leader', 'The member orders all writes and sends them to the followers.'],
    },
    events: {
      electionTimeout: ['election timeout', 'The member has heard from no leader for too long.'],
      campaign: ['election starts', 'The member started an election.'],
      elected: ['elected', 'A majority voted for this member.'],
      stepDown: [
        'steps down',
        'The member learned of another leader or a newer term, or lost its majority.',
      ],
    },
  },
  'leader-election': {
    chart: [
      'Leader election',
      'Of several replicas, only the one that holds the Lease does any work.',
    ],
    instances: 'Replicas',
    states: {
      'seeking.trying': ['Acquiring', 'The replica tries to get the Lease.'],
      'seeking.waiting': [
        'Standing by',
        'The replica does not have the Lease, and waits for its next attempt.',
      ],
      'leading.resting': ['Leading', 'The replica holds the Lease and does the work.'],
      'leading.renewing.trying': ['Renewing', 'The leader writes the current time to the Lease.'],
      'leading.renewing.waiting': ['Retrying', 'A renewal failed. The leader waits two seconds.'],
      lost: ['Lease lost', 'The replica could not renew the Lease, and exits.'],
    },
    events: {
      won: ['Lease written', 'The API server stored the Lease with this replica as its holder.'],
      denied: ['failed', 'Another replica holds the Lease, or the request failed.'],
      'after retry': ['retry', 'The replica tries again.'],
      'after 2000': ['after 2 s', 'Two seconds have passed, so the leader renews the Lease.'],
      'after 10000': ['after 10 s', 'No renewal has succeeded for ten seconds.'],
    },
  },
  reflector: {
    chart: [
      'Reflector',
      "Keeps a component's cache of one resource up to date: it lists once, then watches.",
    ],
    instances: 'Caches',
    states: {
      listing: ['Listing', 'The component reads all objects from the API server.'],
      watching: ['Watching', 'The API server sends every change to the component.'],
      resting: ['Wait to list', 'The component backs off, and will then list again.'],
      pausing: ['Wait to watch', 'The component backs off, and will then resume the watch.'],
    },
    events: {
      listed: ['listed', 'The API server returned all objects.'],
      failed: ['error', 'The list request failed.'],
      ended: ['watch ended', 'The watch reached its timeout, so the component started another.'],
      refused: ['refused', 'The watch could not start.'],
      expired: ['watch broke', 'The watch broke, or its resource version is too old.'],
      'after rest': ['retry', 'The back-off time is over.'],
    },
  },
  'pod-worker': {
    chart: [
      'Pod worker',
      "The kubelet's loop that keeps one Pod's containers as its spec describes them.",
    ],
    instances: 'Pods',
    states: {
      new: ['New', 'The kubelet has learned of the Pod.'],
      syncing: ['Syncing', 'The kubelet mounts volumes, and starts or stops containers.'],
      settling: ['Deciding', 'The kubelet decides when the next sync is needed.'],
      resting: ['In sync', 'Nothing is left to do until something changes.'],
      waiting: ['Sync planned', 'Another sync is scheduled, for a retry or to update a volume.'],
      terminating: ['Terminating', "The kubelet stops the Pod's containers."],
      terminated: [
        'Cleaning up',
        "The containers have stopped. The kubelet releases the Pod's resources.",
      ],
      finished: ['Finished', 'The kubelet has finished with the Pod.'],
    },
    events: {
      begin: ['first sync', 'The kubelet started to work on the Pod.'],
      update: ['update', "The Pod, a container or a probe's result changed."],
      synced: ['sync done', 'The sync has finished.'],
      'always → syncing': ['changed', 'Something changed during the sync.'],
      'always → waiting': ['sync later', 'The Pod needs another sync later.'],
      'always → resting': ['all done', 'The Pod needs no further sync.'],
      'after again': ['sync due', 'The scheduled sync is due.'],
      terminate: ['must stop', 'The Pod was deleted or evicted, or it has finished.'],
      hurry: ['less time', "The Pod's grace period was shortened."],
      stopped: ['all stopped', 'All containers have stopped.'],
      cleaned: ['cleaned up', "The Pod's resources were released."],
    },
  },
  probe: {
    chart: ['Probe', 'A startup, readiness or liveness probe of one container.'],
    instances: 'Probes',
    states: {
      delaying: ['Initial delay', 'The kubelet waits before the first attempt.'],
      probing: ['Probing', 'The kubelet checks the container.'],
      judging: ['Counting', 'The kubelet counts how often this result has occurred in a row.'],
      settling: ['New result', "A threshold was reached, so the probe's result has changed."],
      waiting: ['Waiting', "The kubelet waits for the probe's period."],
      resting: [
        'Suspended',
        'To save work, the simulation skips attempts while they are sure to succeed.',
      ],
      over: ['Finished', 'A startup probe has its result, or a liveness probe has failed.'],
    },
    events: {
      'after initial': ['delay over', 'The initial delay is over.'],
      'after period': ['next period', 'The next attempt is due.'],
      succeeded: ['result', 'The attempt succeeded.'],
      failed: ['failure', 'The attempt failed.'],
      errored: ['error', 'The probe could not be run. This does not count.'],
      doubted: ['may fail', 'Something changed that could make the probe fail.'],
      'always → settling': ['threshold reached', 'The result has occurred often enough in a row.'],
      'always → waiting': ['continue', 'The kubelet continues to probe.'],
      'always → resting': [
        'stable',
        'The container is healthy, and nothing could change that now.',
      ],
      'always → over': ['final result', 'This probe needs no more attempts.'],
    },
  },
  'node-lease': {
    chart: ['Heartbeat', "The kubelet renews the node's Lease to show that the node is alive."],
    instances: 'Leases',
    states: {
      renewing: ['Renewing', 'The kubelet writes the current time to the Lease.'],
      fresh: ['Renewed', 'The kubelet waits for the next heartbeat, by default ten seconds.'],
      retrying: ['Back-off', 'A renewal failed. The kubelet waits up to seven seconds.'],
    },
    events: {
      renewed: ['stored', 'The API server stored the Lease.'],
      failed: ['failed', 'The request failed.'],
      'after interval': ['due', 'The next heartbeat is due.'],
      'after retry': ['retry', 'The kubelet tries again.'],
    },
  },
  sandbox: {
    chart: [
      'Sandbox',
      "A Pod's pause container, which holds its network namespace and IP address.",
    ],
    instances: 'Sandboxes',
    states: {
      creating: ['Creating', 'The container runtime creates the sandbox.'],
      settingUp: ['Network setup', 'The CNI plugin connects the Pod and gives it an IP address.'],
      ready: ['Ready', 'The pause process runs, and containers can join its namespaces.'],
      notReady: ['Not ready', 'The pause process has exited.'],
      stopping: ['Stopping', 'The runtime stops the pause process.'],
      stopped: ['Stopped', "The Pod's network was removed."],
      failed: ['Failed', 'The sandbox could not be set up.'],
      removed: ['Removed', 'The sandbox no longer exists.'],
    },
    events: {
      'after create': ['created', 'The runtime has created the sandbox.'],
      'after stop': ['exited', 'The pause process has stopped.'],
      networkReady: ['network ready', "The Pod's network is set up."],
      networkFailed: ['CNI error', "The Pod's network could not be set up."],
      pauseExited: ['pause exited', 'The pause process exited.'],
      stop: ['stop', 'The runtime was asked to stop the sandbox.'],
      lost: ['power lost', 'The machine lost its power.'],
      remove: ['remove', 'The runtime was asked to remove the sandbox.'],
    },
  },
  container: {
    chart: ['Container', 'One run of a container. A restart creates a new container.'],
    instances: 'Containers',
    states: {
      creating: ['Creating', "The runtime prepares the container's file system."],
      created: ['Created', 'The container exists, but has no process yet.'],
      starting: ['Starting', "The runtime prepares to run the container's command."],
      spawning: ['Executing', "The runtime starts the container's first process."],
      running: ['Running', "The container's process runs."],
      stopping: [
        'Stopping',
        'The process got SIGTERM. It gets SIGKILL when the grace period is over.',
      ],
      exited: ['Exited', 'The container has no process. Its logs still exist.'],
      removed: ['Removed', 'The container no longer exists.'],
    },
    events: {
      'after create': ['created', 'The runtime has created the container.'],
      'after start': ['prepared', 'The runtime is ready to run the command.'],
      start: ['start', 'The runtime was asked to start the container.'],
      started: ['process runs', 'The process has started.'],
      startFailed: ['start failed', 'The command could not be run.'],
      exited: ['process exited', 'The process exited.'],
      stop: ['stop', 'The runtime was asked to stop the container.'],
      lost: ['power lost', 'The machine lost its power.'],
      remove: ['remove', 'The runtime was asked to remove the container.'],
    },
  },
  pull: {
    chart: ['Image pull', 'The download of one image to a node.'],
    instances: 'Pulls',
    states: {
      resolving: ['Resolving', "The runtime asks the registry for the image's manifest."],
      downloading: [
        'Downloading',
        'The runtime downloads the layers that the node lacks, if the image exists.',
      ],
      done: ['Finished', "The runtime has reported the image, or the registry's error."],
      failed: ['Interrupted', 'The pull was interrupted.'],
    },
    events: {
      'after resolve': ['look-up ended', 'The look-up in the registry has ended.'],
      'after download': ['nothing left', 'Nothing is left to download.'],
      cutOff: ['cut off', 'The connection to the registry was lost.'],
    },
  },
  'service-connection': {
    chart: [
      'Service connection',
      'A connection to a Service, in the kernel of the node that translates its address.',
    ],
    instances: 'Connections',
    states: {
      matching: ['Matching', 'The first packet passes through the rules that kube-proxy wrote.'],
      translated: [
        'Translated',
        "The Service's address was replaced by an endpoint's. No reply has come yet.",
      ],
      established: [
        'Established',
        'The endpoint has replied. conntrack translates all later packets.',
      ],
      expired: ['Expired', 'conntrack has forgotten the connection.'],
      noEndpoints: [
        'No endpoints',
        'The Service has no ready endpoint, so the connection is refused.',
      ],
    },
    events: {
      'ruleMatched → translated': [
        'endpoint chosen',
        "A rule chose one of the Service's endpoints.",
      ],
      'ruleMatched → noEndpoints': [
        'rejected',
        'The rule for a Service without endpoints rejected the packet.',
      ],
      reply: ['first reply', 'The first packet came back from the endpoint.'],
      timeout: ['timeout', 'No packet has used the connection for too long.'],
      deleted: ['deleted', 'The conntrack entry was deleted.'],
    },
  },
  'kube-proxy-sync': {
    chart: ['Rule sync', "kube-proxy's loop that writes the node's rules for Services."],
    instances: 'Programs',
    states: {
      waiting: ['Starting', 'kube-proxy waits for the lists of Services and EndpointSlices.'],
      syncing: ['Writing rules', 'kube-proxy writes the rules to the kernel.'],
      idle: ['Idle', 'The latest sync has finished.'],
      held: [
        'Rate limited',
        'A change waits, because kube-proxy syncs about once a second at most.',
      ],
    },
    events: {
      synced: ['caches filled', 'kube-proxy has all Services and EndpointSlices.'],
      changed: ['change', 'A Service or an EndpointSlice changed.'],
      always: ['changed', 'Something changed during the last sync.'],
      'after restore': ['written', 'The kernel has the new rules.'],
      'after nextToken': ['allowed', 'The rate limit allows the next sync.'],
      'after fullSync': ['after 1 h', 'An hour has passed without a sync.'],
    },
  },
  'flannel-peer': {
    chart: [
      'flannel peer',
      "Another node as flanneld sees it, with the routes to that node's Pods.",
    ],
    instances: 'Nodes',
    states: {
      discovered: ['Discovered', 'flanneld knows the Node, but not yet how to reach its Pods.'],
      routesInstalled: ['Routes added', "This machine has a route to the node's Pod subnet."],
      removed: ['Removed', 'The Node was deleted, and its routes are gone.'],
    },
    events: {
      nodeSeen: ['subnet published', 'The node published a new subnet or address.'],
      nodeDeleted: ['Node deleted', 'The Node object was deleted.'],
    },
  },
  flanneld: {
    chart: ['flanneld start', 'The start of flanneld on one node.'],
    instances: 'Programs',
    states: {
      created: ['Created', 'The process has started.'],
      starting: ['Finding node', 'flanneld finds out the name of its node.'],
      syncing: ['Listing nodes', 'flanneld reads all Nodes.'],
      'leasing.asking': [
        'Publishing',
        "flanneld publishes its node's subnet and address on the Node.",
      ],
      'leasing.waiting': ['Waiting', 'flanneld waits three seconds before the next attempt.'],
      running: ['Running', 'flanneld maintains the routes to all other nodes.'],
      failed: ['Failed', 'flanneld exits, and the kubelet restarts it.'],
    },
    events: {
      begin: ['start', 'flanneld started its work.'],
      nodeName: ['name known', 'flanneld knows the name of its node.'],
      synced: ['Nodes listed', 'flanneld has all Nodes.'],
      leased: ['published', "The Node now has flannel's annotations."],
      tryAgain: ['not yet', 'The attempt did not succeed.'],
      refused: ['error', 'flanneld got an error from which it cannot recover.'],
      'after poll': ['retry', 'flanneld tries again.'],
      'after patience': ['after 30 s', 'flanneld could not publish its subnet within 30 seconds.'],
    },
  },
  coredns: {
    chart: ['CoreDNS', 'The life cycle of one CoreDNS process.'],
    instances: 'Processes',
    states: {
      waiting: ['Starting', "CoreDNS waits up to five seconds for the API server's data."],
      serving: ['Opening port', 'CoreDNS starts to listen for queries.'],
      unsynced: [
        'Without data',
        "CoreDNS answers queries, but does not know the cluster's Services yet.",
      ],
      ready: ['Ready', "CoreDNS answers queries for the cluster's names."],
      lameduck: ['Lame duck', 'CoreDNS keeps answering for a short time before it exits.'],
      stopped: ['Stopped', 'The process has exited.'],
    },
    events: {
      synced: ['data received', "CoreDNS has the cluster's Services and endpoints."],
      terminate: ['SIGTERM', 'The process was asked to stop.'],
      always: ['listening', 'CoreDNS listens for queries.'],
      'after patience': ['after 5 s', 'The data did not arrive within five seconds.'],
      'after lameduck': ['time over', 'The lame duck period is over.'],
    },
  },
  tcp: {
    chart: ['TCP', 'One side of a TCP connection on this machine.'],
    instances: 'Connections',
    states: {
      start: ['New', 'The socket was created.'],
      synSent: ['SYN sent', 'The client waits for the server to accept.'],
      synReceived: [
        'SYN received',
        'The server has answered, and waits for the client to confirm.',
      ],
      'open.quiet': [
        'Open, idle',
        'The connection is open, and nothing waits for an acknowledgement.',
      ],
      'open.busy': ['Open, sending', 'The connection is open, and has recently sent data.'],
      'closing.waiting': ['Closing', 'This side has sent FIN, and waits for the acknowledgement.'],
      closed: ['Closed', 'The connection has ended.'],
    },
    events: {
      'always → synSent': ['client', 'This side opens the connection.'],
      'always → synReceived': ['server', 'This side received a SYN.'],
      synAck: ['SYN-ACK', 'The server accepted the connection.'],
      ack: ['ACK', 'The other side sent an acknowledgement.'],
      sent: ['data', 'This side sent data.'],
      close: ['close', 'The program closed the connection.'],
      fin: ['FIN', 'The other side closed the connection.'],
      reset: ['RST', 'The other side refused or reset the connection.'],
      unreachable: ['unreachable', 'The destination cannot be reached.'],
      deadline: ['timeout', "The program's time limit for connecting is over."],
      'after synRetry': ['no answer', 'The handshake got no answer in time.'],
      'after keepAlive': ['keep-alive', 'The keep-alive timer expired.'],
      'after rto': ['timer', 'The retransmission timer expired.'],
      'after rto → open.quiet': ['all ACKed', 'All data has been acknowledged.'],
      'after rto → closed': ['gave up', 'The other side has not answered for too long.'],
    },
  },
};

export const messages = { anyState: 'any state: ', charts };
