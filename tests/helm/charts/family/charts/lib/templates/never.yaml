kind: Never
