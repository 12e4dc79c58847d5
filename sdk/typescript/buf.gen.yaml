version: v2
clean: true
plugins:
  - local: protoc-gen-es
    strategy: all
    out: src/generated
    opt: [target=ts, import_extension=js]
