apiVersion: v2
name: family
version: 1.0.0
icon: https://example.com/icon.png
annotations:
  team: docs
dependencies:
  - name: child
    version: ^1
    alias: first
    condition: first.on,global.on
    import-values:
      - shared
      - child: port
        parent: imported.port
  - name: child
    version: ^1
    alias: second
    tags: [spare]
  - name: lib
    version: 1.x
  - name: extra
    version: 1.x
    condition: extra.enabled
