kind: Leaf
values: {{ toJson .Values }}
