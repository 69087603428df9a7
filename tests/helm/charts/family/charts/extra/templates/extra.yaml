kind: Extra
