/** Recognizes read-only commands, which can be added or omitted without changing the result. */
const readOnlyCommand =
  /^(kubectl (--context[= ]\S+ )?(config get-contexts|get|describe|logs|events|explain|top|wait|rollout (status|history))|minikube (status|ip|service list)|git (status|log|diff|show)|ls|cat|curl|sleep|watch)\b/;

/** Read-only commands over ssh. Pipes and redirections are excluded, since they could write. */
const readOnlySshCommand =
  /^ssh \S+ (ls|cat|grep|free|lsmod|hostname$|journalctl|systemctl status|crictl (ps|logs)|kubeadm token list)\b[^>|;&]*$/;

export const isReadOnlyCommand = (command: string): boolean =>
  readOnlyCommand.test(command) || readOnlySshCommand.test(command);
