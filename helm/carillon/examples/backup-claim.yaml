# A volume for backups. It is not part of the release, so no upgrade, rollback or uninstall deletes it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: carillon-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 20Gi}
