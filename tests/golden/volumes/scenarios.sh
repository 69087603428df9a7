# Each line is one step, after which the objects and Events are compared. See functions.sh.

begin move
node a; node b; driver true; disk
pod one a
attach a
mount a one; remove pod one
gone one; pod two b
unmount a
detach a
attach b

begin rolling
running
pod three a
pod two b
gone one
gone three; unmount a
detach a

begin many
running ReadWriteMany
pod two b
attach b

begin readers
running ReadOnlyMany
pod two b

begin finished
running
status pod one '"phase":"Succeeded"'
unmount a

begin never-started
node a; driver true; disk; sleep 3; pod one a; sleep 3; attach a
remove pod one

begin dead
running
ready a Unknown; remove pod one; pod two b; sleep 380
gone one; sleep 335
sleep 25
detach a

begin healthy
running
gone one; pod two b; sleep 380
ready a False

begin returning
running
ready a Unknown; gone one; sleep 200
pod two a; sleep 5; mount a two; gone two; sleep 300
sleep 70

begin out-of-service
running
ready a Unknown; pod two b
k taint node $S-a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; sleep 30
detach a

begin deleted-node
running
remove node $S-a; pod two b; sleep 100
sleep 220
sleep 130
detach a

begin drained-node
running
unmount a; remove node $S-a
gone one

begin refused
node a; node b; driver true; disk; sleep 3; pod one a
refuse a attach; sleep 5
attach a; sleep 30

begin refused-and-left
node a; driver true; disk; sleep 3; pod one a; sleep 3; use a; refuse a attach
gone one; unmount a; sleep 20

begin no-attacher
node a; disk
pod one a; sleep 100
sleep 35

begin stuck
running
gone one; unmount a; sleep 3; refuse a detach; sleep 5
pod two a; sleep 20
detach a; sleep 40

begin lost-attachment
running
remove volumeattachment $(attachment a); detach a; sleep 80
attach a

begin refused-elsewhere
node a; node b; driver true; disk; sleep 3; pod one a; sleep 3; refuse a attach
pod two b; sleep 100

begin printed
running
kubectl get csidriver/$S.example.com volumeattachment/$(attachment a) pv/$S-disk pvc/data -n $S
kubectl describe volumeattachment $(attachment a) | grep -v Version:
kubectl describe csidriver $S.example.com | grep -v Version:
kubectl describe pv $S-disk; k describe pvc data
create '{"apiVersion":"storage.k8s.io/v1","kind":"CSINode","metadata":{"name":"printed-a"},"spec":{"drivers":[{"name":"example.com","nodeID":"a","topologyKeys":["zone"],"allocatable":{"count":8}}]}}' 2> /dev/null
kubectl get csinode $S-a; kubectl describe csinode $S-a

begin no-attaching
node a; driver false; disk
pod one a

begin unmanaged
driver true; disk
create '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$S-b'"}}'; pod one b

begin unbound
node a; driver true; class Immediate; claim data 1Gi ReadWriteOnce; pod one a
provision data Delete; sleep 200

begin smallest
volume large 5Gi ReadWriteOnce; volume small 2Gi ReadWriteOnce; volume tiny 1Mi ReadWriteOnce
claim data 1Gi ReadWriteOnce
claim shared 1Gi ReadWriteMany
volume late 1Gi ReadWriteMany; sleep 20

begin fewest-modes
volume both 1Gi 'ReadWriteOnce","ReadWriteMany'; volume once 5Gi ReadWriteOnce
claim data 1Gi ReadWriteOnce

begin named
volume disk 1Gi ReadWriteOnce
claim large 2Gi ReadWriteOnce ',"volumeName":"named-disk"'
claim block 1Gi ReadWriteOnce ',"volumeName":"named-disk","volumeMode":"Block"'
claim missing 1Gi ReadWriteOnce ',"volumeName":"named-other"'
remove pvc large; remove pvc block; claim data 1Gi ReadWriteOnce ',"volumeName":"named-disk"'; sleep 20
claim second 1Gi ReadWriteOnce ',"volumeName":"named-disk"'

begin reserved
volume disk 1Gi ReadWriteOnce ',"claimRef":{"namespace":"reserved","name":"data"}'
class Immediate; claim other 1Gi ReadWriteOnce
claim data 1Gi ReadWriteOnce

begin consumer
class WaitForFirstConsumer; sleep 1; claim data 1Gi ReadWriteOnce
pod one; sleep 20
k annotate pvc data volume.kubernetes.io/selected-node=consumer-a
provision data Delete
gone one; remove pvc data

begin retained
class Immediate; sleep 1; claim data 1Gi ReadWriteOnce
provision data Retain
remove pvc data
claim again 1Gi ReadWriteOnce ',"volumeName":"retained-disk"'
change pv $S-disk '{"spec":{"claimRef":null}}'; sleep 20

begin static-delete
volume disk 1Gi ReadWriteOnce ',"persistentVolumeReclaimPolicy":"Delete"'; sleep 1; claim data 1Gi ReadWriteOnce
remove pvc data

begin twice
class Immediate; volume other 1Gi ReadWriteOnce; sleep 1; claim data 1Gi ReadWriteOnce
provision data Delete

begin protected
running
remove pvc data; remove pv $S-disk
gone one; unmount a

begin lost
disk
remove pv $S-disk; change pv $S-disk '{"metadata":{"finalizers":null}}'
volume disk 1Gi ReadWriteOnce; sleep 20

begin enlarge
class Immediate true; sleep 1; claim data 1Gi ReadWriteOnce
request 2Gi
provision data Delete
request 500Mi
request 5Gi
request 3Gi
request 1Gi
change pv $S-disk '{"spec":{"capacity":{"storage":"3Gi"}}}'; sleep 20
status pvc data '"capacity":{"storage":"3Gi"}'; request 2Gi

begin fixed-size
class Immediate; disk
request 2Gi
