# yaml-language-server: $schema=../foretell.schema.json
#
# A store saves its state by writing a temporary file and renaming it. Without a sync of the file, a crash can leave the new
# name with no contents. Without a sync of the folder, it can undo the rename. Only the last hunt finds no failure:
#
#     foretell hunt scenarios/programs/rename.yaml
#     foretell hunt scenarios/programs/rename.yaml --set nodes.store.env.SYNC=file
#     foretell hunt scenarios/programs/rename.yaml --set nodes.store.env.SYNC=folder
#     foretell hunt scenarios/programs/rename.yaml --set nodes.store.env.SYNC=both
name: A rename without fsync
question: Does a store that replaces its file with a rename keep every acknowledged write?
duration: 2s
nodes:
  store: { code: ./rename/server.ts, env: { SYNC: nothing } }
clients:
  app: { target: store, arrivals: poisson(20/s), keys: uniform(2) }
expect:
  - linearizable(app)
