/** Apache's directives and options. Directives are in lower case, since Apache ignores case. */
import type { SettingsDeclaration } from '../../lib/settings.ts';

export const apacheDirectives: SettingsDeclaration = {
  program: 'httpd',
  kind: 'directive',
  source: 'httpd.conf',
  // A module is loaded so that its directives are known. They give their own notes.
  simulated: `text listen serverroot servername documentroot directoryindex pidfile user group
text include includeoptional loadmodule errorlog customlog typesconfig options
text <ifmodule <directory require=all-granted|all-denied allowoverride=none loglevel=warn`,
  notSimulated: `text <auth* <directorymatch <else* <files* <if* <limit* <location* <proxy*
text <require* <virtualhost <macro accept* accessfilename action add* alias* allow* asyncrequestworkerfactor auth*
text balancer* browsermatch* bufferedlogs cache* cgi* chrootdir contentdigest coredumpdirectory dav*
text default* define deflate* deny directory* enablemmap enablesendfile error errordocument
text errorlogformat expires* extendedstatus fallbackresource fancyindexing fileetag filter* flush*
text force* globallog gracefulshutdowntimeout h2* header headername hostnamelookups
text httpprotocoloptions index* keepalive* languagepriority ldap* limit* listenbacklog listencores*
text loadfile log* lua* max* merge* mime* min* modmime* multiviewsmatch mutex namevirtualhost noproxy
text order passenv protocol* proxy* qualifyredirecturl read* receivebuffersize redirect* regex*
text registerhttpmethod remoteip* remove* request* rewrite* rlimit* satisfy scoreboardfile script*
text sendbuffersize serveradmin serveralias serverlimit serverpath serversignature servertokens session* set*
text ssl* startservers stricthostcheck substitute* suexec* thread* timeout traceenable transferlog
text undefine unsetenv use* virtual* watchdoginterval`,
};

export const apacheFlags: SettingsDeclaration = {
  program: 'httpd',
  kind: 'flag',
  prefix: '-',
  simulated: 'bool v V t\ntext f c C D=FOREGROUND',
  notSimulated: 'bool h l L S M T X\ntext d e E k',
};

export const benchmarkFlags: SettingsDeclaration = {
  program: 'ab',
  kind: 'flag',
  prefix: '-',
  simulated: 'bool V q\nint n c s t\ntext H',
  notSimulated: 'bool k w i d S l r h I\ntext b B p u T v x y z C A P X g e m Z f E',
};
