/** The settings of systemd's service units, without their section. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const unitSettings: SettingsDeclaration = {
  program: 'systemd',
  kind: 'setting',
  source: 'unit files',
  // The values are those of the packaged units, and say that a service runs as root without limits.
  simulated: `text Description Documentation Wants Requires After Before WantedBy StartLimitBurst StartLimitInterval
text StartLimitIntervalSec ExecStart ExecStop ExecReload Environment EnvironmentFile Restart RestartSec
text RemainAfterExit Type=simple|exec|notify|oneshot User=root Group=root Delegate=yes KillMode=process
text OOMScoreAdjust=-999|-500 TimeoutStartSec=0
text ConditionPathExists=!/etc/ssh/sshd_not_to_be_run RestartPreventExitStatus=255
text LimitCORE=infinity LimitNPROC=infinity LimitNOFILE=infinity|1048576 TasksMax=infinity`,
  notSimulated: `text AmbientCapabilities Assert* BindsTo CPU* CapabilityBoundingSet Condition* Conflicts DynamicUser
text Exec* IO* KillSignal Limit* Memory* Nice NoNewPrivileges OOM* OnFailure PIDFile PartOf Private* Protect*
text ReadOnlyPaths ReadWritePaths Requisite Restart* RootDirectory Runtime* Slice Standard* StateDirectory
text SuccessExitStatus Syslog* Timeout* UMask WatchdogSec WorkingDirectory`,
};
